package dev.upg.lsp;

import dev.upg.language.library.Library;
import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.Span;
import dev.upg.language.type.Types;

import org.eclipse.lsp4j.InlayHint;
import org.eclipse.lsp4j.InlayHintKind;
import org.eclipse.lsp4j.SemanticTokens;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What the editor draws on top of the text: semantic colors and inferred types. */
final class Annotations {
  static final List<String> TYPES = List.of("namespace", "type", "function", "parameter", "variable", "property",
      "keyword",
      "number", "string", "comment");
  static final List<String> MODIFIERS = List.of("declaration", "defaultLibrary");
  private static final int MAX_HINT = 30;

  private Annotations() {}

  static SemanticTokens tokens(Document document) {
    var file = document.source();
    var data = new ArrayList<Integer>();
    int previousLine = 1;
    int previousColumn = 0;
    for (var token : document.tokens()) {
      var span = token.span();
      var occurrence = document.index().at(span.start()).filter(one -> one.span().equals(span));
      int type = TYPES.indexOf(occurrence.map(one -> type(one.symbol())).orElseGet(() -> type(token)));
      // Not every editor supports tokens that span lines.
      for (int line = span.line(); type >= 0 && line <= file.line(span.end()); line++) {
        int column = Math.max(0, span.start() - file.lineStart(line));
        int length = Math.min(span.end() - file.lineStart(line), file.lineText(line).length()) - column;
        if (length > 0) {
          Collections.addAll(data, line - previousLine, line == previousLine ? column - previousColumn : column, length,
              type,
              occurrence.map(Annotations::modifiers).orElse(0));
          previousLine = line;
          previousColumn = column;
        }
      }
    }
    return new SemanticTokens(data);
  }

  private static String type(Symbol symbol) {
    return switch (symbol.kind()) {
      case MODULE -> "namespace";
      case TYPE -> "type";
      case FUNCTION -> "function";
      case PARAM, PARAMETER -> "parameter";
      case GROUP, VARIABLE -> "variable";
      case FIELD, NODE_VARIABLE -> "property";
    };
  }

  private static String type(Lexeme token) {
    if (token.isWord() && token.span().file().text().startsWith(":", token.span().end())) {
      return "property";
    }
    return switch (token.kind()) {
      case KEYWORD, SOFT_KEYWORD -> "keyword";
      case NUMBER -> "number";
      case TEXT -> "string";
      case COMMENT -> "comment";
      case OPEN, CLOSE -> token.text().startsWith("\"") ? "string" : "";
      case NAME, OPERATOR, NEWLINE -> "";
    };
  }

  /** One bit for each of {@link #MODIFIERS}. */
  private static int modifiers(Index.Occurrence occurrence) {
    boolean isLibrary = occurrence.symbol().declared().map(span -> span.file().name().startsWith(Library.PREFIX))
        .orElse(true);
    return (occurrence.isDeclaration() ? 1 : 0) | (isLibrary ? 2 : 0);
  }

  static List<InlayHint> hints(Document document, Span visible) {
    var hints = new ArrayList<InlayHint>();
    for (var one : document.index().occurrences()) {
      var type = document.index().inspection().variables().get(one.span());
      if (type != null && !Types.isOpen(type) && one.symbol().kind() == Symbol.Kind.VARIABLE
          && Positions.touches(visible, one.span().end())) {
        var full = type.toString();
        var label = full.length() > MAX_HINT ? full.replaceAll("\\{[^{}]*}", "{…}") : full;
        var hint = new InlayHint(Positions.range(one.span()).getEnd(), Either.forLeft(": " + label));
        hint.setKind(InlayHintKind.Type);
        hint.setTooltip(full);
        hints.add(hint);
      }
    }
    return hints;
  }
}

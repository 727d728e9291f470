package dev.upg.lsp;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.format.Formatter;
import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.lint.Edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code upg fmt} as small edits, so that the cursor and marks stay in place. A file with syntax errors is left alone. */
final class Formatting {
  private Formatting() {}

  static List<Edit> file(SourceFile file) {
    var newline = newline(file);
    return Formatter.format(file, new Diagnostics()).map(text -> difference(file, text.replaceAll("\r?\n", newline)))
        .orElse(List.of());
  }

  /** The edits of {@link #file} that overlap the selected lines. */
  static List<Edit> range(Span selection) {
    int last = lastLine(selection);
    return file(selection.file()).stream()
        .filter(edit -> edit.span().line() <= last && selection.line() <= lastLine(edit.span())).toList();
  }

  private static int lastLine(Span span) {
    return span.file().line(Math.max(span.start(), span.end() - 1));
  }

  static String indentation(Span code) {
    var line = code.file().lineText(code.line());
    return line.substring(0, line.length() - line.stripLeading().length());
  }

  /** Inserts a line above the code and the comments that belong to it. */
  static Edit insertAbove(Span code, String text) {
    var file = code.file();
    int line = code.line();
    while (line > 1 && file.lineText(line - 1).strip().startsWith("#")) {
      line--;
    }
    return new Edit(new Span(file, file.lineStart(line), file.lineStart(line)), text + newline(file));
  }

  /** Line ends are the editor's setting. */
  static String newline(SourceFile file) {
    return file.text().contains("\r\n") ? "\r\n" : "\n";
  }

  /** Cuts both texts at the line ends that have the same code before them, so each edit is also correct without the others. */
  private static List<Edit> difference(SourceFile file, String formatted) {
    var targets = cuts(formatted);
    var edits = new ArrayList<Edit>();
    int from = 0;
    int targetFrom = 0;
    for (var cut : cuts(file.text()).entrySet()) {
      var targetTo = targets.get(cut.getKey());
      if (targetTo != null) {
        edits.add(new Edit(new Span(file, from, cut.getValue()), formatted.substring(targetFrom, targetTo)));
        from = cut.getValue();
        targetFrom = targetTo;
      }
    }
    edits.add(new Edit(new Span(file, from, file.text().length()), formatted.substring(targetFrom)));
    return edits.stream().filter(edit -> !edit.text().equals(edit.span().text())).toList();
  }

  /** The offsets of the line ends outside strings, by the number of tokens before them that formatting never adds or removes. */
  private static Map<Integer, Integer> cuts(String text) {
    var cuts = new LinkedHashMap<Integer, Integer>();
    int count = 0;
    for (var token : Lexeme.of(new SourceFile("", text), text.length())) {
      if (token.kind() == Lexeme.Kind.NEWLINE) {
        cuts.putIfAbsent(count, token.span().end());
      } else if (token.kind() != Lexeme.Kind.TEXT && !token.text().equals(",") && !token.text().equals(";")) {
        count++;
      }
    }
    return cuts;
  }
}

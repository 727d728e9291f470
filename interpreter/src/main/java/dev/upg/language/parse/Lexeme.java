package dev.upg.language.parse;

import dev.upg.grammar.UpgLexer;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;

import org.antlr.v4.runtime.Token;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A token, for tools that must also work on text with syntax errors. A closing quote that is missing has an empty span. */
public record Lexeme(Kind kind, Span span) {
  /** A {@code SOFT_KEYWORD} may also be a name. {@code TEXT} is the content of a string, whose quotes are {@code OPEN} and {@code CLOSE}. */
  public enum Kind {
    KEYWORD, SOFT_KEYWORD, NAME, NUMBER, TEXT, OPEN, CLOSE, OPERATOR, NEWLINE, COMMENT
  }

  /** All tokens before an offset, without white space. */
  public static List<Lexeme> of(SourceFile file, int end) {
    var all = new ArrayList<Lexeme>();
    var lexer = new StringLexer(file.text(), 0, end, Map.of());
    for (var token = lexer.nextToken(); token.getStartIndex() < end; token = lexer.nextToken()) {
      if (token.getChannel() != Token.HIDDEN_CHANNEL) {
        all.add(new Lexeme(kind(token.getType()), new Span(file, token.getStartIndex(), token.getStopIndex() + 1)));
      }
    }
    return all;
  }

  private static Kind kind(int type) {
    return switch (type) {
      case UpgLexer.NAME -> Kind.NAME;
      case UpgLexer.INT, UpgLexer.FLOAT, UpgLexer.DURATION, UpgLexer.SIZE, UpgLexer.PERCENT, UpgLexer.DOTTED_NUMBER,
          UpgLexer.BAD_NUMBER ->
        Kind.NUMBER;
      case UpgLexer.TEXT, UpgLexer.ESCAPE, UpgLexer.BAD_ESCAPE -> Kind.TEXT;
      case UpgLexer.LPAREN, UpgLexer.LBRACKET, UpgLexer.LBRACE, UpgLexer.STRING_START, UpgLexer.RAW_START,
          UpgLexer.HOLE, UpgLexer.RAW_HOLE ->
        Kind.OPEN;
      case UpgLexer.RPAREN, UpgLexer.RBRACKET, UpgLexer.RBRACE, UpgLexer.STRING_END, UpgLexer.RAW_END -> Kind.CLOSE;
      case UpgLexer.NEWLINE -> Kind.NEWLINE;
      case UpgLexer.COMMENT, UpgLexer.DOC -> Kind.COMMENT;
      // The grammar lists the reserved words first, then the soft keywords, then NAME.
      default -> type < UpgLexer.NATIVE ? Kind.KEYWORD : type < UpgLexer.NAME ? Kind.SOFT_KEYWORD : Kind.OPERATOR;
    };
  }

  public String text() {
    return span.text();
  }

  public boolean isWord() {
    return kind == Kind.KEYWORD || isIdentifier();
  }

  public boolean isIdentifier() {
    return kind == Kind.NAME || kind == Kind.SOFT_KEYWORD;
  }
}

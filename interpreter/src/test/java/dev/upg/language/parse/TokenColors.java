package dev.upg.language.parse;

import static dev.upg.grammar.UpgLexer.*;

import dev.upg.grammar.UpgParser;
import dev.upg.language.source.SourceFile;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ListTokenSource;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.Trees;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How an editor should color a text, according to the lexer. The parser decides where a keyword is used as a name. */
public final class TokenColors {
  private TokenColors() {}

  /**
   * Returns one letter per code point: k keyword, n number, o operator, s string, e escape, i interpolation delimiter, c comment, d doc comment, x invalid, and
   * a dot for names and punctuation. Line breaks are kept.
   */
  public static String of(String text) {
    var spans = new Spans(new SourceFile("colors.upg", text));
    var names = names(spans);
    var braces = new ArrayDeque<Character>();
    var colors = new StringBuilder();
    var lexer = new StringLexer(text);
    for (var token = lexer.nextToken(); token.getType() != Token.EOF; token = lexer.nextToken()) {
      char color = isKeyword(token.getType()) && !names.contains(token.getStartIndex()) ? 'k' : color(token, braces);
      spans.text(token).codePoints().forEach(character -> colors.append(character == '\n' ? '\n' : color));
    }
    return colors.toString();
  }

  public static List<String> keywords() {
    return IntStream.rangeClosed(1, VOCABULARY.getMaxTokenType()).filter(TokenColors::isKeyword)
        .mapToObj(type -> VOCABULARY.getLiteralName(type).replace("'", "")).toList();
  }

  /** Editors color {@code node} like the other type names, which are not keywords. */
  private static boolean isKeyword(int type) {
    var literal = VOCABULARY.getLiteralName(type);
    return type != NODE && literal != null && Character.isLetter(literal.charAt(1));
  }

  private static char color(Token token, Deque<Character> braces) {
    return switch (token.getType()) {
      case INT, FLOAT, DURATION, SIZE, PERCENT -> 'n';
      case STRING_START, STRING_END, RAW_START, RAW_END, TEXT -> 's';
      case ESCAPE -> 'e';
      case COMMENT -> 'c';
      case DOC -> 'd';
      case BAD_ESCAPE, BAD_NUMBER, DOTTED_NUMBER -> 'x';
      case RANGE, OPTIONAL_DOT, ARROW, OR_ELSE, QUESTION, PIPE, ASSIGN, PLUS, MINUS, STAR, SLASH -> 'o';
      case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> 'o';
      case LBRACE, HOLE, RAW_HOLE -> {
        braces.push(token.getType() == LBRACE ? '.' : 'i');
        yield braces.peek();
      }
      case RBRACE -> braces.isEmpty() ? '.' : braces.pop();
      default -> '.';
    };
  }

  /** Returns the start offsets of all names. */
  private static Set<Integer> names(Spans spans) {
    var tokens = Parser.tokens(spans, new Problems(), new StringLexer(spans.file().text()));
    var parser = new UpgParser(new CommonTokenStream(new ListTokenSource(tokens)));
    parser.removeErrorListeners();
    return Trees.getDescendants(parser.file()).stream()
        .filter(tree -> tree instanceof UpgParser.IdentifierContext || tree instanceof UpgParser.WordContext)
        .map(name -> ((ParserRuleContext) name).getStart().getStartIndex()).collect(Collectors.toSet());
  }
}

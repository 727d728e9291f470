package dev.upg.lsp;

import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.Span;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The code between an opening bracket and the cursor, read from tokens because it doesn't parse yet. */
final class Bracket {
  /** {@code FIELDS} holds {@code name: type} pairs. */
  enum Kind {
    FILE, BLOCK, SCOPE, INVENTORY, GROUP, BINDINGS, FIELDS, CALL, MAP, STRING, EXPRESSION
  }

  static final List<String> COMMAND_CLAUSES = List.of("as", "in", "env", "stdin", "timeout", "accept", "retry",
      "secret");
  private static final Set<String> WITH_BLOCK = Set.of("foreach", "ensure", "guard", "with", "step", "if");
  private static final Set<String> CONTINUES_LINE = Set.of("else", "then", "rescue", "always", "every", "timeout",
      "repeating", "where", "order", "spread", "batch", "parallel", "apart", "unlimited", "and", "or", ".", "?.", "??");
  private static final Set<String> TAKES_VALUE = Set.of("until", "every", "timeout", "where", "by", "batch", "parallel",
      "after",
      "as",
      "env", "stdin", "accept", "retry", "from");
  private static final Set<String> JOINS_LINES = Set.of("and", "or", "+", "??", ",", "=");
  private static final Set<String> LITERALS = Set.of("true", "false", "none");
  private static final Set<String> DECLARES_FUNCTION = Set.of("fun", "action", "scope", "native");
  private static final String COMMAND = " \"\"";
  private static final String TIMES = " times";
  private static final String THEN = " then 0 else 0";
  private static final String ELSE = " else 0";

  private final Kind kind;
  private final Span opener;
  /** The finished statements, fields or arguments. A nested bracket appears as its first and last token. */
  private final List<List<Lexeme>> earlier = new ArrayList<>();
  /** What the unfinished commands and conditionals of the current item still need, innermost first. */
  private final Deque<String> missing = new ArrayDeque<>();
  private List<Lexeme> item = new ArrayList<>();
  private boolean afterValue;
  private boolean needsBlock;
  private boolean atLineStart;

  Bracket(Kind kind, Span opener) {
    this.kind = kind;
    this.opener = opener;
  }

  void add(Lexeme token) {
    var text = token.text();
    if (token.kind() == Lexeme.Kind.NEWLINE) {
      atLineStart = (kind == Kind.FILE || opener.text().equals("{")) && kind != Kind.MAP
          && !JOINS_LINES.contains(last());
      return;
    }
    if (atLineStart && !(holdsStatements() && CONTINUES_LINE.contains(text))) {
      finishItem();
    }
    atLineStart = false;
    if (isAfterModifier() && (DECLARES_FUNCTION.contains(text) || text.equals("probe") || text.equals("type"))) {
      finishItem();
    }
    boolean inMapType = text.equals(",") && isType() && has("<") && !has(">");
    if (kind != Kind.STRING && (text.equals(";") || text.equals(",") && !holdsStatements() && !inMapType)) {
      finishItem();
      return;
    }
    if (!isAfterDot()) {
      track(text);
    }
    afterValue = switch (token.kind()) {
      case NAME, NUMBER, CLOSE -> true;
      case KEYWORD -> isAfterDot() || LITERALS.contains(text);
      case SOFT_KEYWORD -> !(TAKES_VALUE.contains(text) && (afterValue || last().equals("wait")));
      default -> false;
    };
    item.add(token);
  }

  private void track(String word) {
    boolean startsBranch = item.isEmpty() || head().equals("if") && last().equals("else")
        || (head().equals("enter") && item.size() == 1);
    if (holdsStatements() && (startsBranch && WITH_BLOCK.contains(word) || word.equals("repeating"))) {
      needsBlock = true;
    } else if (word.equals("if")) {
      missing.push(THEN);
    } else if (word.equals("then") && missing.remove(THEN)) {
      missing.push(ELSE);
    } else if (word.equals("else")) {
      missing.remove(ELSE);
    } else if (word.equals("remote") || word.equals("probe")) {
      missing.push(COMMAND);
    } else if (word.equals("retry") && afterValue && isInCommand()) {
      missing.push(TIMES);
    } else if (word.equals("times") && afterValue) {
      missing.remove(TIMES);
    } else if (word.startsWith("\"") && afterValue || word.equals("(") && declaresFunction()) {
      missing.remove(COMMAND);
    }
  }

  void finishItem() {
    if (!item.isEmpty()) {
      earlier.add(item);
    }
    item = new ArrayList<>();
    missing.clear();
    afterValue = false;
    needsBlock = false;
  }

  Bracket open(Lexeme token) {
    var inner = switch (token.text()) {
      case "\"", "\"\"\"" -> Kind.STRING;
      case "(" -> declaresFunction() ? Kind.FIELDS : afterValue && !atLineStart ? Kind.CALL : Kind.EXPRESSION;
      case "{" -> braces();
      default -> Kind.EXPRESSION;
    };
    add(token);
    needsBlock &= inner != Kind.BLOCK;
    return new Bracket(inner, token.span());
  }

  private Kind braces() {
    if (kind == Kind.INVENTORY) {
      return Kind.GROUP;
    }
    if (isType() && last().equals("node") && !fromEnd(2).equals("->")) {
      return Kind.FIELDS;
    }
    boolean isBlock = !last().equals("env")
        && (afterValue || Set.of("else", "try", "always", "?", ">").contains(last()));
    return !holdsStatements() ? Kind.MAP : switch (head()) {
      case "inventory" -> Kind.INVENTORY;
      case "record" -> Kind.FIELDS;
      case "implements" -> Kind.BINDINGS;
      case "scope" -> Kind.SCOPE;
      default ->
        isBlock || needsBlock && Set.of("where", "in", "if", "and", "or").contains(last()) ? Kind.BLOCK : Kind.MAP;
    };
  }

  /** Text that finishes the current item after a value, and closes the bracket. */
  String ending() {
    var text = new StringBuilder(kind == Kind.BINDINGS && !has("=") ? " = x" : String.join("", missing));
    if (needsBlock || declaresFunction() && last().equals("(")) {
      text.append(" {}");
    } else if (head().equals("try") && !has("always")) {
      text.append(" always {}");
    }
    if (kind == Kind.SCOPE) {
      missingScopeBlocks().forEach(word -> text.append('\n').append(word).append(" {}"));
    }
    return text + closer();
  }

  List<String> missingScopeBlocks() {
    return Stream.of("enter", "leave").filter(word -> !head().equals(word)
        && earlier.stream().noneMatch(member -> member.getFirst().text().equals(word))).toList();
  }

  String closer() {
    return switch (opener.text()) {
      case "(" -> ")";
      case "[" -> "]";
      case "", "\"", "\"\"\"" -> opener.text();
      default -> "}";
    };
  }

  Kind kind() {
    return kind;
  }

  Span opener() {
    return opener;
  }

  List<Lexeme> item() {
    return item;
  }

  List<List<Lexeme>> earlier() {
    return earlier;
  }

  String head() {
    return item.isEmpty() ? "" : item.getFirst().text();
  }

  String last() {
    return fromEnd(1);
  }

  String fromEnd(int position) {
    return item.size() < position ? "" : item.get(item.size() - position).text();
  }

  boolean has(String text) {
    return item.stream().anyMatch(token -> token.text().equals(text));
  }

  boolean holdsStatements() {
    return kind == Kind.FILE || kind == Kind.BLOCK || kind == Kind.SCOPE;
  }

  /** In a call of a {@code with} statement, before that call's {@code foreach}. */
  boolean isInScopeCall() {
    return holdsStatements() && head().equals("with") && item.reversed().stream().map(Lexeme::text)
        .takeWhile(text -> !text.equals(",")).noneMatch("foreach"::equals);
  }

  boolean isAtLineStart() {
    return atLineStart;
  }

  boolean isAfterValue() {
    return afterValue;
  }

  boolean isAfterDot() {
    return last().equals(".") || last().equals("?.");
  }

  boolean isInCommand() {
    return COMMAND.equals(missing.peek());
  }

  boolean isInRetryCount() {
    return TIMES.equals(missing.peek());
  }

  /** The next keyword of an unfinished conditional expression. */
  Optional<String> conditionalKeyword() {
    return Optional.ofNullable(missing.peek()).filter(any -> !isInCommand()).map(text -> text.split(" ")[1]);
  }

  boolean needsBlock() {
    return needsBlock;
  }

  /** After {@code required} or {@code optional}, the rest reads like any declaration. */
  boolean isAfterModifier() {
    return kind == Kind.FILE && item.size() == 1 && (head().equals("required") || head().equals("optional"));
  }

  /** After the {@code =} of a re-export. */
  boolean isExport() {
    return kind == Kind.FILE && (DECLARES_FUNCTION.contains(head()) || head().equals("probe")) && item.size() > 2
        && item.get(2).text().equals("=");
  }

  boolean isType() {
    if (kind == Kind.FILE && head().equals("param") && item.size() > 2 && item.get(2).text().equals("from")) {
      return true;
    }
    return kind == Kind.FIELDS || kind == Kind.GROUP || kind == Kind.FILE && head().equals("param")
        ? has(":") && !has("=") && !has("from")
        : kind == Kind.FILE && head().equals("type") && (has("=") || has(":")) || declaresFunction() && has("->");
  }

  private boolean declaresFunction() {
    return kind == Kind.FILE && (DECLARES_FUNCTION.contains(head())
        || head().equals("probe") && (item.size() == 2 || item.size() > 2 && item.get(2).text().equals("(")));
  }
}

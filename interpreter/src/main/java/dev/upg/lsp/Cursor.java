package dev.upg.lsp;

import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The place where someone is typing. To resolve names there, it cuts the text off, appends whatever makes it parse, and runs the real
 * checker on the result. So it doesn't matter how broken the rest of the statement is.
 */
final class Cursor {
  static final String PLACEHOLDER = "_cursor_";
  private static final Set<String> STARTS_STATEMENT = Set.of("let", "foreach", "wait", "require", "ensure", "say",
      "return");
  private static final Set<String> ENDS_SCOPE_CALL = Set.of(",", "{", "}");
  private static final String PLAIN_HEADER = "if x";

  private final Document document;
  private final Span prefix;
  private final Optional<Lexeme> token;
  /** Innermost first. */
  private final Deque<Bracket> brackets = new ArrayDeque<>();
  private List<String> clausesOfLineAbove = List.of();

  /** @param expressions those around the cursor, innermost first */
  record Repaired(Index index, List<Expression> expressions) {}

  Cursor(Document document, int offset) {
    this.document = document;
    var tokens = Lexeme.of(document.source(), offset);
    this.token = tokens.reversed().stream().findFirst().filter(last -> last.span().end() == offset);
    this.prefix = token.filter(last -> last.isWord() || last.kind() == Lexeme.Kind.NUMBER).map(Lexeme::span)
        .orElse(new Span(document.source(), offset, offset));
    brackets.push(new Bracket(Bracket.Kind.FILE, new Span(document.source(), 0, 0)));
    tokens.stream().filter(one -> one.span().start() < prefix.start() && one.kind() != Lexeme.Kind.COMMENT)
        .forEach(this::read);
    if (bracket().isAtLineStart()) {
      clausesOfLineAbove = Keywords.clauses(bracket());
      bracket().finishItem();
    }
  }

  private void read(Lexeme next) {
    var text = next.text();
    if (next.kind() == Lexeme.Kind.OPEN) {
      brackets.push(bracket().open(next));
      return;
    }
    boolean closes = next.kind() == Lexeme.Kind.CLOSE;
    // A parenthesis that was left open ends with its statement.
    if (closes && !text.equals(")") && !text.equals("]") || next.isWord() && STARTS_STATEMENT.contains(text)
        && !bracket().isAfterDot() && !document.source().text().startsWith(":", next.span().end())) {
      while (bracket().closer().equals(")") || bracket().closer().equals("]")) {
        brackets.pop();
        bracket().finishItem();
      }
    }
    if (closes && brackets.size() > 1 && (text.isEmpty() || text.equals(bracket().closer()))) {
      brackets.pop();
    }
    bracket().add(next);
  }

  /** The part of a word or number that is before the cursor. */
  Span prefix() {
    return prefix;
  }

  /** The token that ends at the cursor, if it is of this kind. */
  Optional<Lexeme> in(Lexeme.Kind kind) {
    return token.filter(one -> one.kind() == kind);
  }

  Bracket bracket() {
    return brackets.peek();
  }

  List<Bracket> brackets() {
    return List.copyOf(brackets);
  }

  List<String> clausesOfLineAbove() {
    return clausesOfLineAbove;
  }

  /** @param word replaces the prefix */
  Repaired repair(String word) {
    var text = new StringBuilder(document.source().text().substring(0, prefix.start())).append(word);
    if (bracket().isInScopeCall()) {
      text.append("()");
    } else if (bracket().kind() == Bracket.Kind.MAP && !bracket().has(":")) {
      text.append(": 0");
    }
    int depth = 0;
    for (var open : brackets) {
      if (open.isInScopeCall() && open.needsBlock()) {
        text.append(laterForeach(depth));
      }
      text.append(open.ending());
      depth++;
    }
    var unit = parse(text);
    // If the header of an enclosing block is broken too, the parser drops the block. Then each header is replaced in turn.
    for (var outer : brackets().subList(1, brackets.size())) {
      if (outer.holdsStatements() && outer.last().equals("{") && !outer.head().equals("implements")
          && expressions(unit).isEmpty()) {
        int start = outer.item().getFirst().span().start();
        int end = outer.item().getLast().span().start();
        if (end - start >= PLAIN_HEADER.length()) {
          unit = parse(new StringBuilder(text).replace(start, end,
              PLAIN_HEADER + " ".repeat(end - start - PLAIN_HEADER.length())));
        }
      }
    }
    return new Repaired(document.index(withLaterDeclarations(unit)), expressions(unit));
  }

  /**
   * The {@code foreach} that follows the scope call at the cursor, or nothing. It declares a variable for the text before it.
   *
   * @param openBrackets how many brackets of the call are open at the cursor
   */
  private String laterForeach(int openBrackets) {
    var source = document.source();
    var clause = new ArrayList<Lexeme>();
    int depth = openBrackets;
    for (var next : Lexeme.of(source, source.text().length())) {
      if (next.span().start() < prefix.end()) {
        continue;
      }
      if (depth == 0 && (next.kind() == Lexeme.Kind.NEWLINE || ENDS_SCOPE_CALL.contains(next.text()))) {
        break;
      }
      if (!clause.isEmpty() || depth == 0 && next.text().equals("foreach")) {
        clause.add(next);
      }
      if (next.kind() == Lexeme.Kind.OPEN) {
        depth++;
      } else if (next.kind() == Lexeme.Kind.CLOSE) {
        depth--;
      }
    }
    boolean hasList = clause.size() > List.of("foreach", "name", "in").size();
    return hasList && depth == 0
        ? " " + source.text().substring(clause.getFirst().span().start(), clause.getLast().span().end())
        : "";
  }

  private SourceUnit parse(CharSequence text) {
    return Document.parse(new SourceFile(document.source().name(), text.toString()));
  }

  private List<Expression> expressions(SourceUnit unit) {
    return Document.nodesAt(unit, unit.span().file(), prefix.start()).reversed().stream()
        .filter(Expression.class::isInstance).map(Expression.class::cast).toList();
  }

  private SourceUnit withLaterDeclarations(SourceUnit unit) {
    var declarations = plusLater(unit.declarations(), document.unit().declarations());
    return switch (unit) {
      case SourceUnit.Module module ->
        new SourceUnit.Module(unit.span(), module.name(), unit.uses(), module.environments(), declarations,
            unit.members(), unit.doc());
      case SourceUnit.Playbook playbook -> new SourceUnit.Playbook(unit.span(), playbook.title(), unit.uses(),
          plusLater(playbook.groups(), document.unit().groups()), declarations, playbook.statements(), unit.doc());
    };
  }

  private <T extends Node> List<T> plusLater(List<T> before, List<T> all) {
    return Stream.concat(before.stream(), all.stream().filter(one -> one.span().start() >= prefix.end())).toList();
  }
}

package dev.upg.lsp;

import dev.upg.language.tree.SourceUnit;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The keywords that may come next. */
final class Keywords {
  static final List<String> VALUES = List.of("true", "false", "none", "not", "if", "probe", "remote");
  private static final List<String> DECLARATIONS = List.of("use", "implements", "record", "type", "fun", "probe",
      "action", "scope",
      "env");
  private static final List<String> STATEMENTS = List.of("let", "env", "foreach", "wait until", "require", "ensure",
      "guard", "with", "step", "try", "if", "fail", "confirm", "pause", "say", "remote");
  private static final List<String> ENTER_CLAUSES = List.of("on resume rerun", "on resume ensure", "as");
  private static final List<String> OPERATORS = List.of("and", "or", "in", "not in", "matches");

  private Keywords() {}

  /** At the start of a statement or declaration. */
  static List<String> starting(Cursor cursor, SourceUnit unit) {
    var bracket = cursor.bracket();
    boolean inFunction = Set.of("fun", "probe", "action").contains(cursor.brackets().getLast().head());
    return switch (bracket.kind()) {
      case FILE -> bracket.earlier().isEmpty()
          ? List.of("playbook", "module")
          : unit instanceof SourceUnit.Module
              ? plus(DECLARATIONS, List.of("required", "optional"))
              : plus(plus(DECLARATIONS, List.of("param", "inventory")), STATEMENTS);
      case BLOCK -> inFunction ? plus(STATEMENTS, List.of("return")) : STATEMENTS;
      case SCOPE -> plus(List.of("let", "require", "env"), bracket.missingScopeBlocks());
      case INVENTORY -> List.of("group");
      case GROUP -> List.of("nodes", "discover");
      default -> List.of();
    };
  }

  /** The rest of a phrase whose first word is typed; empty outside such a phrase. */
  static List<String> phrase(Bracket bracket) {
    var head = bracket.head();
    if (bracket.fromEnd(2).equals("foreach") && (head.equals("foreach") || head.equals("with"))) {
      return List.of("in");
    }
    if (bracket.isAfterModifier()) {
      return List.of("fun", "probe", "action", head.equals("required") ? "type" : "scope");
    }
    if (head.equals("param") && bracket.item().size() == 2) {
      return List.of("from");
    }
    return switch (bracket.last()) {
      case "wait" -> List.of("until");
      case "order", "spread", "apart" -> head.equals("foreach") ? List.of("by") : List.of();
      case "stop" -> head.equals("foreach") ? List.of("after") : List.of();
      case "repeating" -> List.of("every");
      case "on" -> head.equals("leave")
          ? List.of("failure skip")
          : head.equals("enter") || bracket.isInCommand() ? List.of("resume") : List.of();
      case "resume" -> head.equals("enter") ? List.of("rerun", "ensure") : List.of("rerun", "skip", "ask");
      default -> List.of();
    };
  }

  static List<String> afterValue(Bracket bracket) {
    if (bracket.isInRetryCount()) {
      return List.of("times");
    }
    if (bracket.isInCommand()) {
      var clauses = plus(Bracket.COMMAND_CLAUSES, bracket.last().equals("times") ? List.of("every") : List.of());
      return unused(plus(clauses, bracket.has("remote") ? List.of("on resume") : List.of()), bracket);
    }
    if (bracket.kind() == Bracket.Kind.INVENTORY || bracket.kind() == Bracket.Kind.GROUP) {
      return unused(List.of("from"), bracket);
    }
    if (bracket.head().equals("use") || bracket.head().equals("implements")) {
      return unused(List.of("as"), bracket);
    }
    var clauses = bracket.conditionalKeyword().map(List::of).orElseGet(() -> clauses(bracket));
    return bracket.isType() || bracket.last().equals("}") ? clauses : plus(clauses, OPERATORS);
  }

  /** The clauses that the current statement doesn't have yet. */
  static List<String> clauses(Bracket bracket) {
    List<String> all = bracket.needsBlock() ? switch (bracket.head()) {
      case "foreach" ->
        List.of("where", "order by", "batch", "parallel", "group by", "apart by", "spread by",
            bracket.has("after") ? "failures" : "stop after", "unlimited");
      case "guard" -> List.of("every", "else");
      case "with" -> List.of("foreach");
      case "enter" -> ENTER_CLAUSES;
      case "ensure" -> List.of("timeout");
      default -> List.of();
    } : switch (bracket.head()) {
      case "wait" -> plus(List.of("every", "timeout", "as", "repeating", "else"),
          bracket.last().matches("\\d+") ? List.of("times") : List.of());
      case "require", "if" -> List.of("else");
      case "try" -> List.of("rescue", "always");
      case "enter" -> bracket.has("{")
          ? List.of()
          : plus(bracket.item().size() == 1 ? List.of("if") : List.of(), ENTER_CLAUSES);
      case "leave" -> bracket.has("{") ? List.of() : List.of("on failure skip", "as");
      default -> List.of();
    };
    return bracket.head().equals("if") && !bracket.fromEnd(3).equals("else") ? all : unused(all, bracket);
  }

  private static List<String> unused(List<String> clauses, Bracket bracket) {
    return clauses.stream().filter(clause -> !bracket.has(clause.split(" ")[0])).toList();
  }

  private static List<String> plus(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}

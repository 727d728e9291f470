package dev.upg.language.meaning;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.type.Type;
import java.util.Optional;

/** What a test of a list of problems lets pass. It is found by evaluating the test for an empty list, and for one problem. */
public enum Tolerance {
  /** It passes only without problems, or it is no such test. */
  NONE,
  /** It passes with the problems that a filter leaves out. */
  FILTERS,
  /** It passes with a problem, whichever that is. */
  SOME,
  /** It fails if there is no problem. */
  INVERTED;

  private static final String[] FILTERING = {"where", "count", "any", "all"};

  /** {@code wanted} is the value with which the test passes. */
  public static Tolerance of(Term test, boolean wanted) {
    if (!passes(test, 0).orElse(wanted).equals(wanted)) {
      return INVERTED;
    }
    if (!passes(test, 1).equals(Optional.of(wanted))) {
      return NONE;
    }
    return test.parts(part -> !listsProblems(part)).stream().anyMatch(Tolerance::filters) ? FILTERS : SOME;
  }

  private static Optional<Boolean> passes(Term term, long problems) {
    var test = term.byDefault();
    if (test.node() instanceof Expression.Unary not) {
      return passes(test.at(not.operand()), problems).map(holds -> !holds);
    }
    if (test.calls("is_empty", "all", "any")) {
      return size(filters(test) ? test : test.arguments().getFirst(), problems)
          .map(size -> (size == 0) != test.calls("any"));
    }
    if (!(test.node() instanceof Expression.Binary binary)) {
      return Optional.empty();
    }
    var left = test.at(binary.left());
    var right = test.at(binary.right());
    var order = size(left, problems).flatMap(size -> constant(right).map(size::compareTo))
        .or(() -> size(right, problems).flatMap(size -> constant(left).map(limit -> limit.compareTo(size))));
    return switch (binary.operator()) {
      case EQUAL -> order.map(sign -> sign == 0);
      case NOT_EQUAL -> order.map(sign -> sign != 0);
      case LESS -> order.map(sign -> sign < 0);
      case LESS_OR_EQUAL -> order.map(sign -> sign <= 0);
      case GREATER -> order.map(sign -> sign > 0);
      case GREATER_OR_EQUAL -> order.map(sign -> sign >= 0);
      case IN, NOT_IN -> size(right, problems).map(any -> binary.operator() == BinaryOperator.NOT_IN);
      default -> Optional.empty();
    };
  }

  /** How many of the problems a value shows. A filter may hide them all. */
  private static Optional<Long> size(Term term, long problems) {
    var value = term.lambdaBody().value();
    if (listsProblems(value)) {
      return Optional.of(problems);
    }
    if (value.node() instanceof Expression.Binary sum && sum.operator() == BinaryOperator.ADD) {
      return size(value.at(sum.left()), problems).or(() -> size(value.at(sum.right()), problems));
    }
    if (value.calls("size", "first", "join", "map", "distinct") || value.calls(FILTERING)) {
      return size(value.arguments().getFirst(), filters(value) ? 0 : problems);
    }
    // A function such as `service.lasting` returns what its lambda does.
    return value.result()
        .or(() -> value.arguments().stream().findFirst().filter(first -> first.node() instanceof Expression.Lambda))
        .flatMap(inner -> size(inner, problems));
  }

  private static boolean filters(Term term) {
    return term.calls(FILTERING)
        || (term.node() instanceof Expression.Binary test && test.operator() == BinaryOperator.NOT_IN);
  }

  private static Optional<Long> constant(Term term) {
    var value = term.byDefault();
    boolean isNothing = value.node() instanceof Expression.NoneLiteral || value.text().isEmpty();
    return isNothing ? Optional.of(0L) : term.number();
  }

  private static boolean listsProblems(Term call) {
    return call.calls(function -> function.signature().result() instanceof Type.ListOf)
        && (call.marks().checksHealth() || Vocabulary.FINDINGS.names(call.calledName()));
  }
}

package dev.upg.lint.rule;

import dev.upg.language.check.Resolution;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import java.util.Set;
import java.util.stream.IntStream;

/** Conditions that don't depend on the cluster. */
final class FixedConditions {
  private static final Set<BinaryOperator> COMPARISONS = Set.of(BinaryOperator.EQUAL, BinaryOperator.NOT_EQUAL,
      BinaryOperator.LESS, BinaryOperator.LESS_OR_EQUAL, BinaryOperator.GREATER, BinaryOperator.GREATER_OR_EQUAL);

  private FixedConditions() {}

  static void constant(Listeners on) {
    on.check(FixedConditions::constant).each(WaitUntil.class, FixedConditions::neverNegative)
        .each(Statement.If.class, (branch, at) -> constant(branch.condition(), at))
        .each(Expression.Conditional.class, (choice, at) -> constant(choice.condition(), at))
        .each(Foreach.class, (loop, at) -> loop.where().ifPresent(where -> constant(where, at)));
  }

  static void neverChanges(Listeners on) {
    on.each(WaitUntil.class, (wait, at) -> neverChanges(wait.condition(), "wait", at))
        .each(Statement.Guard.class, (guard, at) -> neverChanges(guard.condition(), "guard", at))
        .each(Statement.Ensure.class, (ensure, at) -> neverChanges(ensure.condition(), "`ensure`", at));
  }

  /** A condition that is true, or false, whatever happens. */
  private static void constant(Expression condition, Place at) {
    switch (condition) {
      case Expression.BoolLiteral(var span, var value) ->
        at.report("This condition is always " + value, span, "doesn't depend on the cluster");
      case Expression.Unary unary -> constant(unary.operand(), at);
      case Expression.Binary(var span, var operator, var left, var right) when operator == BinaryOperator.AND
          || operator == BinaryOperator.OR -> {
        constant(left, at);
        constant(right, at);
      }
      case Expression.Binary comparison when COMPARISONS.contains(comparison.operator()) -> compare(comparison, at);
      case Expression ignored -> {
      }
    }
  }

  private static void compare(Expression.Binary comparison, Place at) {
    var left = comparison.left();
    var right = comparison.right();
    if (left.span().text().equals(right.span().text())) {
      at.report("A value is compared with itself", comparison.span(), "both sides are the same");
    } else if (isLiteral(left) && isLiteral(right)) {
      at.report("Two constants are compared", comparison.span(), "the result never changes");
    } else if (isCount(left) && right instanceof Expression.IntLiteral(var span, var number)
        && (number == 0 && (comparison.operator() == BinaryOperator.GREATER_OR_EQUAL
            || comparison.operator() == BinaryOperator.LESS))) {
      at.report("A count is never negative", comparison.span(),
          "always " + (comparison.operator() == BinaryOperator.GREATER_OR_EQUAL));
    }
  }

  /** A wait for a probe's number to be at least 0, unless the playbook uses a negative one for "unknown". */
  private static void neverNegative(WaitUntil wait, Place at) {
    if (wait.condition() instanceof Expression.Binary test && test.operator() == BinaryOperator.GREATER_OR_EQUAL
        && test.right().span().text().equals("0") && !isCount(test.left()) && at.term(test).parts().stream()
            .noneMatch(part -> part.node().span().text().startsWith("-"))) {
      at.report("This wait passes for any count", test.span(), "true unless the number is negative",
          "Compare with the number that the wait is for, such as `== 0`.").certain(false);
    }
  }

  static boolean isLiteral(Expression expression) {
    return (expression instanceof Expression.Scalar && !(expression instanceof Expression.NoneLiteral))
        || expression.constant().isPresent();
  }

  private static boolean isCount(Expression expression) {
    return expression instanceof Expression.Call call && call.callee() instanceof Expression.Member member
        && member.name().text().matches("size|count|length");
  }

  /** A condition that is asked again and again and never looks at the cluster. */
  private static void neverChanges(Expression condition, String what, Place at) {
    if (!isLiteral(condition) && at.functions().effect(condition, at.module()) == Effect.PURE
        && !Children.any(condition,
            part -> part instanceof Expression.Call call && usesLambda(at.module().resolution(call)))) {
      at.report("The condition of this " + what + " never changes", condition.span(),
          "uses only values computed earlier",
          "Call a `probe` in the condition itself, so that it is checked each time.");
    }
  }

  /** A lambda that is a parameter may probe. It is either called, or passed on. */
  private static boolean usesLambda(Resolution call) {
    return call.function().map(function -> IntStream.range(0, call.arguments().size())
        .anyMatch(i -> function.signature().parameters().get(i).type() instanceof Type.FunctionOf
            && call.arguments().get(i).filter(Expression.NameUse.class::isInstance).isPresent()))
        .orElse(true);
  }
}

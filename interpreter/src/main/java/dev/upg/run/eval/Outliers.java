package dev.upg.run.eval;

import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.history.WayBack;
import dev.upg.run.state.Position;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the servers that are down before a loop changes them, from its {@link ClosingChecks}. Those can't pass yet where they ask for a version. So
 * each part of an {@code and} counts by itself, a comparison only needs an answer, and a part that no item passes says nothing.
 */
final class Outliers {
  private Outliers() {}

  /** Returns the items that fail a part which another item passes. */
  static Set<Value> among(List<Value> items, Foreach loop, Frame header) {
    return items.isEmpty() ? Set.of() : among(items, loop.body(), item -> header.forItem(loop, item).unrecorded());
  }

  private static Set<Value> among(List<Value> items, Block body, Function<Value, Frame> inside) {
    var first = inside.apply(items.getFirst());
    var parts = ClosingChecks.standingAlone(body, first).flatMap(Outliers::parts).toList();
    if (parts.isEmpty()) {
      return ClosingChecks.lastAction(body, first)
          .map(action -> among(items, action.body(), inside.andThen(action::enter))).orElse(Set.of());
    }
    var outliers = new LinkedHashSet<Value>();
    for (var part : parts) {
      var failing = items.stream().filter(item -> !passes(part, inside.apply(item))).toList();
      if (failing.size() < items.size()) {
        outliers.addAll(failing);
      }
    }
    return outliers;
  }

  static Stream<Expression> parts(Expression check) {
    if (check instanceof Expression.Binary both && both.operator() == BinaryOperator.AND) {
      return Stream.concat(parts(both.left()), parts(both.right()));
    }
    return Stream.of(check);
  }

  private static boolean passes(Expression part, Frame inside) {
    try {
      if (part instanceof Expression.Binary comparison && comparison.operator() == BinaryOperator.EQUAL
          && !isConstant(comparison.left()) && !isConstant(comparison.right())) {
        return hasAnswer(comparison.left(), inside) && hasAnswer(comparison.right(), inside);
      }
      return asksForVersion(part, inside) || Evaluator.holds(part, inside);
    } catch (Failure failure) {
      if (failure.isGuard()) {
        throw failure;
      }
      return false;
    }
  }

  /** Whether it reads the parameter in which a rollback gets the version to return to. */
  private static boolean asksForVersion(Expression part, Frame inside) {
    return getsVersion(part, inside.environment()) || Term.of(part, inside.module())
        .reaches(function -> !function.module().isLibrary() && namesVersion(function.declaration()));
  }

  /** Also through the arguments of the actions around it. */
  private static boolean getsVersion(Expression code, Environment names) {
    return namesVersion(code) || Children.all(code, Expression.NameUse.class).stream()
        .flatMap(use -> names.origin(use.name()).stream()).filter(origin -> origin.position().equals(Position.NOWHERE))
        .filter(argument -> argument.value() instanceof Expression.NameUse)
        .anyMatch(argument -> getsVersion(argument.value(), argument.names()));
  }

  private static boolean namesVersion(Node code) {
    return Children.any(code, node -> node instanceof Expression.NameUse use && use.name().equals(WayBack.VERSION));
  }

  private static boolean hasAnswer(Expression operand, Frame inside) {
    var value = Evaluator.evaluate(operand, inside);
    return !value.equals(Value.NONE) && !value.equals(Value.text(""));
  }

  /** A comparison with one, such as {@code state(node) == "up"}, doesn't depend on the version to return to. */
  private static boolean isConstant(Expression operand) {
    return operand instanceof Expression.Scalar
        || (operand instanceof Expression.Template && Children.all(operand, Expression.NameUse.class).isEmpty());
  }
}

package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.Binary;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.type.Signature;
import dev.upg.language.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The library's preflights add up the findings of independent checks: {@code a() + b() + c()}. Their probes are sent together, {@linkplain AskedAhead
 * ahead} of the thread that evaluates the sum. Elsewhere the order of probes may matter, as in the last check before a stop.
 */
final class PreflightSums {
  private PreflightSums() {}

  /** Whether this is such a sum. */
  static boolean isOne(Binary sum, Frame frame) {
    var calls = frame.section().calls();
    return !calls.isEmpty() && calls.getLast().signature().kind() != Signature.Kind.FUN && frame.program().atOnce() > 1
        && frame.watched().isEmpty() && frame.isInLibrary() && calls.stream().anyMatch(PreflightSums::isPreflight)
        && frame.program().sideBySide().shares()
        && operands(sum).stream().filter(operand -> LookingParts.looks(operand, frame.module())).count() > 1;
  }

  private static boolean isPreflight(CheckedFunction function) {
    return function.marks().step().equals(Optional.of(Mark.Step.PREFLIGHT));
  }

  static Value evaluate(Binary sum, Frame frame) {
    return AskedAhead.all(operands(sum), frame).stream().reduce((left, right) -> Arithmetic.apply(sum, left, right))
        .orElseThrow();
  }

  private static List<Expression> operands(Binary sum) {
    var operands = new ArrayList<Expression>();
    Expression rest = sum;
    while (rest instanceof Binary addition && addition.operator() == BinaryOperator.ADD) {
      operands.add(addition.right());
      rest = addition.left();
    }
    operands.add(rest);
    return operands.reversed();
  }
}

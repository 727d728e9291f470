package dev.upg.lint.rule;

import dev.upg.language.check.Resolution;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.stream.IntStream;

/** A condition that is asked again and again and never looks at the cluster. */
final class ConditionNeverChanges extends Rule {
  ConditionNeverChanges() {
    super(Code.CONDITION_NEVER_CHANGES, Profile.ESSENTIAL, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.each(WaitUntil.class, (wait, at) -> check(wait.condition(), "wait", at));
    on.each(Statement.Guard.class, (guard, at) -> check(guard.condition(), "guard", at));
    on.each(Statement.Ensure.class, (ensure, at) -> check(ensure.condition(), "`ensure`", at));
  }

  private void check(Expression condition, String what, Place at) {
    if (!ConstantCondition.isLiteral(condition) && at.functions().effect(condition, at.module()) == Effect.PURE
        && !Children.any(condition,
            part -> part instanceof Expression.Call call && usesLambda(at.module().resolution(call)))) {
      at.report(finding("The condition of this " + what + " never changes", condition.span(),
          "uses only values computed earlier")
          .help("Call a `probe` in the condition itself, so that it is checked each time."));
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

package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Tolerance;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** {@code all} of a list that may be empty is true: those that don't answer are filtered out first, and nobody is left to be unhealthy. */
final class VacuousGate extends Rule {
  VacuousGate() {
    super(Code.VACUOUS_GATE, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(WaitUntil.class, (wait, at) -> check(wait.condition(), at));
    on.each(Statement.Guard.class, (guard, at) -> check(guard.condition(), at));
    on.each(Statement.Ensure.class, (ensure, at) -> check(ensure.condition(), at));
    on.each(Statement.Require.class, (require, at) -> check(require.condition(), at));
    on.each(Statement.Require.class, (require, at) -> tolerates(require.condition(), true, at));
    on.each(Statement.Guard.class, (guard, at) -> tolerates(guard.condition(), true, at));
    on.each(Statement.If.class, (branch, at) -> {
      if (branch.then().statements().stream().anyMatch(Statement.Fail.class::isInstance)) {
        tolerates(branch.condition(), false, at);
      }
    });
    // In a loop, a wait is judged with the change before it.
    on.each(WaitUntil.class, (wait, at) -> {
      if (!at.isInside(Foreach.class::isInstance)) {
        tolerates(wait.condition(), true, at);
      }
    });
  }

  private void tolerates(Expression condition, boolean wanted, Place at) {
    var tolerance = Tolerance.of(at.term(condition), wanted);
    if (tolerance == Tolerance.SOME || tolerance == Tolerance.INVERTED) {
      at.report(finding("This check lets the run continue with problems", condition.span(),
          tolerance == Tolerance.SOME ? "accepts any one problem" : "accepts only a list that has problems")
          .help("Continue only if the list of problems `is_empty()`."));
    }
  }

  private void check(Expression condition, Place at) {
    boolean counted = Children.any(condition, node -> node instanceof Expression.Member member
        && (member.name().text().equals("size") || member.name().text().equals("is_empty")));
    Children.walk(condition, node -> {
      if (!counted && node instanceof Expression.Call call && call.callee() instanceof Expression.Member member
          && member.name().text().equals("all") && mayBeEmpty(at.term(member.target()).value())
          && at.functions().effect(condition, at.module()) != Effect.PURE) {
        at.report(finding("This check passes when there is nothing to check", call.span(), "true for an empty list")
            .related(member.target().span(), "may be empty")
            .help("Check the list's size too, or check the whole group."));
      }
    });
  }

  /** A probe of the library returns no numbers or texts if it gets no answer. */
  private static boolean mayBeEmpty(Term list) {
    return switch (list.declaration()) {
      case Declaration.Group group -> group.min() == 0;
      case Expression.Member member -> member.name().text().equals("lines");
      default -> list.calls("where", "flat_map", "lines", "split", "find_all") || list.called()
          .filter(probe -> probe.module().isLibrary() && !list.module().isLibrary()
              && probe.signature().kind() == Signature.Kind.PROBE
              && probe.signature().result() instanceof Type.ListOf(Type.Simple item))
          .isPresent();
    };
  }
}

package dev.upg.lint.rule;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Tolerance;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.Map;
import java.util.Set;

/** {@code all} of a list that may be empty is true: those that don't answer are filtered out first, and nobody is left to be unhealthy. */
final class VacuousGate extends Rule {
  private static final Set<String> FILTERS = Set.of("where", "flat_map", "lines", "split", "find_all");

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
    var lets = at.lets();
    boolean counted = Children.any(condition, node -> node instanceof Expression.Member member
        && (member.name().text().equals("size") || member.name().text().equals("is_empty")));
    Children.walk(condition, node -> {
      if (!counted && node instanceof Expression.Call call && call.callee() instanceof Expression.Member member
          && member.name().text().equals("all") && mayBeEmpty(member.target(), lets, at)
          && at.functions().effect(condition, at.module()) != Effect.PURE) {
        at.report(finding("This check passes when there is nothing to check", call.span(), "true for an empty list")
            .related(member.target().span(), "may be empty")
            .help("Check the list's size too, or check the whole group."));
      }
    });
  }

  private static boolean mayBeEmpty(Expression list, Map<String, Expression> lets, Place at) {
    return switch (list) {
      case Expression.NameUse use -> lets.containsKey(use.name())
          ? mayBeEmpty(lets.get(use.name()), Map.of(), at)
          : at.program().map(program -> program.groups().get(use.name())).filter(VacuousGate::mayBeEmpty).isPresent();
      case Expression.Call call -> call.callee() instanceof Expression.Member member
          && FILTERS.contains(member.name().text()) && at.called(call).filter(function -> function.module().name()
              .equals("list") || function.module().name().equals("text")).isPresent();
      case Expression.Member member -> member.name().text().equals("lines");
      case Expression ignored -> false;
    };
  }

  private static boolean mayBeEmpty(CheckedProgram.Group group) {
    return group.declaration().min() == 0;
  }
}

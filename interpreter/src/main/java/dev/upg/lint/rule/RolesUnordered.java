package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.type.Effect;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.LinkedHashMap;

/** Servers of several roles in another order than the one that the database's documentation gives. */
final class RolesUnordered extends Rule {
  RolesUnordered() {
    super(Code.ROLES_UNORDERED, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(SourceUnit.Playbook.class, this::playbook);
  }

  private void playbook(SourceUnit.Playbook playbook, Place at) {
    var calls = new LinkedHashMap<CheckedFunction, Expression.Call>();
    playbook.statements().forEach(statement -> Children.walk(statement, node -> {
      if (node instanceof Expression.Call call) {
        at.called(call).filter(function -> function.signature().kind().effect() == Effect.ACTION)
            .ifPresent(function -> calls.putIfAbsent(function, call));
      }
    }));
    calls.forEach((function, call) -> function.marks().get(Mark.Kind.AFTER)
        .ifPresent(mark -> calls.forEach((other, later) -> {
          if (other.module() == function.module() && mark.words().contains(other.signature().name())
              && later.span().start() > call.span().start()) {
            at.report(finding("`" + function.qualifiedName() + "` is called too early", call.span(),
                "must run after `" + other.signature().name() + "`")
                .related(later.span(), "called later, here"));
          }
        })));
  }
}

package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** Servers of which one leads, in an order that isn't about who leads: each time the leader goes, another one is elected. */
final class LeaderNotLast extends Rule {
  LeaderNotLast() {
    super(Code.LEADER_NOT_LAST, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class, this::loop);
  }

  private void loop(Foreach loop, Place at) {
    Children.walk(loop.body(), node -> {
      if (node instanceof Expression.Call call && at.called(call).isPresent()) {
        at.functions().marks(at.called(call).get()).get("leader-last").ifPresent(mark -> check(loop, call, mark.rest(),
            at));
      }
    });
  }

  private void check(Foreach loop, Expression.Call call, String leads, Place at) {
    boolean ordered = loop.orderBy().filter(key -> Children.any(key, node -> node instanceof Expression.Call by
        && at.called(by).filter(function -> function.signature().name().equals(leads)).isPresent())).isPresent();
    boolean about = LoopRounds.concerns(loop.variable().text(), at.lets(), at).test(call);
    if (!ordered && about && !isOne(loop, at)) {
      at.report(finding("The leader isn't restarted last", loop.variable().span(), "the leader may come at any point")
          .related(call.span(), "triggers an election each time it hits the leader")
          .help("Add `order by " + leads + "(…)`: `false` sorts before `true`."));
    }
  }

  /** Whether it goes through one node that somebody chose by its name. */
  private static boolean isOne(Foreach loop, Place at) {
    return loop.items() instanceof Expression.NameUse use && at.lets().containsKey(use.name());
  }
}

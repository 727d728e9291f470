package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Hazard;

import java.util.Optional;

/** What loops do to the nodes they go through. */
final class Loops {
  private Loops() {}

  /** Whether a round takes its node down, healthy again at its end or not. */
  static boolean disrupts(Code rule, Foreach loop, Place at) {
    return first(rule, loop, at).isPresent();
  }

  /** The first call or command of a round that takes its node down. */
  static Optional<Expression> first(Code rule, Foreach loop, Place at) {
    var concerns = LoopRounds.concerns(loop.variable().text(), at.lets(), at)
        .and(at.counts(rule, new Hazard.TakesDown()));
    var found = new Expression[1];
    Children.walk(loop.body(), node -> {
      boolean down = switch (node) {
        case Expression.Call call -> at.called(call).map(function -> at.functions().summary(function).disruptsWithin())
            .orElse(false) && concerns.test(call);
        case Expression.RemoteCommand command -> command.changes()
            && at.functions().takesDown(command).isPresent() && concerns.test(command);
        default -> false;
      };
      if (down && found[0] == null) {
        found[0] = (Expression) node;
      }
    });
    return Optional.ofNullable(found[0]);
  }
}

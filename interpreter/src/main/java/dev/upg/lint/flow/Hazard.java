package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import java.util.Map;
import java.util.function.Predicate;

/** Something a function does that a rule reports in its caller. */
public sealed interface Hazard {
  /** A server goes down, whether or not it is healthy again when the function returns. */
  record TakesDown() implements Hazard {}

  /** A server may still be down when the function returns. */
  record LeavesDown() implements Hazard {}

  /** A server goes down before the function has checked anything. */
  record SkipsPrecondition() implements Hazard {}

  /** A setting is still changed when the function returns. The key is the one that {@link Undoing} uses. */
  record LeavesSet(String key) implements Hazard {}

  /** Whether a call of the function has this hazard, by its marks or by its body. */
  default boolean of(CheckedFunction function, Functions facts) {
    return switch (this) {
      case TakesDown() -> facts.summary(function).disruptsWithin();
      case LeavesDown() -> facts.summary(function).disrupts();
      case SkipsPrecondition() -> facts.summary(function).disruptsUnlooked();
      case LeavesSet(var key) -> Undoing.opensOf(function, facts).contains(key);
    };
  }

  /** Whether the body has this hazard if only some of its calls and commands can cause it. */
  default boolean inBody(CheckedFunction function, Functions facts, Predicate<Expression> counts) {
    var module = function.module();
    var body = Bodies.statements(function.declaration());
    return switch (this) {
      case TakesDown() -> body.stream().anyMatch(statement -> Children.any(statement,
          node -> node instanceof Expression change && Term.of(change, module).isChange()
              && !facts.commands().disruptions(Term.of(change, module)).isEmpty() && counts.test(change)));
      case LeavesDown() -> new HealthPaths(facts, module, counts).follow(body, Health.WHOLE).completed()
          .anyMatch(end -> end.down() != null);
      case SkipsPrecondition() -> {
        var looking = new Looking(facts, module);
        looking.follow(body, false);
        yield looking.unlooked().stream().anyMatch(counts);
      }
      case LeavesSet(var key) -> new Undoing(facts, module, (change, any) -> counts.test(change))
          .follow(body, Map.of()).completed().anyMatch(open -> open.containsKey(key));
    };
  }
}

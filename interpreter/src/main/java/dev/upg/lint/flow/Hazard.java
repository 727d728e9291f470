package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Something a function does that a rule reports in its caller. */
public sealed interface Hazard {
  /** Whether a call of the function has this hazard, by its marks or by its body. */
  boolean of(CheckedFunction function, FunctionFacts facts);

  /** Whether the body has this hazard if only some of its calls and commands can cause it. */
  boolean inBody(CheckedFunction function, FunctionFacts facts, Predicate<Expression> counts);

  /** A server goes down, whether or not it is healthy again when the function returns. */
  record TakesDown() implements Hazard {
    @Override
    public boolean of(CheckedFunction function, FunctionFacts facts) {
      return facts.summary(function).disruptsWithin();
    }

    @Override
    public boolean inBody(CheckedFunction function, FunctionFacts facts, Predicate<Expression> counts) {
      return Bodies.statements(function.declaration()).stream()
          .anyMatch(statement -> Children.any(statement, node -> node instanceof Expression change
              && Commands.isChange(Term.of(change, function.module()))
              && !facts.commands().disruptions(Term.of(change, function.module())).isEmpty() && counts.test(change)));
    }
  }

  /** A server may still be down when the function returns. */
  record LeavesDown() implements Hazard {
    @Override
    public boolean of(CheckedFunction function, FunctionFacts facts) {
      return facts.summary(function).disrupts();
    }

    @Override
    public boolean inBody(CheckedFunction function, FunctionFacts facts, Predicate<Expression> counts) {
      var health = new HealthPaths(facts, function.module(), counts);
      return onReturn(function, health, Health.WHOLE).anyMatch(end -> end.down() != null);
    }
  }

  /** A server goes down before the function has checked anything. */
  record SkipsPrecondition() implements Hazard {
    @Override
    public boolean of(CheckedFunction function, FunctionFacts facts) {
      return facts.summary(function).disruptsUnlooked();
    }

    @Override
    public boolean inBody(CheckedFunction function, FunctionFacts facts, Predicate<Expression> counts) {
      var looking = new Looking(facts, function.module());
      new Paths<>(looking).follow(Bodies.statements(function.declaration()), false);
      return looking.unlooked().stream().anyMatch(counts);
    }
  }

  /** A setting is still changed when the function returns. The key is the one that {@link Undoing} uses. */
  record LeavesSet(String key) implements Hazard {
    @Override
    public boolean of(CheckedFunction function, FunctionFacts facts) {
      return Undoing.opensOf(function, facts).contains(key);
    }

    @Override
    public boolean inBody(CheckedFunction function, FunctionFacts facts, Predicate<Expression> counts) {
      var undoing = new Undoing(facts, function.module(), (change, any) -> counts.test(change));
      return onReturn(function, undoing, Map.of()).anyMatch(open -> open.containsKey(key));
    }
  }

  private static <S> Stream<S> onReturn(CheckedFunction function, Paths.Meaning<S> meaning, S start) {
    return new Paths<>(meaning).follow(Bodies.statements(function.declaration()), start).completed();
  }
}

package dev.upg.run.effect;

import dev.upg.run.clock.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * What nodes answered while a loop was planned. Nothing changes meanwhile, so what the work on each node asks, such as whether all others are well, is
 * asked once for all of them. What the work on one node asks twice is asked twice. Thread-safe.
 */
public final class PlanAnswers {
  private final Semaphore atOnce;
  private final SharedAnswers answers;

  /** @param atOnce lets so many ask at the same time */
  public PlanAnswers(Clock clock, Semaphore atOnce) {
    this.atOnce = atOnce;
    this.answers = new SharedAnswers(clock, Limits.FOR_EVER);
  }

  /** For the work on one item, and one thread. */
  public Asking item() {
    return new Item();
  }

  private final class Item implements Asking {
    private final Map<Object, Integer> times = new HashMap<>();

    @Override
    public Object ask(Object question, Supplier<Object> live) {
      return answers.ask(new SharedAnswers.Key(question, times.merge(question, 1, Integer::sum)),
          () -> Asking.inTurn(atOnce, live));
    }

    @Override
    public Optional<Object> known(Object question) {
      var known = answers.known(new SharedAnswers.Key(question, times.getOrDefault(question, 0) + 1));
      known.ifPresent(value -> heard(question, value));
      return known;
    }

    @Override
    public void heard(Object question, Object answer) {
      times.merge(question, 1, Integer::sum);
    }

    /** A wait expects the cluster to change by itself. */
    @Override
    public void beforeSleep() {
      answers.clear();
    }

    @Override
    public Optional<PlanAnswers> plan() {
      return Optional.of(PlanAnswers.this);
    }
  }
}

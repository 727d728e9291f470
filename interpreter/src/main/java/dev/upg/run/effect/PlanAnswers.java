package dev.upg.run.effect;

import dev.upg.machines.clock.Clock;
import dev.upg.machines.clock.WorkLatch;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * What nodes answered while a loop was planned. Nothing changes meanwhile, so what the work on each node asks, such as whether all others are well, is
 * asked once for all of them. What the work on one node asks twice is asked twice. Thread-safe.
 */
public final class PlanAnswers {
  private final Clock clock;
  private final Semaphore atOnce;
  private final Map<Asked, Answer> answers = new ConcurrentHashMap<>();

  /** @param time 1 for the first time that it is asked for an item */
  private record Asked(Object question, int time) {}

  /** @param atOnce lets so many ask at the same time */
  public PlanAnswers(Clock clock, Semaphore atOnce) {
    this.clock = clock;
    this.atOnce = atOnce;
  }

  /** For the work on one item, and one thread. */
  public Asking item() {
    return new Item();
  }

  private final class Item implements Asking {
    private final Map<Object, Integer> times = new HashMap<>();

    @Override
    public Object ask(Object question, Supplier<Object> live) {
      var asked = new Asked(question, times.merge(question, 1, Integer::sum));
      while (true) {
        var own = new Answer();
        var other = answers.putIfAbsent(asked, own);
        if (other == null) {
          return askNow(asked, own, live);
        }
        var answer = other.await();
        if (answer.isPresent()) {
          return answer.get();
        }
      }
    }

    @Override
    public Optional<Object> known(Object question) {
      var answer = answers.get(new Asked(question, times.getOrDefault(question, 0) + 1));
      var known = answer == null ? Optional.empty() : answer.value;
      known.ifPresent(value -> heard(question, value));
      return known;
    }

    @Override
    public void heard(Object question, Object answer) {
      times.merge(question, 1, Integer::sum);
    }

    @Override
    public Optional<PlanAnswers> plan() {
      return Optional.of(PlanAnswers.this);
    }
  }

  private Object askNow(Asked asked, Answer own, Supplier<Object> live) {
    try {
      atOnce.acquire();
      try {
        own.value = Optional.of(live.get());
      } finally {
        atOnce.release();
      }
      return own.value.orElseThrow();
    } catch (InterruptedException e) {
      throw new Stopped();
    } finally {
      if (own.value.isEmpty()) {
        // Nobody wants to know here any more; who waits for it elsewhere asks again.
        answers.remove(asked, own);
      }
      own.ended.countDown();
    }
  }

  private final class Answer {
    private final WorkLatch ended = new WorkLatch(clock, 1);
    private volatile Optional<Object> value = Optional.empty();

    /** Empty when who asked was stopped. */
    private Optional<Object> await() {
      try {
        ended.await();
      } catch (InterruptedException e) {
        throw new Stopped();
      }
      return value;
    }
  }
}

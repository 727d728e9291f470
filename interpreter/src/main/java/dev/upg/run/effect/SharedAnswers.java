package dev.upg.run.effect;

import dev.upg.run.clock.Clock;
import dev.upg.run.clock.WorkLatch;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Sends each probe once, and gives its answer to every thread that needs it. A failure is an answer, too. Thread-safe. */
final class SharedAnswers {
  private final Clock clock;
  private final UnaryOperator<Duration> lifetime;
  private final Map<Key, Slot> slots = new ConcurrentHashMap<>();

  /** @param sample distinguishes equal probes that are meant to be sent again */
  record Key(Object question, int sample) {}

  private record Arrived(Object answer, Instant at, Duration lifetime) {}

  private final class Slot {
    private final WorkLatch ended = new WorkLatch(clock, 1);
    private volatile Optional<Arrived> arrived = Optional.empty();

    private Optional<Object> answer() {
      return arrived.filter(one -> clock.since(one.at()).compareTo(one.lifetime()) <= 0).map(Arrived::answer);
    }
  }

  /** @param lifetime how long an answer is used after it has arrived */
  SharedAnswers(Clock clock, Duration lifetime) {
    this(clock, took -> lifetime);
  }

  /** @param lifetime the same, from the time that its probe took */
  SharedAnswers(Clock clock, UnaryOperator<Duration> lifetime) {
    this.clock = clock;
    this.lifetime = lifetime;
  }

  /** Doesn't wait for a probe that is under way. */
  Optional<Object> known(Key key) {
    return Optional.ofNullable(slots.get(key)).flatMap(Slot::answer);
  }

  Object ask(Key key, Supplier<Object> live) {
    while (true) {
      var own = new Slot();
      var other = slots.putIfAbsent(key, own);
      if (other == null) {
        try {
          var sent = clock.now();
          var answer = live.get();
          own.arrived = Optional.of(new Arrived(answer, clock.now(), lifetime.apply(clock.since(sent))));
          return answer;
        } finally {
          own.ended.countDown();
        }
      }
      try {
        other.ended.await();
      } catch (InterruptedException e) {
        throw new Stopped();
      }
      var answer = other.answer();
      if (answer.isPresent()) {
        return answer.get();
      }
      // It has expired, or its thread was stopped.
      slots.remove(key, other);
    }
  }

  void addAll(SharedAnswers newer) {
    slots.putAll(newer.slots);
  }

  void clear() {
    slots.clear();
  }
}

package dev.upg.run.effect;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.lang3.ObjectUtils;

/** The answers of a run's probes since it last changed something, slept or failed. The library may use them again. Thread-safe. */
public final class RecentAnswers {
  /** A prompt, a slow node or a suspended process may hold a run up for any time. */
  private static final Duration LIFETIME = Duration.ofSeconds(30);

  private final Clock clock;
  private final SharedAnswers answers;
  private long epoch;

  RecentAnswers(Clock clock) {
    this.clock = clock;
    this.answers = new SharedAnswers(clock, LIFETIME);
  }

  /** An observation that starts with these answers. */
  public Observation continued() {
    return new Observation(answers, new AtomicBoolean(true), Optional.empty(), () -> {});
  }

  /** An observation that starts without answers. At its end, its own replace the older ones, here or in the one {@code around} it. */
  public Observation fresh(Observation around) {
    return fresh(around, new SharedAnswers(clock, LIFETIME));
  }

  /** The same for a last check. A slow probe's answer lasts longer by its own time, or two slow probes would keep outdating each other. */
  public Observation brief(Observation around) {
    return fresh(around, new SharedAnswers(clock, took -> ObjectUtils.min(Limits.LAST_CHECK.plus(took), LIFETIME)));
  }

  private synchronized Observation fresh(Observation around, SharedAnswers own) {
    long start = epoch;
    return new Observation(own, new AtomicBoolean(true), Optional.of(around).filter(Observation::isOpen),
        () -> keep(own, around, start));
  }

  private synchronized void keep(SharedAnswers own, Observation around, long start) {
    if (epoch == start) {
      answers.addAll(own);
    }
    if (around.isOpen() && (epoch == start || around.answers() != answers)) {
      around.answers().addAll(own);
    }
  }

  public synchronized void discard() {
    epoch++;
    answers.clear();
  }
}

package dev.upg.run.effect;

import dev.upg.language.diagnostic.Note;
import dev.upg.language.value.Show;
import dev.upg.run.event.RunEvent;
import java.time.Duration;
import java.util.Optional;

/**
 * A command's {@code retry} clause.
 *
 * @param retries how many attempts may follow the first
 */
public record RetryPolicy(long retries, Duration pause) {
  public static final Duration DEFAULT_PAUSE = Duration.ofSeconds(10);
  public static final RetryPolicy NONE = new RetryPolicy(0, DEFAULT_PAUSE);

  /** As it is written; empty without retries. */
  public Optional<String> shown() {
    return retries == 0
        ? Optional.empty()
        : Optional.of("retry " + retries + (retries == 1 ? " time" : " times") + " every " + Show.duration(pause));
  }

  /**
   * Announces the next attempt and waits for it. Throws the failure if there is none.
   *
   * @param attempts how many have failed
   */
  void awaitNext(Failure failure, long attempts, Site site, RunServices run) {
    boolean isStopping = !site.shielded() && (run.stopping().isStopAsked() || site.cancelled().getAsBoolean());
    boolean outlastsWait = site.deadline()
        .filter(end -> Duration.between(run.clock().awake(), end).compareTo(pause) < 0).isPresent();
    if (attempts > retries || !failure.isCommandOver() || isStopping || outlastsWait) {
      throw attempts == 1 ? failure : failure.with(failure.bare().with(new Note("attempts", Long.toString(attempts))));
    }
    run.reporter().report(now -> new RunEvent.Said(now, site.node(),
        "Retry " + attempts + " of " + retries + " in " + Show.duration(pause) + ". " + failure.reason()));
    run.stopping().sleep(pause, site);
  }
}

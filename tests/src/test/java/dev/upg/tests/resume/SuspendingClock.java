package dev.upg.tests.resume;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The clock of one process. Waits take no time, and a suspension makes them end an hour late. */
final class SuspendingClock implements Clock {
  private static final Duration SUSPENSION = Duration.ofHours(1);

  private final Clock leaping = Clock.leaping();
  private final Duration ahead;
  private volatile Optional<Instant> woke = Optional.empty();

  SuspendingClock(Instant start, Invocation invocation) {
    ahead = Duration.between(leaping.now(), start);

    leaping.beforeLeap(() -> {
      if (invocation.suspends()) {
        woke = Optional.of(awake().plus(SUSPENSION));
      }
    });
  }

  @Override
  public Instant now() {
    return awake().plus(woke.isPresent() ? SUSPENSION : Duration.ZERO);
  }

  @Override
  public Instant awake() {
    return leaping.now().plus(ahead);
  }

  @Override
  public boolean wokeSince(Instant time) {
    return woke.filter(time::isBefore).isPresent();
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    leaping.sleep(duration);
  }

  @Override
  public void sleepAtWork(Duration duration) throws InterruptedException {
    leaping.sleepAtWork(duration);
  }

  @Override
  public void atWork(int more) {
    leaping.atWork(more);
  }
}

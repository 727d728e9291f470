package dev.upg.tests.resume;

import dev.upg.machines.clock.Clock;
import java.time.Duration;
import java.time.Instant;

/** The clock of one process. Waits take no time, and a suspension makes them end an hour late. */
final class SuspendingClock implements Clock {
  private static final Duration SUSPENSION = Duration.ofHours(1);

  private final Clock leaping = Clock.leaping();
  private volatile Duration ahead;

  SuspendingClock(Instant start, Invocation invocation) {
    ahead = Duration.between(leaping.now(), start);
    var afterSuspension = ahead.plus(SUSPENSION);
    leaping.beforeLeap(() -> {
      if (invocation.suspends()) {
        ahead = afterSuspension;
      }
    });
  }

  @Override
  public Instant now() {
    return leaping.now().plus(ahead);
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

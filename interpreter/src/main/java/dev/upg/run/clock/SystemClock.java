package dev.upg.run.clock;

import dev.upg.transport.host.Awake;
import java.time.Duration;
import java.time.Instant;

/** A clock that starts at the present time and is unaffected by the machine's clock being set. */
final class SystemClock implements Clock {
  private final Instant start = Instant.now();
  private final long machine = System.nanoTime();
  private final long awake = Awake.nanoTime();

  @Override
  public Instant now() {
    return start.plusNanos(System.nanoTime() - machine);
  }

  @Override
  public Instant awake() {
    return start.plusNanos(Awake.nanoTime() - awake);
  }

  @Override
  public boolean wokeSince(Instant time) {
    return Awake.PROCESS.wokeSince(machine + Duration.between(start, time).toNanos());
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    if (duration.isPositive()) {
      Thread.sleep(duration);
    }
  }
}

package dev.upg.rehearse.inject;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** The run's clock. It can jump ahead of the cluster's, so that a timeout that is certain takes no time. */
public record SkippingClock(Clock cluster, AtomicLong skippedMillis, KillSwitch process) implements Clock {
  public SkippingClock(Clock cluster) {
    this(cluster, new AtomicLong(), new KillSwitch());
  }

  /** The same time for one process. Once that is killed it can't wait, not even in a {@code leave} block, which ignores a stop. */
  public Clock of(KillSwitch owner) {
    return new SkippingClock(cluster, skippedMillis, owner);
  }

  public void skip(Duration duration) {
    skippedMillis.addAndGet(Math.max(0, duration.toMillis() + 1));
  }

  @Override
  public Instant now() {
    return cluster.now().plusMillis(skippedMillis.get());
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    requireAlive();
    cluster.sleep(duration);
  }

  @Override
  public void sleepAtWork(Duration duration) throws InterruptedException {
    requireAlive();
    cluster.sleepAtWork(duration);
  }

  private void requireAlive() throws InterruptedException {
    if (process.isKilled()) {
      throw new InterruptedException();
    }
  }

  @Override
  public void atWork(int more) {
    cluster.atWork(more);
  }
}

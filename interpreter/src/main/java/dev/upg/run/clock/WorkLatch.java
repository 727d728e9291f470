package dev.upg.run.clock;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets threads that are {@linkplain Clock#atWork at work} wait for others. The clock may leap while they wait. The thread that opens the latch puts
 * them back to work, so the clock can't leap while they wake up. Thread-safe.
 */
public final class WorkLatch {
  private final Clock clock;
  private final CountDownLatch latch;
  private int waiting;

  public WorkLatch(Clock clock, int count) {
    this.clock = clock;
    this.latch = new CountDownLatch(count);
  }

  /** Call this while still at work. */
  public synchronized void countDown() {
    if (latch.getCount() == 1) {
      clock.atWork(waiting);
    }
    latch.countDown();
  }

  public void await() throws InterruptedException {
    await(Duration.ofNanos(Long.MAX_VALUE));
  }

  /**
   * @param limit in the machine's time
   * @return false if the latch is still closed after the limit
   */
  public boolean await(Duration limit) throws InterruptedException {
    synchronized (this) {
      if (latch.getCount() == 0) {
        return true;
      }
      waiting++;
      clock.atWork(-1);
    }
    try {
      return latch.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    } finally {
      synchronized (this) {
        if (latch.getCount() > 0) {
          waiting--;
          clock.atWork(1);
        }
      }
    }
  }

  /**
   * Waits until the latch opens, even after an interrupt.
   *
   * @param cancel is called on each interrupt
   * @return whether there was one
   */
  public boolean awaitUninterruptibly(Runnable cancel) {
    boolean interrupted = false;
    while (true) {
      try {
        await();
        return interrupted;
      } catch (InterruptedException e) {
        interrupted = true;
        cancel.run();
      }
    }
  }
}

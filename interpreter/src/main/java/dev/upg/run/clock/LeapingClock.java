package dev.upg.run.clock;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A clock that goes as fast as the machine's, or stands still, while something is at work. When everybody waits for it, it leaps to
 * the end of the first wait, a second at a time, so that whatever depends on it sees each of them.
 */
final class LeapingClock implements Clock {
  private static final long LONGEST_LEAP = TimeUnit.SECONDS.toNanos(1);

  private final double factor;
  private final Instant start;
  private final boolean workTakesTime;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final List<BeforeLeap> observers = new CopyOnWriteArrayList<>();
  /** When those who wait want to go on, as time of this clock. */
  private final List<Long> ends = new ArrayList<>();
  /** How many are at work; below 0 while a command waits that no run waits for. */
  private int working;
  private boolean leaping;
  /** What had passed of this clock, and of the machine's, when somebody began or ended to work, or at the last leap. */
  private long passed;
  private long machine = System.nanoTime();

  /** @param factor how many times shorter waits are than they say; infinite where they take no time */
  LeapingClock(double factor, Instant start, boolean workTakesTime) {
    this.start = start;
    this.workTakesTime = workTakesTime;
    this.factor = factor;
  }

  @Override
  public Instant now() {
    lock.lock();
    try {
      return start.plusNanos(passed());
    } finally {
      lock.unlock();
    }
  }

  private long passed() {
    return working > 0 && workTakesTime ? passed + System.nanoTime() - machine : passed;
  }

  private void set(long now) {
    passed = now;
    machine = System.nanoTime();
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    sleep(duration, 0);
  }

  @Override
  public void sleepAtWork(Duration duration) throws InterruptedException {
    sleep(duration, 1);
  }

  /** Switches from working to waiting, and back, atomically. Otherwise the clock could leap past this thread in between. */
  private void sleep(Duration duration, int pausedWork) throws InterruptedException {
    if (!duration.isPositive()) {
      return;
    }
    lock.lockInterruptibly();
    try {
      Long end = passed() + duration.toNanos();
      ends.add(end);
      atWork(-pausedWork);
      try {
        await(end);
      } finally {
        ends.remove(end);
        atWork(pausedWork);
      }
    } finally {
      lock.unlock();
    }
  }

  private void await(long end) throws InterruptedException {
    for (long left = end - passed(); left > 0; left = end - passed()) {
      if (working > 0) {
        changed.awaitNanos(left);
      } else if (leaping || untilFirstEnd() == 0) {
        changed.await();
      } else {
        leaping = true;
        try {
          leap();
        } finally {
          leaping = false;
          changed.signalAll();
        }
      }
    }
  }

  /** Returns zero while a thread whose wait is over has yet to wake up. */
  private long untilFirstEnd() {
    return Math.max(0, Collections.min(ends) - passed);
  }

  private void leap() throws InterruptedException {
    lock.unlock();
    try {
      for (var observer : observers) {
        observer.look();
      }
    } finally {
      lock.lock();
    }
    if (working <= 0) {
      pass(Math.min(LONGEST_LEAP, untilFirstEnd()));
    }
  }

  /** Takes its share of the machine's time; somebody who begins to work ends it. */
  private void pass(long length) throws InterruptedException {
    long began = System.nanoTime();
    for (long left = (long) (length / factor); left > 0 && working <= 0;) {
      left = changed.awaitNanos(left);
    }
    set(passed() + (working <= 0 ? length : Math.min(length, (long) ((System.nanoTime() - began) * factor))));
  }

  @Override
  public void atWork(int more) {
    lock.lock();
    try {
      set(passed());
      working += more;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void beforeLeap(BeforeLeap observer) {
    observers.add(observer);
  }
}

package dev.upg.run.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class LeapingClockTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration SECOND = Duration.ofSeconds(1);
  /** Enough to hit a race between two threads nearly every time. */
  private static final int ROUNDS = 500;

  private final Clock clock = Clock.leaping();

  @Test
  void waitsAreSkippedASecondAtATime() throws InterruptedException {
    var start = clock.now();
    var seen = new ArrayList<Duration>();
    clock.beforeLeap(() -> seen.add(clock.since(start)));
    clock.sleep(Duration.ofMillis(2500));
    assertEquals(List.of(Duration.ZERO, Duration.ofSeconds(1), Duration.ofSeconds(2)), seen);
    assertEquals(Duration.ofMillis(2500), clock.since(start));
  }

  @Test
  void theShortestWaitEndsFirst() throws InterruptedException {
    var ended = new ArrayList<String>();
    var both = new CountDownLatch(2);
    clock.atWork(1);
    for (var each : List.of("long", "short")) {
      Thread.ofVirtual().start(() -> {
        clock.atWork(1);
        both.countDown();
        try {
          clock.sleepAtWork(each.equals("long") ? HOUR : Duration.ofMinutes(1));
          synchronized (ended) {
            ended.add(each);
          }
        } catch (InterruptedException e) {
          throw new IllegalStateException(e);
        } finally {
          clock.atWork(-1);
        }
      });
    }
    both.await();
    clock.sleepAtWork(HOUR.multipliedBy(2));
    synchronized (ended) {
      assertEquals(List.of("short", "long"), ended);
    }
  }

  @Test
  void itNeverLeapsPastAThreadThatStartsOrEndsItsWait() throws InterruptedException {
    clock.atWork(1);
    var eager = Thread.ofPlatform().start(this::leapWheneverPossible);
    try {
      for (int round = 0; round < ROUNDS; round++) {
        assertLeapsAtMost(SECOND, () -> clock.sleepAtWork(SECOND));
      }
    } finally {
      eager.interrupt();
      eager.join();
    }
  }

  @Test
  void itNeverLeapsPastAThreadThatWaitsForAnother() throws InterruptedException {
    clock.atWork(1);
    var eager = Thread.ofPlatform().start(this::leapWheneverPossible);
    try {
      for (int round = 0; round < ROUNDS; round++) {
        assertLeapsAtMost(SECOND, () -> sleepElsewhere(SECOND).await());
      }
    } finally {
      eager.interrupt();
      eager.join();
    }
  }

  @Test
  void aThreadThatStopsWaitingForAnotherIsAtWorkAgain() throws InterruptedException {
    clock.atWork(1);
    var latch = new WorkLatch(clock, 1);
    assertFalse(latch.await(Duration.ZERO));
    Thread.currentThread().interrupt();
    assertThrows(InterruptedException.class, latch::await);
    latch.countDown();
    assertLeapsAtMost(Duration.ZERO, () -> clock.sleep(Duration.ofMillis(20)));
    // It counts once: a second count would make this take an hour.
    clock.sleepAtWork(HOUR);
  }

  private WorkLatch sleepElsewhere(Duration duration) {
    var latch = new WorkLatch(clock, 1);
    clock.atWork(1);
    Thread.ofVirtual().start(() -> {
      try {
        clock.sleepAtWork(duration);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      } finally {
        latch.countDown();
        clock.atWork(-1);
      }
    });
    return latch;
  }

  @Test
  void itNeverLeapsPastAnAlarm() throws InterruptedException {
    var times = new AtomicInteger();
    clock.atWork(1);
    long machine = System.nanoTime();
    var alarm = clock.every(SECOND, times::incrementAndGet);
    clock.sleepAtWork(SECOND.multipliedBy(ROUNDS));
    alarm.close();
    // The time that the alarm's work takes is not part of its interval, and closing may cut off the last one.
    long missed = Duration.ofNanos(System.nanoTime() - machine).toSeconds() + 2;
    assertTrue(times.get() >= ROUNDS - missed, times::toString);
  }

  private interface Wait { void run() throws InterruptedException; }

  /** However slow the machine is, the clock gains on it only by leaping. */
  private void assertLeapsAtMost(Duration most, Wait wait) throws InterruptedException {
    long machine = System.nanoTime();
    var start = clock.now();
    wait.run();
    var leapt = clock.since(start).minusNanos(System.nanoTime() - machine);
    assertTrue(leapt.compareTo(most) <= 0, leapt::toString);
  }

  private void leapWheneverPossible() {
    try {
      while (true) {
        clock.sleep(HOUR);
      }
    } catch (InterruptedException over) {
      return;
    }
  }

  @Test
  void itGoesNoFasterThanWhatIsAtWork() throws InterruptedException {
    clock.atWork(1);
    long machine = System.nanoTime();
    var start = clock.now();
    Thread.sleep(Duration.ofMillis(2));
    var passed = clock.since(start);
    assertTrue(passed.toNanos() <= System.nanoTime() - machine, passed::toString);
  }

  @Test
  void waitsCanTakeTheirShareOfTheTime() throws InterruptedException {
    var slow = Clock.leaping(1000);
    long machine = System.nanoTime();
    slow.sleep(Duration.ofSeconds(3));
    assertTrue(System.nanoTime() - machine >= Duration.ofMillis(3).toNanos());
  }
}

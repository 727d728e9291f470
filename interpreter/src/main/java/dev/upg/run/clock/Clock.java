package dev.upg.run.clock;

import java.time.Duration;
import java.time.Instant;

/** The clock of a run: waits, pauses and the times that are shown. Thread-safe. */
public interface Clock {
  Instant now();

  /** For time limits: like {@link #now}, but it stands still while this process is suspended. */
  default Instant awake() {
    return now();
  }

  /** Whether this process has woken from a suspension after that time of {@link #now}. */
  default boolean wokeSince(Instant time) {
    return false;
  }

  /** Returns after {@code duration} of this clock, or at once when it isn't positive. */
  void sleep(Duration duration) throws InterruptedException;

  /** Does the work each {@code interval} of this clock, on a thread of its own that is {@link #atWork at work}, until the alarm is closed. */
  default Alarm every(Duration interval, Runnable work) {
    return new Ticking(this, interval, work);
  }

  /**
   * A thread is at work, or waits for a command that is. A clock that runs faster than the machine's goes no faster than that meanwhile, so
   * that no time limit runs out because the machine is slow.
   *
   * @param more 1 when it begins, -1 when it is over. To wait meanwhile, use {@link #sleepAtWork} or a {@link WorkLatch}.
   */
  default void atWork(int more) {
    // This clock waits for nobody.
  }

  /** {@link #sleep} of a thread that is at work, or of one that such a thread waits for. */
  default void sleepAtWork(Duration duration) throws InterruptedException {
    atWork(-1);
    try {
      sleep(duration);
    } finally {
      atWork(1);
    }
  }

  /** Has something look at the world before each leap of this clock; one that never leaps doesn't ask. */
  default void beforeLeap(BeforeLeap observer) {
    // This clock doesn't leap.
  }

  @FunctionalInterface
  interface BeforeLeap { void look() throws InterruptedException; }

  /** Work that comes again and again. */
  interface Alarm extends AutoCloseable {
    /** Interrupts the work where it is at it, and waits for its end. */
    @Override
    void close();
  }

  default Duration since(Instant start) {
    return Duration.between(start, now());
  }

  static Clock system() {
    return new SystemClock();
  }

  /** Waits take no time while nothing is at work; a practice cluster and its run share one. */
  static Clock leaping() {
    return leaping(Double.POSITIVE_INFINITY);
  }

  /** The same with waits that take {@code factor} times less than said. */
  static Clock leaping(double factor) {
    return new LeapingClock(factor, Instant.now(), true);
  }

  /** For tests: only waits move it, and they take no real time. */
  static Clock virtual(Instant start) {
    return new LeapingClock(Double.POSITIVE_INFINITY, start, false);
  }
}

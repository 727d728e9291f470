package dev.upg.transport.host;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The time in which this process ran. A thread reads the clocks several times a second, so a longer gap between two readings is a suspension. After
 * SIGSTOP the monotonic clock shows the gap. While a machine sleeps that clock stands still, and only the time of day shows it. Thread-safe.
 */
public final class Awake {
  private static final long TICK = Duration.ofMillis(250).toNanos();
  private static final long GAP = Duration.ofSeconds(1).toNanos();
  public static final Awake PROCESS = ticking();

  private final LongSupplier nanos;
  private final LongSupplier millisOfDay;
  private long lastNanos;
  private long lastMillis;
  private long suspended;
  private long woke = Long.MIN_VALUE;

  Awake(LongSupplier nanos, LongSupplier millisOfDay) {
    this.nanos = nanos;
    this.millisOfDay = millisOfDay;
    this.lastNanos = nanos.getAsLong();
    this.lastMillis = millisOfDay.getAsLong();
  }

  private static Awake ticking() {
    var awake = new Awake(System::nanoTime, System::currentTimeMillis);
    Thread.ofPlatform().daemon().name("upg-awake").start(() -> {
      while (true) {
        LockSupport.parkNanos(TICK);
        awake.read();
      }
    });
    return awake;
  }

  /** The monotonic clock less all suspensions. The first thread that reads it after one accounts for it. */
  synchronized long read() {
    long now = nanos.getAsLong();
    long millis = millisOfDay.getAsLong();
    suspended += now - lastNanos > GAP ? now - lastNanos - TICK : 0;
    if (Math.max(now - lastNanos, TimeUnit.MILLISECONDS.toNanos(millis - lastMillis)) > GAP) {
      woke = now;
    }
    lastNanos = now;
    lastMillis = millis;
    return now - suspended;
  }

  /** Whether a suspension ended after this time of the monotonic clock. */
  public synchronized boolean wokeSince(long time) {
    read();
    return woke > time;
  }

  /** Replaces {@link System#nanoTime} in timeouts. */
  public static long nanoTime() {
    return PROCESS.read();
  }

  /** {@link Future#get(long, TimeUnit)} with a timeout that doesn't run while this process is suspended. */
  public static <T> T get(Future<T> future, long timeout, TimeUnit unit)
      throws ExecutionException, InterruptedException, TimeoutException {
    long start = nanoTime();
    for (long left = unit.toNanos(timeout);;) {
      try {
        return future.get(left, TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        left = unit.toNanos(timeout) - (nanoTime() - start);
        if (left <= 0) {
          throw e;
        }
      }
    }
  }
}

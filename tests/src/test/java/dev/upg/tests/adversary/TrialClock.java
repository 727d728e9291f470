package dev.upg.tests.adversary;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.time.Instant;

/** Virtual time, which also jumps while upg is held up. Thread-safe. */
final class TrialClock implements Clock {
  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final Clock waits = Clock.virtual(START);
  private Duration skipped = Duration.ZERO;
  private Duration suspended = Duration.ZERO;
  private Instant woke = Instant.MIN;

  synchronized void skip(Duration length) {
    skipped = skipped.plus(length);
  }

  synchronized void suspend(Duration length) {
    suspended = suspended.plus(length);
    woke = now();
  }

  /** The time that upg has chosen to wait. */
  Duration waited() {
    return waits.since(START);
  }

  @Override
  public synchronized Instant now() {
    return awake().plus(suspended);
  }

  @Override
  public synchronized Instant awake() {
    return waits.now().plus(skipped);
  }

  @Override
  public synchronized boolean wokeSince(Instant time) {
    return time.isBefore(woke);
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    waits.sleep(duration);
  }

  @Override
  public void sleepAtWork(Duration duration) throws InterruptedException {
    waits.sleepAtWork(duration);
  }

  @Override
  public void atWork(int more) {
    waits.atWork(more);
  }
}

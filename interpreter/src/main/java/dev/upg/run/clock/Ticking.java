package dev.upg.run.clock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Work that comes again and again, on a thread that sleeps in between. */
final class Ticking implements Clock.Alarm {
  private final Thread thread;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean closed;

  Ticking(Clock clock, Duration interval, Runnable work) {
    clock.atWork(1);
    this.thread = Thread.ofVirtual().name("upg-alarm").start(() -> run(clock, interval, work));
  }

  private void run(Clock clock, Duration interval, Runnable work) {
    try {
      while (!closed) {
        clock.sleepAtWork(interval);
        work.run();
      }
    } catch (InterruptedException over) {
      closed = true;
    } finally {
      clock.atWork(-1);
      ended.complete(null);
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    // The work ends soon. An interrupt of this thread doesn't end the wait, and is kept.
    ended.join();
  }
}

package dev.upg.cli.terminal;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.util.Optional;

/** Does something twice a second, by the wall clock, and when the terminal's window was resized, until it is stopped. */
public final class Ticker {
  private static final Duration PERIOD = Duration.ofMillis(500);

  private final Signals signals = new Signals();
  private final Optional<Thread> thread;

  private Ticker(Optional<Thread> thread) {
    this.thread = thread;
  }

  public static Ticker none() {
    return new Ticker(Optional.empty());
  }

  /** @param resized comes before the first tick after it */
  public static Ticker start(Runnable tick, Runnable resized) {
    var ticker = new Ticker(Optional.of(repeat("live line", PERIOD, tick)));
    ticker.signals.on("WINCH", () -> {
      resized.run();
      tick.run();
    });
    return ticker;
  }

  /** Starts a thread that does something after each period, until it is interrupted. */
  static Thread repeat(String name, Duration period, Runnable action) {
    var clock = Clock.system();
    return Thread.ofPlatform().daemon().name(name).start(() -> {
      try {
        while (true) {
          clock.sleep(period);
          action.run();
        }
      } catch (InterruptedException e) {
        // Stopped: that is how it ends.
        Thread.currentThread().interrupt();
      }
    });
  }

  public void stop() {
    thread.ifPresent(Thread::interrupt);
    signals.close();
  }
}

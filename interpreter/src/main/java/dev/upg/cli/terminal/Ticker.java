package dev.upg.cli.terminal;

import dev.upg.run.clock.Clock;
import java.time.Duration;

/** Does something twice a second, by the wall clock, and when the terminal's window was resized, until it is stopped. */
public final class Ticker {
  private static final Duration PERIOD = Duration.ofMillis(500);

  private final Signals signals = new Signals();
  private final Thread thread;

  /** Starts at once. {@code resized} comes before the first tick after a resize. */
  public Ticker(Runnable tick, Runnable resized) {
    thread = repeat("live line", PERIOD, tick);
    signals.on("WINCH", () -> {
      resized.run();
      tick.run();
    });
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
    thread.interrupt();
    signals.close();
  }
}

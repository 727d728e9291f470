package dev.upg;

import static org.junit.jupiter.api.Assertions.fail;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for processes and connections, which no injected clock can hurry. */
public final class Waiting {
  private Waiting() {}

  /** Fails when the condition doesn't hold in time; an exception of the condition fails at once. */
  public static void until(Callable<Boolean> condition) throws Exception {
    until(Clock.system(), Duration.ofMillis(20), Duration.ofMinutes(5), condition);
  }

  /** The same of a practice cluster, whose time goes on while somebody waits for it. */
  public static void until(Clock clock, Callable<Boolean> condition) throws Exception {
    until(clock, Duration.ofSeconds(1), Duration.ofMinutes(25), condition);
  }

  private static void until(Clock clock, Duration pause, Duration limit, Callable<Boolean> condition) throws Exception {
    for (var attempt = 0; attempt < limit.dividedBy(pause); attempt++) {
      if (condition.call()) {
        return;
      }
      clock.sleep(pause);
    }
    fail("it never happened");
  }
}

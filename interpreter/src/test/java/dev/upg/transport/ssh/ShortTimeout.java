package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/** Times a command out quickly, but not before it is ready for that. */
final class ShortTimeout {
  private ShortTimeout() {}

  /**
   * A busy machine may not get the command far enough in time. It then runs again with twice the timeout.
   *
   * @param ready a file that the command creates
   */
  static HostFailure.TimedOut after(Path ready, Host host, Function<Duration, Command> withTimeout)
      throws InterruptedException {
    for (var timeout = Duration.ofMillis(500);; timeout = timeout.multipliedBy(2)) {
      var command = withTimeout.apply(timeout);
      var failure = assertThrows(HostFailure.TimedOut.class, () -> host.execute(command, OutputListener.NONE));
      if (Files.exists(ready)) {
        assertEquals(timeout, failure.timeout());
        return failure;
      }
      host.forget(command.job().stream().toList());
    }
  }
}

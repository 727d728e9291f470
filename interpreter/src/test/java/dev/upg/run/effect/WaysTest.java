package dev.upg.run.effect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.Way;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WaysTest {
  private static final HostAddress ADDRESS = new HostAddress("db-1", Optional.empty(), Optional.empty(),
      Optional.empty(), false);
  private static final Duration BRIEF = Duration.ofMillis(1);

  private final Semaphore responses = new Semaphore(1);
  private final Semaphore closed = new Semaphore(0);
  private final AtomicInteger attempts = new AtomicInteger();
  private final Ways ways = new Ways(new HangingHost());

  @Test
  void theFirstTunnelHasNoLimit() throws Exception {
    assertEquals(1, ways.open(ADDRESS, "db-1", 80, Duration.ZERO).port());
  }

  @Test
  void aHostThatHangsGetsOneAttemptWhoseLateTunnelIsClosed() throws Exception {
    ways.open(ADDRESS, "db-1", 80, BRIEF);
    for (int i = 0; i < 3; i++) {
      assertInstanceOf(TimeoutException.class,
          assertThrows(HostFailure.Unreachable.class, () -> ways.open(ADDRESS, "db-1", 80, BRIEF)).getCause());
    }
    responses.release(2);
    closed.acquire();
    assertEquals(3, ways.open(ADDRESS, "db-1", 80, Duration.ofMinutes(1)).port());
  }

  /** Opens a tunnel for each permit. Its port is the number of the attempt. */
  private final class HangingHost implements Connector, Host {
    @Override
    public Way way(String host, int port) throws InterruptedException {
      int attempt = attempts.incrementAndGet();
      responses.acquire();
      return new Way() {
        @Override
        public int port() {
          return attempt;
        }

        @Override
        public void close() {
          closed.release();
        }
      };
    }

    @Override
    public Host host(HostAddress address) {
      return this;
    }

    @Override
    public CommandResult execute(Command command, OutputListener output) {
      throw new UnsupportedOperationException();
    }

    @Override
    public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean forget(List<String> jobs) {
      return true;
    }

    @Override
    public void close() {}
  }
}

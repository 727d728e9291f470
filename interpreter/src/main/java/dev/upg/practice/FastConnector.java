package dev.upg.practice;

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

/**
 * Commands of a practice cluster are real processes of this machine. Their timeouts are shorter here, as most of what they are for is spent in
 * waits of the cluster's time, but never below a floor.
 *
 * @param speed how many times shorter the waits of the cluster are made
 */
public record FastConnector(Connector connector, double speed) implements Connector {
  private static final Duration FLOOR = Duration.ofSeconds(20);
  /** How many times shorter timeouts are. */
  public static final double USUAL = 20;

  @Override
  public Host host(HostAddress address) {
    return new FastHost(connector.host(address), speed);
  }

  @Override
  public void close() {
    connector.close();
  }

  private record FastHost(Host host, double speed) implements Host {
    @Override
    public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
      return host.execute(command.withTimeout(shorter(command.timeout())), output);
    }

    @Override
    public void approach() {
      host.approach();
    }

    @Override
    public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output)
        throws HostFailure, InterruptedException {
      return host.attach(job, shorter(timeout), sudo, output);
    }

    @Override
    public boolean forget(List<String> jobs) throws InterruptedException {
      return host.forget(jobs);
    }

    @Override
    public Way way(String to, int port) throws HostFailure, InterruptedException {
      return host.way(to, port);
    }

    /** Zero ends a job at once, so it stays. */
    private Duration shorter(Duration timeout) {
      var shorter = Duration.ofNanos((long) (timeout.toNanos() / speed));
      return shorter.compareTo(FLOOR) < 0 && !timeout.isZero() ? FLOOR : shorter;
    }

    @Override
    public void close() {
      host.close();
    }
  }
}

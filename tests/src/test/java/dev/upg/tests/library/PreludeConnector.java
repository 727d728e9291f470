package dev.upg.tests.library;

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

/** Puts shell code before each command that begins with {@code start}. By default that is a comment, as in the longer scripts of the library. */
public record PreludeConnector(Connector connector, String prelude, String start) implements Connector {
  public PreludeConnector(Connector connector, String prelude) {
    this(connector, prelude, "#");
  }

  @Override
  public Host host(HostAddress address) {
    return new PreludeHost(connector.host(address), prelude, start);
  }

  @Override
  public void close() {
    connector.close();
  }

  private record PreludeHost(Host host, String prelude, String start) implements Host {
    @Override
    public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
      var text = command.text().startsWith(start) ? prelude + command.text() : command.text();
      return host.execute(command.withText(text), output);
    }

    @Override
    public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output)
        throws HostFailure, InterruptedException {
      return host.attach(job, timeout, sudo, output);
    }

    @Override
    public Way way(String address, int port) throws HostFailure, InterruptedException {
      return host.way(address, port);
    }

    @Override
    public boolean forget(List<String> jobs) throws InterruptedException {
      return host.forget(jobs);
    }

    @Override
    public void close() {
      host.close();
    }
  }
}

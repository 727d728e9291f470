package dev.upg.tests.library;

import dev.upg.machines.host.Command;
import dev.upg.machines.host.CommandResult;
import dev.upg.machines.host.Connector;
import dev.upg.machines.host.Host;
import dev.upg.machines.host.HostAddress;
import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.JobAnswer;
import dev.upg.machines.host.OutputListener;
import dev.upg.machines.host.Way;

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
    public JobAnswer attach(String job, Duration timeout, OutputListener output)
        throws HostFailure, InterruptedException {
      return host.attach(job, timeout, output);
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

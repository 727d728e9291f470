package dev.upg.tests.run;

import dev.upg.language.value.Show;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** Writes down what the hosts were asked for, secrets only by their length. */
record Requests(Connector hosts, EventLines lines) implements Connector {
  @Override
  public Host host(HostAddress address) {
    var host = hosts.host(address);
    return new Host() {
      @Override
      public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
        // Values may be secrets, which no log may contain, so a test has to ask for them by name.
        lines.request(address.host(), "user " + command.user().orElse("-") + ", folder "
            + command.directory().orElse("-") + ", env "
            + new TreeMap<>(command.environment()).entrySet().stream()
                .map(variable -> variable.getKey().startsWith("SHOWN") ? variable : variable.getKey()).toList()
            + ", stdin "
            + command.stdin().map(text -> text.length() + " characters").orElse("-") + ", timeout "
            + Show.duration(command.timeout()));
        return host.execute(command, output);
      }

      @Override
      public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output)
          throws HostFailure, InterruptedException {
        return host.attach(job, timeout, sudo, output);
      }

      @Override
      public boolean forget(List<String> jobs) throws InterruptedException {
        return host.forget(jobs);
      }

      @Override
      public void close() {
        host.close();
      }
    };
  }

  @Override
  public void close() {
    hosts.close();
  }
}

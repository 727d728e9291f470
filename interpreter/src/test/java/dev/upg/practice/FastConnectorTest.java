package dev.upg.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import dev.upg.transport.host.SudoPasswords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FastConnectorTest {
  @Test
  void attachGetsTheSudoLoginAndAShorterTimeout() throws Exception {
    var login = new SudoPasswords(Map.of()).of("db-1");
    var seen = new ArrayList<Object>();
    try (var connector = new FastConnector(new Recorder(seen), 10)) {
      connector.host(HostAddress.ofLocalMachine()).attach("job", Duration.ofMinutes(10), login, OutputListener.NONE);
    }
    assertEquals(List.of(Duration.ofMinutes(1), login), seen);
  }

  private record Recorder(List<Object> seen) implements Connector, Host {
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
      seen.add(timeout);
      seen.add(sudo);
      return new JobAnswer.NeverStarted();
    }

    @Override
    public boolean forget(List<String> jobs) {
      return true;
    }

    @Override
    public void close() {}
  }
}

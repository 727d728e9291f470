package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.history.History;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repeatable command of the library runs again by itself only if a new boot ID proves that nothing of it is left. */
final class RebootTest {
  /** What the machine says about the job afterwards. */
  enum Job { LOST, ERASED, TERMINATED, KILLED, SUCCEEDED, FAILED }

  /** Each of its connections but the last breaks during a command. */
  private static final class Machine implements Host, Connector {
    private final List<String> boots;
    private final Job job;
    private int sent;

    Machine(List<String> boots, Job job) {
      this.boots = boots;
      this.job = job;
    }

    @Override
    public CommandResult execute(Command command, OutputListener output) throws HostFailure {
      output.connected(boots.get(sent++));
      output.begun();
      if (sent < boots.size()) {
        throw new HostFailure.ConnectionLost("a", true, "Connection reset", null);
      }
      return exit(0);
    }

    @Override
    public JobAnswer attach(String id, Duration timeout, SudoLogin sudo, OutputListener output) throws HostFailure {
      output.connected(boots.get(sent));
      return switch (job) {
        case LOST -> new JobAnswer.Unknown("Its shell is gone.");
        case ERASED -> new JobAnswer.NeverStarted();
        case TERMINATED -> new JobAnswer.Finished(exit(143));
        case KILLED -> throw new HostFailure.KilledBySignal("a", "KILL");
        case SUCCEEDED -> new JobAnswer.Finished(exit(0));
        case FAILED -> new JobAnswer.Finished(exit(1));
      };
    }

    private static CommandResult exit(int code) {
      return new CommandResult(code, "", "", false, Duration.ZERO);
    }

    @Override
    public boolean forget(List<String> jobs) {
      return true;
    }

    @Override
    public Host host(HostAddress address) {
      return this;
    }

    @Override
    public void close() {}
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      packages.discard()                   | 1/2   | LOST       | 2 | SUCCEEDED
      packages.discard()                   | 1/2   | ERASED     | 2 | SUCCEEDED
      packages.discard()                   | 1/2   | TERMINATED | 2 | SUCCEEDED
      packages.discard()                   | 1/2   | KILLED     | 2 | SUCCEEDED
      packages.discard()                   | 1/2   | SUCCEEDED  | 1 | SUCCEEDED
      packages.discard()                   | 1/2   | FAILED     | 1 | FAILED
      packages.discard()                   | 1/1   | LOST       | 1 | FAILED
      packages.discard()                   | 1/    | LOST       | 1 | FAILED
      packages.discard()                   | /2    | LOST       | 1 | FAILED
      packages.discard()                   | 1/2/3 | LOST       | 2 | FAILED
      remote node on resume rerun "./swap" | 1/2   | LOST       | 1 | FAILED
      remote node "./swap"                 | 1/2   | LOST       | 1 | FAILED
      """)
  void afterALostConnection(String command, String boots, Job job, int sent, Outcome outcome, @TempDir Path folder)
      throws IOException {
    var playbook = Files.writeString(folder.resolve("swap.upg"), """
        playbook "Swap"
        use distribution
        inventory { group web { nodes 1 } }
        foreach node in web { let packages = distribution.Selection(node, "apt"); %s }
        """.formatted(command));
    var run = new FolderRun(folder, playbook, List.of("a"));
    try (var journal = run.begin(); var machine = new Machine(List.of(boots.split("/", -1)), job)) {
      assertEquals(outcome, run.run(journal, machine, History.none(), 1, false));
      assertEquals(sent, machine.sent);
    }
  }
}

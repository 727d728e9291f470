package dev.upg.transport.ssh;

import dev.upg.Thorough;
import dev.upg.transport.host.Host;
import dev.upg.transport.local.LocalHost;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class LocalHostTest {
  private final Host host = new LocalHost();

  @Nested
  class Commands extends HostContract {
    @Override
    Host host() {
      return host;
    }
  }

  @Nested
  class OpenPrograms extends ReplContract {
    @Override
    Host host() {
      return host;
    }
  }

  @Nested
  class CommandsAsJobs extends HostContract {
    @Override
    Host host() {
      return new AsJobs(host);
    }
  }

  @Nested
  class Jobs extends JobContract {
    @Override
    Host host() {
      return host;
    }

    /** What the death of upg leaves: nobody who watches. */
    @Override
    void cut() throws Exception {
      for (var shell : ProcessHandle.current().children().filter(this::watchesTheJob).toList()) {
        new ProcessBuilder("sh", "-c", "kill -9 -" + shell.pid()).start().waitFor();
      }
    }

    /** Other tests of this process have jobs, too. */
    private boolean watchesTheJob(ProcessHandle shell) {
      return shell.descendants().anyMatch(process -> commandLine(process).contains(job));
    }
  }
}

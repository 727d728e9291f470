package dev.upg.transport.shell;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.MachineIdentity;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.time.Duration;
import java.util.List;

/** A host whose commands go through a {@link CommandRunner}. Thread-safe. */
public abstract class RunnerHost implements Host {
  /** The connection may have broken, and then the one it goes through. */
  private static final int ATTEMPTS = 3;

  @FunctionalInterface
  protected interface Use<T> { T perform() throws HostFailure, InterruptedException; }

  /** Connects if need be; others wait meanwhile. */
  protected abstract CommandRunner runner() throws HostFailure, InterruptedException;

  /** The fingerprint of the key that the server presented; may be empty. */
  protected String hostKey() throws HostFailure, InterruptedException {
    return "";
  }

  /** Whether a kept connection has broken since it was made. */
  protected boolean hasBroken() throws HostFailure {
    return false;
  }

  @Override
  public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
    return over(() -> runner().execute(command, output));
  }

  @Override
  public MachineIdentity identity() throws HostFailure, InterruptedException {
    return over(() -> {
      var machineId = runner().profile().machineId();
      return new MachineIdentity(hostKey(), machineId);
    });
  }

  @Override
  public String job(String id) throws HostFailure, InterruptedException {
    return over(() -> JobPath.name(id, runner().profile()));
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output)
      throws HostFailure, InterruptedException {
    return over(() -> runner().attach(job, timeout, sudo, output));
  }

  @Override
  public boolean forget(List<String> jobs) throws InterruptedException {
    try {
      return over(() -> runner().forget(jobs));
    } catch (HostFailure e) {
      // The folders harm nobody; the caller repeats this when the host can be reached.
      return false;
    }
  }

  protected final <T> T over(Use<T> use) throws HostFailure, InterruptedException {
    for (int attempt = 1;; attempt++) {
      try {
        return use.perform();
      } catch (HostFailure.Unreachable e) {
        // A kept connection had broken without our noticing. The command hadn't been sent, so it can't run twice.
        if (attempt == ATTEMPTS || !hasBroken()) {
          throw e;
        }
      }
    }
  }
}

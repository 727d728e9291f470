package dev.upg.machines.openssh;

import dev.upg.machines.host.Command;
import dev.upg.machines.host.CommandResult;
import dev.upg.machines.host.Host;
import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.JobAnswer;
import dev.upg.machines.host.MachineIdentity;
import dev.upg.machines.host.OutputListener;
import dev.upg.machines.host.SudoLogin;
import dev.upg.machines.host.Way;
import dev.upg.machines.shell.CommandRunner;
import dev.upg.machines.shell.Sessions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;

/** A machine reached by {@code ssh}: connected when first used, by all who use it, and anew when that has broken. Thread-safe. */
final class OpenSshHost implements Host {
  /** The connection may have broken, and then the one it goes through. */
  private static final int ATTEMPTS = 3;
  /** And one more that ends them: OpenSSH's server allows ten sessions by default. */
  private static final int COMMANDS_AT_ONCE = 8;
  /** One would take a command that is sent right after its master has died; a channel that can't be opened takes none. */
  private static final int SHELLS_AHEAD = 0;

  /** Makes connections to this machine. */
  @FunctionalInterface
  interface Opening { Connection open() throws HostFailure, InterruptedException; }

  private final Opening opening;
  private final Executor threads;
  private final ReentrantLock lock = new ReentrantLock();
  private Connection connection;
  private Sessions sessions;
  private CommandRunner runner;
  private final List<Sessions> retired = new ArrayList<>();

  OpenSshHost(Opening opening, Executor threads) {
    this.opening = opening;
    this.threads = threads;
  }

  @Override
  public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
    return over(() -> runner().execute(command, output));
  }

  @Override
  public MachineIdentity identity() throws HostFailure, InterruptedException {
    return over(() -> runner().identity(connection().hostKey()));
  }

  @Override
  public String job(String id) throws HostFailure, InterruptedException {
    return over(() -> runner().job(id));
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, OutputListener output)
      throws HostFailure, InterruptedException {
    return attach(job, timeout, SudoLogin.NONE, output);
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

  @Override
  public Way way(String host, int port) throws HostFailure, InterruptedException {
    return over(() -> connection().way(host, port));
  }

  /** For going through this machine, which needs no shell there. */
  Connection connection() throws HostFailure, InterruptedException {
    lock.lockInterruptibly();
    try {
      if (connection == null || !connection.isAlive()) {
        retire();
        connection = opening.open();
        sessions = new Sessions(connection.name(), connection, opening::open, COMMANDS_AT_ONCE, SHELLS_AHEAD);
      }
      return connection;
    } finally {
      lock.unlock();
    }
  }

  private CommandRunner runner() throws HostFailure, InterruptedException {
    lock.lockInterruptibly();
    try {
      connection();
      if (runner == null) {
        runner = CommandRunner.on(sessions, threads);
      }
      return runner;
    } finally {
      lock.unlock();
    }
  }

  private <T> T over(Use<T> use) throws HostFailure, InterruptedException {
    for (int attempt = 1;; attempt++) {
      try {
        return use.perform();
      } catch (HostFailure.Unreachable e) {
        // The kept connection had broken without our noticing. The command hadn't been sent, so it can't run twice.
        if (attempt == ATTEMPTS || !hasBroken()) {
          throw e;
        }
      }
    }
  }

  private boolean hasBroken() {
    lock.lock();
    try {
      return connection != null && !connection.isAlive();
    } finally {
      lock.unlock();
    }
  }

  /** Commands that run now lose their connection. */
  @Override
  public void close() {
    lock.lock();
    try {
      retire();
      retired.forEach(Sessions::close);
      retired.clear();
    } finally {
      lock.unlock();
    }
  }

  private void retire() {
    if (sessions != null) {
      sessions.retire();
      retired.add(sessions);
    }
    connection = null;
    sessions = null;
    runner = null;
  }

  @FunctionalInterface
  private interface Use<T> { T perform() throws HostFailure, InterruptedException; }
}

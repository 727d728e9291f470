package dev.upg.transport.shell;

import dev.upg.transport.host.Awake;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Runs commands on one machine by the rules of this package. Thread-safe. */
public final class CommandRunner {
  /** The files that {@code resident.sh} watches. It misses an uploaded one, which is older than its job. */
  private static final Pattern LOGIN_FILE = Pattern.compile("shrc|zshenv|profile|environment|\\.fish");

  private final CommandSupervisor supervisor;
  private final Repls repls;

  private CommandRunner(CommandSupervisor supervisor) {
    this.supervisor = supervisor;
    this.repls = new Repls(supervisor);
  }

  /**
   * Finds out what shell the machine has.
   *
   * @param threads must not be bounded: a command takes two or three
   */
  public static CommandRunner on(Machine machine, Executor threads) throws HostFailure, InterruptedException {
    return on(machine, threads, System::nanoTime);
  }

  static CommandRunner on(Machine machine, Executor threads, LongSupplier nanos)
      throws HostFailure, InterruptedException {
    try {
      var residents = ResidentShells.connect(machine, threads, nanos);
      var profile = residents.profile();
      return new CommandRunner(new CommandSupervisor(machine, profile, threads,
          new ShellPool(machine, profile, threads), residents));
    } catch (IOException e) {
      throw new HostFailure.ConnectionLost(machine.name(),
          "The connection to `" + machine.name() + "` was lost while detecting its shell", e);
    }
  }

  public ShellProfile profile() {
    return supervisor.profile();
  }

  /** As {@link dev.upg.transport.host.Host#execute}. */
  public CommandResult execute(Command command, OutputListener listener) throws HostFailure, InterruptedException {
    if (command.user().isPresent()) {
      Launch.refuse(supervisor.machine().name(), command, profile());
      SudoTrial.prepare(supervisor, command.user().get(), command.sudo());
    }
    try {
      return uploadAndExecute(command, listener);
    } catch (HostFailure.BadSudoPassword changed) {
      command.user().ifPresent(command.sudo()::reject);
      throw changed;
    }
  }

  private CommandResult uploadAndExecute(Command command, OutputListener listener)
      throws HostFailure, InterruptedException {
    if (command.upload().isEmpty()) {
      return execute(command, command.timeout(), listener);
    }
    long start = Awake.nanoTime();
    var upload = command.upload().get();
    try {
      var failed = FileTransfer.send(supervisor, command, upload, listener);
      return failed.isPresent()
          ? failed.get()
          : execute(command, command.timeout().minusNanos(Awake.nanoTime() - start), listener);
    } finally {
      if (LOGIN_FILE.matcher(upload.to()).find()) {
        supervisor.residents().expire();
      }
    }
  }

  private CommandResult execute(Command command, Duration left, OutputListener listener)
      throws HostFailure, InterruptedException {
    if (command.job().isPresent()) {
      listener.connected(profile().bootId());
      return new Jobs(supervisor, command.sudo()).execute(command, JobPath.of(command.job().get(), profile()), left,
          listener);
    }
    if (command.repl().isEmpty()) {
      return supervisor.run(command.withTimeout(left), Optional.empty(), listener);
    }
    long start = Awake.nanoTime();
    var result = repls.execute(command, listener);
    var rest = command.timeout().minusNanos(Awake.nanoTime() - start);
    return result.isPresent() ? result.get() : supervisor.run(command.withTimeout(rest), Optional.empty(), listener);
  }

  /** As {@link dev.upg.transport.host.Host#attach}. */
  public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener listener)
      throws HostFailure, InterruptedException {
    listener.connected(profile().bootId());
    return new Jobs(supervisor, sudo).attach(JobPath.of(job, profile()), timeout, listener);
  }

  /** As {@link dev.upg.transport.host.Host#forget}. */
  public boolean forget(List<String> over) throws HostFailure, InterruptedException {
    return new Jobs(supervisor, SudoLogin.NONE).forget(over);
  }
}

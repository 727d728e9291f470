package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.NodeScript;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Keeps a {@link ResidentShell} for each concurrent job on a machine. That only saves work: a request that none can take uses a channel of its own. Thread-safe. */
final class ResidentShells {
  private static final Duration POLL = Duration.ofMillis(5);

  private final Machine machine;
  private final ShellProfile profile;
  private final Executor threads;
  private final LongSupplier nanos;
  /** Fair, so that jobs get their shells in order. */
  private final ReentrantLock reserving = new ReentrantLock(true);
  private final List<ResidentShell> shells = new CopyOnWriteArrayList<>();

  private ResidentShells(Machine machine, ShellProfile profile, Executor threads, LongSupplier nanos) {
    this.machine = machine;
    this.profile = profile;
    this.threads = threads;
    this.nanos = nanos;
  }

  /**
   * Detects the machine's shell. On a remote machine, the channel that does so becomes the first resident shell.
   *
   * @param nanos a monotonic clock
   */
  static ResidentShells connect(Machine machine, Executor threads, LongSupplier nanos)
      throws HostFailure, IOException, InterruptedException {
    if (!machine.isFar()) {
      return new ResidentShells(machine, profile(machine, CommandEnding.answer(machine, ShellProfile.PLAIN,
          Launch.line(NodeScript.DETECT.text()), threads, Machine.Purpose.WORK)), threads, nanos);
    }
    // Because of the braces, a line that was cut off doesn't run.
    var script = "{ " + NodeScript.CONNECT.with(List.of(NodeScript.RESIDENT.text(), NodeScript.KEEPER.text())) + "}";
    var shell = start(machine, "exec sh -s", Launch.line(script), true, threads, nanos);
    try {
      var residents = new ResidentShells(machine, profile(machine, shell.awaitDetection(threads)), threads, nanos);
      residents.shells.add(shell);
      if (!residents.isPossible()) {
        shell.expire();
      }
      return residents;
    } catch (HostFailure | IOException | InterruptedException e) {
      shell.abandon();
      throw e;
    }
  }

  private static ShellProfile profile(Machine machine, String answer) throws HostFailure {
    return ShellProfile.of(answer).orElseThrow(() -> FinishedCommand.noShell(machine.name(), answer));
  }

  /** @param isKept whether it stays for the whole connection. Any other shell exits when it is due for a check */
  private static ResidentShell start(Machine machine, String commandLine, byte[] input, boolean isKept,
      Executor threads,
      LongSupplier nanos) throws HostFailure, InterruptedException {
    var channel = machine.start(commandLine, Machine.Purpose.WORK);
    return new ResidentShell(channel, input, nanos,
        shell -> !machine.isShortOfSessions() && machine.freeSessions() >= 0 && (isKept || shell.isCurrent()),
        threads);
  }

  ShellProfile profile() {
    return profile;
  }

  /** The next request gets a new shell. */
  void expire() {
    shells.forEach(ResidentShell::expire);
  }

  /** Closes an idle shell if another command would have to wait for its session. */
  void freeSession() {
    if (machine.freeSessions() <= 0) {
      reserveIdle(any -> true).ifPresent(ResidentShell::retire);
    }
  }

  /** If the only idle shell is due for a check, compares it with a new login shell. That is cheaper than replacing it. */
  void recheckFor(String job) throws HostFailure, InterruptedException {
    var idle = shells.stream().filter(ResidentShell::isIdle).toList();
    if (idle.isEmpty() || idle.stream().anyMatch(ResidentShell::isCurrent)) {
      return;
    }
    long now = nanos.getAsLong();
    // The shell isn't reserved yet, so that it can still give up its session to this login.
    var current = machine.freeSessions() > 0 ? newLogin(job) : Optional.<LoginEnvironment>empty();
    if (current.isEmpty()) {
      idle.forEach(ResidentShell::expire);
    } else if (idle.getFirst().reserve()) {
      idle.getFirst().check(current.get(), now, threads);
    }
  }

  private Optional<LoginEnvironment> newLogin(String job) throws HostFailure, InterruptedException {
    try {
      return LoginEnvironment.of(CommandEnding.answer(machine, ShellProfile.PLAIN,
          JobLaunch.asking(NodeScript.RECHECK, job), threads, Machine.Purpose.WORK));
    } catch (IOException e) {
      // Starting a new resident shell reports what is wrong with the connection.
      return Optional.empty();
    }
  }

  /** @return empty, with nothing sent, unless a shell is running and idle */
  Optional<StartedCommand> requestIfRunning(String words) {
    return reserveIdle(ResidentShell::isResponsive).map(shell -> shell.request(words, this::expire));
  }

  /** The same, but starts a shell if there is none. A job also gets one if all are busy; a lock request must not wait behind jobs. */
  Optional<StartedCommand> request(String words, boolean isJob) throws HostFailure, InterruptedException {
    if (!isJob) {
      var response = requestIfRunning(words);
      if (response.isPresent() || !shells.isEmpty() || reserving.isLocked()) {
        return response;
      }
    }
    var shell = awaitTurn();
    if (shell.isEmpty() && isPossible()) {
      var launch = JobLaunch.resident(profile);
      shell = Optional.of(
          start(machine, launch.commandLine(), launch.stdin(), machine.isFar() && shells.isEmpty(), threads, nanos));
      shells.add(shell.get());
    }
    return shell.map(reserved -> reserved.request(words, this::expire));
  }

  /** Waits for an idle shell, or for room to start one. */
  private Optional<ResidentShell> awaitTurn() throws InterruptedException {
    reserving.lockInterruptibly();
    try {
      while (true) {
        var shell = reserveIdle(ResidentShell::isCurrent);
        if (shell.isPresent() || shells.isEmpty() || machine.freeSessions() > 0) {
          return shell;
        }
        reserveIdle(idle -> !idle.isCurrent()).ifPresent(ResidentShell::retire);
        Thread.sleep(POLL);
      }
    } finally {
      reserving.unlock();
    }
  }

  private Optional<ResidentShell> reserveIdle(Predicate<ResidentShell> isWanted) {
    shells.removeIf(ResidentShell::isRetired);
    return shells.stream().filter(isWanted).filter(ResidentShell::reserve).findFirst();
  }

  private boolean isPossible() {
    return profile.hasBuiltinPrintf() && !machine.isShortOfSessions();
  }
}

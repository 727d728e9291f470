package dev.upg.machines.shell;

import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.NodeScript;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;

/** Keeps a {@link ResidentShell} for each concurrent job on a machine. That only saves work: a request that none can take uses a channel of its own. Thread-safe. */
final class ResidentShells {
  private static final Duration POLL = Duration.ofMillis(5);

  private final Machine machine;
  private final ShellProfile profile;
  private final Executor threads;
  private final Duration maxAge;
  /** Fair, so that jobs get their shells in order. */
  private final ReentrantLock reserving = new ReentrantLock(true);
  private final List<ResidentShell> shells = new CopyOnWriteArrayList<>();

  private ResidentShells(Machine machine, ShellProfile profile, Executor threads, Duration maxAge) {
    this.machine = machine;
    this.profile = profile;
    this.threads = threads;
    this.maxAge = maxAge;
  }

  /**
   * Detects the machine's shell. On a remote machine, the channel that does so becomes the first resident shell.
   *
   * @param maxAge how long after its start a shell accepts requests
   */
  static ResidentShells connect(Machine machine, Executor threads, Duration maxAge)
      throws HostFailure, IOException, InterruptedException {
    if (!machine.isFar()) {
      return new ResidentShells(machine, profile(machine, CommandEnding.answer(machine, ShellProfile.PLAIN,
          Launch.line(NodeScript.DETECT.text()), threads, Machine.Purpose.WORK)), threads, maxAge);
    }
    // Because of the braces, a line that was cut off doesn't run.
    var script = "{ " + NodeScript.CONNECT.with(List.of(NodeScript.RESIDENT.text(), NodeScript.KEEPER.text())) + "}";
    var shell = start(machine, "exec sh -s", Launch.line(script), threads, maxAge);
    try {
      var residents = new ResidentShells(machine, profile(machine, shell.awaitDetection(threads)), threads, maxAge);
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

  private static ResidentShell start(Machine machine, String commandLine, byte[] input, Executor threads,
      Duration maxAge) throws HostFailure, InterruptedException {
    var channel = machine.start(commandLine, Machine.Purpose.WORK);
    long start = System.nanoTime();
    return new ResidentShell(channel, input,
        () -> !machine.isShortOfSessions() && machine.freeSessions() >= 0
            && System.nanoTime() - start < maxAge.toNanos(),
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
      reserveIdle().ifPresent(ResidentShell::retire);
    }
  }

  /** @return empty, with nothing sent, unless a shell is running and idle */
  Optional<StartedCommand> requestIfRunning(String words) {
    return reserveIdle().map(shell -> shell.request(words, this::expire));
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
      shell = Optional.of(start(machine, launch.commandLine(), launch.stdin(), threads, maxAge));
      shells.add(shell.get());
    }
    return shell.map(reserved -> reserved.request(words, this::expire));
  }

  /** Waits for an idle shell, or for room to start one. */
  private Optional<ResidentShell> awaitTurn() throws InterruptedException {
    reserving.lockInterruptibly();
    try {
      while (true) {
        var shell = reserveIdle();
        if (shell.isPresent() || shells.isEmpty() || machine.freeSessions() > 0) {
          return shell;
        }
        Thread.sleep(POLL);
      }
    } finally {
      reserving.unlock();
    }
  }

  private Optional<ResidentShell> reserveIdle() {
    shells.removeIf(ResidentShell::isRetired);
    return shells.stream().filter(ResidentShell::reserve).findFirst();
  }

  private boolean isPossible() {
    return profile.hasBuiltinPrintf() && !machine.isShortOfSessions();
  }
}

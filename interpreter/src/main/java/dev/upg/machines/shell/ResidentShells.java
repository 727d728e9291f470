package dev.upg.machines.shell;

import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.NodeScript;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;

/** Keeps at most one {@link ResidentShell} on a remote machine. It only saves work: a request that it can't take uses a channel of its own. Thread-safe. */
final class ResidentShells {
  private final Machine machine;
  private final ShellProfile profile;
  private final Executor threads;
  private final Duration maxAge;
  private final ReentrantLock starting = new ReentrantLock();
  private volatile Optional<ResidentShell> current = Optional.empty();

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
      var shells = new ResidentShells(machine, profile(machine, shell.awaitDetection(threads)), threads, maxAge);
      shells.current = Optional.of(shell);
      if (!shells.isPossible()) {
        shell.expire();
      }
      return shells;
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
        () -> !machine.isShortOfSessions() && System.nanoTime() - start < maxAge.toNanos(), threads);
  }

  ShellProfile profile() {
    return profile;
  }

  /** The next request gets a new shell. */
  void expire() {
    current.ifPresent(ResidentShell::expire);
  }

  /** @return empty, with nothing sent, unless a shell is running and idle */
  Optional<StartedCommand> requestIfRunning(String words) {
    return current.filter(ResidentShell::reserve).map(shell -> shell.request(words));
  }

  /** The same, but starts a shell if there is none. */
  Optional<StartedCommand> request(String words) throws HostFailure, InterruptedException {
    var response = requestIfRunning(words);
    if (response.isPresent() || !isPossible() || !starting.tryLock()) {
      return response;
    }
    try {
      if (current.isPresent() && !current.get().isRetired()) {
        return Optional.empty();
      }
      var launch = JobLaunch.resident(profile);
      current = Optional.of(start(machine, launch.commandLine(), launch.stdin(), threads, maxAge));
      return current.map(shell -> shell.request(words));
    } finally {
      starting.unlock();
    }
  }

  private boolean isPossible() {
    return machine.isFar() && profile.hasBuiltinPrintf() && !machine.isShortOfSessions();
  }
}

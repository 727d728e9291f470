package dev.upg.machines.shell;

import dev.upg.machines.host.HostFailure;

import java.time.Duration;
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

  /** @param maxAge how long after its start a shell accepts requests */
  ResidentShells(Machine machine, ShellProfile profile, Executor threads, Duration maxAge) {
    this.machine = machine;
    this.profile = profile;
    this.threads = threads;
    this.maxAge = maxAge;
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
      var channel = machine.start(launch.commandLine(), Machine.Purpose.WORK);
      long start = System.nanoTime();
      current = Optional.of(new ResidentShell(channel, launch.stdin(),
          () -> isPossible() && System.nanoTime() - start < maxAge.toNanos(), threads));
      return current.map(shell -> shell.request(words));
    } finally {
      starting.unlock();
    }
  }

  private boolean isPossible() {
    return machine.isFar() && profile.hasBuiltinPrintf() && !machine.isShortOfSessions();
  }
}

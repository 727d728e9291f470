package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Shells of one far machine that are started before there is a command for them, so that a command costs one round trip, and none of
 * the time that a login takes to start its shell. Each runs one command: one shell for all of them would save a process each, but what a command leaves in
 * the background with its output open would write into the output of the next ones. Thread-safe.
 */
final class ShellPool {
  /** With less, commands that follow each other closely would wait for them where round trips are long. */
  private static final int WAITING = 2;
  /**
   * Commands with shorter pauses between them form a burst. Only a burst gets spare shells: a poll gains nothing from them, and those that
   * expire unused are wasted work for the host.
   */
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Machine machine;
  private final ShellProfile profile;
  private final Executor threads;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private int starting;
  private long burst;
  private long lastActive = System.nanoTime();

  private record Waiting(StartedCommand shell, long since) {
    boolean isUsable() {
      return System.nanoTime() - since < ResidentShell.MAX_AGE.toNanos() && shell.ending().isEmpty()
          && !shell.ended().isDone();
    }
  }

  ShellPool(Machine machine, ShellProfile profile, Executor threads) {
    this.machine = machine;
    this.profile = profile;
    this.threads = threads;
  }

  /** Only where the login shell leaves the words as they are. */
  private boolean pay() {
    return machine.isFar() && profile.loginShellQuotes() && burst > WAITING;
  }

  /** Starts those that are missing, in the background. */
  synchronized void fill() {
    lastActive = System.nanoTime();
    while (pay() && waiting.size() + starting < WAITING) {
      starting++;
      threads.execute(this::start);
    }
  }

  private void start() {
    try {
      var shell = machine.start(profile.aheadCommandLine(), Machine.Purpose.AHEAD);
      synchronized (this) {
        waiting.add(new Waiting(shell, System.nanoTime()));
      }
    } catch (HostFailure e) {
      // The next command starts its own, and finds out why.
      return;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      synchronized (this) {
        starting--;
      }
    }
  }

  /** The same where the next command would find none. Otherwise the server starts the next one when it has nothing else to do. */
  synchronized void fillIfNone() {
    if (waiting.size() + starting == 0) {
      fill();
    }
  }

  /** One that waits, for one command; empty when none is ready. Its place is to be filled when the command is on its way. */
  synchronized Optional<StartedCommand> take() {
    burst = System.nanoTime() - lastActive < PAUSE.toNanos() ? burst + 1 : 1;
    for (var next = waiting.poll(); next != null; next = waiting.poll()) {
      if (next.isUsable()) {
        return Optional.of(next.shell);
      }
      next.shell.close();
    }
    return Optional.empty();
  }
}

package dev.upg.transport.shell;

import dev.upg.transport.host.Awake;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.Repl;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps programs that are slow to start open between read-only commands; see {@link Repl}. This only saves time: when the open program is busy, has
 * exited, or doesn't respond line by line, the command gets a process of its own. Thread-safe.
 */
final class Repls {
  /** A program that hasn't responded to the first marker by then, or within half of the timeout, probably waits for the end of its input. */
  private static final Duration STARTUP = Duration.ofSeconds(10);
  /** An open program exits when it is idle, so this only bounds one that is in constant use. */
  private static final Duration LIFETIME = Duration.ofDays(1);

  private final CommandSupervisor supervisor;
  private final ReentrantLock inUse = new ReentrantLock();
  private final Map<Command, ReplProcess> open = new HashMap<>();
  private final Set<Command> unsuitable = new HashSet<>();

  Repls(CommandSupervisor supervisor) {
    this.supervisor = supervisor;
  }

  /** @return empty when the command needs a process of its own; the listener has heard nothing then */
  Optional<CommandResult> execute(Command command, OutputListener listener) throws HostFailure, InterruptedException {
    var program = new Command(command.text(), command.user(), command.directory(), command.environment(),
        Optional.empty(), Optional.empty(), LIFETIME, Optional.empty(), command.repl(), false, command.sudo());
    if (!inUse.tryLock()) {
      return Optional.empty();
    }
    try {
      var result = unsuitable.contains(program) ? Optional.<CommandResult>empty() : exchange(program, command);
      result.ifPresent(output -> {
        listener.begun();
        output.stdout().lines().forEach(line -> listener.line(OutputListener.Stream.STDOUT, line));
        output.stderr().lines().forEach(line -> listener.line(OutputListener.Stream.STDERR, line));
      });
      return result;
    } finally {
      inUse.unlock();
    }
  }

  private Optional<CommandResult> exchange(Command program, Command command) throws HostFailure, InterruptedException {
    long start = Awake.nanoTime();
    var kept = Optional.ofNullable(open.remove(program)).filter(ReplProcess::isOpen);
    var process = kept.orElseGet(() -> new ReplProcess(program, supervisor));
    try {
      if (kept.isEmpty() && !process.awaitBanner(Collections.min(List.of(STARTUP, command.timeout().dividedBy(2))))) {
        // A timeout that a wait has cut short says nothing about the program.
        if (!process.isOpen() || Awake.nanoTime() - start >= STARTUP.toNanos()) {
          unsuitable.add(program);
        }
        return Optional.empty();
      }
      var result = process.request(command.stdin().orElse(""), start, command.timeout());
      if (result.isPresent()) {
        open.put(program, process);
      }
      return result;
    } catch (TimeoutException e) {
      throw new HostFailure.TimedOut(supervisor.machine().name(), command.timeout(), true);
    } finally {
      // Its late response must never be taken for that of the next command.
      if (!open.containsKey(program)) {
        process.kill();
      }
    }
  }
}

package dev.upg.transport.shell;

import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A command line that has ended by itself, with all that it printed. */
record FinishedCommand(Ending ending, CommandOutput output, Duration took) {
  static final int SHELL_SIGNAL_BASE = 128;

  /** The signals by which a program crashes or is killed, by their numbers on Linux; see the package's rules. */
  private static final Map<Integer, String> FATAL_SIGNALS = Map.of(4, "ILL", 5, "TRAP", 6, "ABRT", 7, "BUS", 8, "FPE",
      9, "KILL", 11, "SEGV");
  private static final Map<String, Integer> OTHER_SIGNALS = Map.of("HUP", 1, "INT", 2, "QUIT", 3, "USR1", 10, "USR2",
      12, "PIPE", 13, "ALRM", 14, "TERM", 15);

  /**
   * @param user who was to run it
   * @throws HostFailure when a signal ended it, or it has never begun
   */
  CommandResult result(String machine, Optional<Sudo> user) throws HostFailure {
    int code = switch (ending) {
      case Ending.Signalled signalled -> throw new HostFailure.KilledBySignal(machine, signalled.signal());
      case Ending.Exited exited -> exited.code();
    };
    if (!output.preamble().isOver()) {
      throw notBegun(machine, user);
    }
    var signal = FATAL_SIGNALS.get(code - SHELL_SIGNAL_BASE);
    if (signal != null) {
      throw new HostFailure.KilledBySignal(machine, signal);
    }
    return output.result(code, took);
  }

  /** The same with the exit status of the command itself, and output of which some may be missing. */
  FinishedCommand cut(int code) {
    output.cut(true);
    return new FinishedCommand(new Ending.Exited(code), output, took);
  }

  /** For a program that may have run without a shell, which would have turned signal n into exit status 128+n. */
  FinishedCommand asShellReports() {
    return ending instanceof Ending.Signalled(var signal) && OTHER_SIGNALS.containsKey(signal)
        ? new FinishedCommand(new Ending.Exited(SHELL_SIGNAL_BASE + OTHER_SIGNALS.get(signal)), output, took)
        : this;
  }

  private HostFailure notBegun(String machine, Optional<Sudo> user) {
    var preamble = output.preamble();
    if (user.isPresent() && !preamble.processes().isEmpty()) {
      return SudoRefusal.failure(machine, user.get(), preamble.text());
    }
    return noShell(machine, preamble.text());
  }

  static HostFailure noShell(String machine, String said) {
    return new HostFailure.CannotRun(machine,
        "The login shell on `" + machine + "` didn't start `sh`" + (said.isBlank() ? "" : ": " + said.strip()),
        "Try `ssh " + machine + " sh -c true`, and give the user a login shell that runs commands.");
  }
}

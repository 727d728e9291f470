package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.command.ShellWord;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.lint.Place;
import dev.upg.lint.Rule;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** How a command ends a process, or leaves one running. */
final class Processes {
  private static final Set<String> SIGNALS = Set.of("-9", "-KILL", "-SIGKILL", "--signal=KILL", "--signal=9",
      "-s9", "-sKILL");
  private static final Set<String> KILLERS = Set.of("kill", "pkill", "killall");

  static final List<Rule> RULES = List.of(
      Rule.of(Code.KILL_9, on -> on.command(Processes::killNine)),
      Rule.of(Code.BROAD_KILL, on -> on.command(Processes::broadKill)),
      Rule.of(Code.BACKGROUND_OUTPUT, on -> on.command(Processes::backgroundOutput)));

  private Processes() {}

  /** SIGKILL: caches and logs aren't written, and the next start recovers, or doesn't. */
  private static void killNine(CommandText text, Place at) {
    for (var one : Stream.concat(text.commands().stream(), text.unwrapped().stream()).toList()) {
      if (KILLERS.contains(one.program()) || one.program().equals("timeout")
          || one.hasArgument("kill")) {
        one.arguments().stream().filter(word -> SIGNALS.contains(word.text()) || afterSignal(one, word)).findFirst()
            .ifPresent(word -> at.report(Diagnostic
                .warning(Code.KILL_9, "This gives the process no chance to flush its data", text.span(word),
                    "SIGKILL can't be caught")
                .help("Send SIGTERM and `wait until` it exits. Use `confirm` before falling back to SIGKILL.")));
      }
    }
  }

  private static boolean afterSignal(ShellCommand one, ShellWord word) {
    int index = one.words().indexOf(word);
    return Set.of("9", "KILL", "SIGKILL").contains(word.text())
        && Set.of("-s", "-n", "--signal").contains(one.words().get(index - 1).text());
  }

  /** Processes ended by a name: those of the other nodes of the host, and of other people, have it too. */
  private static void broadKill(CommandText text, Place at) {
    for (var one : text.unwrapped()) {
      if ((one.program().equals("pkill") || one.program().equals("killall")) && !one.hasArgument("-F", "--pidfile")
          && !one.hasArgument("-0", "-HUP", "-USR1", "-USR2")) {
        at.report(Diagnostic.warning(Code.BROAD_KILL, "This kills every matching process on the host", text.span(one),
            "may match other servers too")
            .help("Kill by PID: read the PID file, or find the process by its directory."));
      }
    }
  }

  /** A process sent to the background with its output still open: the command isn't over before it is. */
  private static void backgroundOutput(CommandText text, Place at) {
    boolean waitedFor = text.commands().stream().anyMatch(one -> one.program().equals("wait"));
    for (var one : text.commands()) {
      if (one.after() == ShellCommand.Joint.BACKGROUND && !waitedFor && !one.substituted() && !isRedirected(one)) {
        at.report(Diagnostic
            .warning(Code.BACKGROUND_OUTPUT, "A background process keeps this command from finishing", text.span(one),
                "holds the command's stdout open")
            .help("Redirect its output: `nohup … >> server.log 2>&1 < /dev/null &`."));
      }
    }
  }

  private static boolean isRedirected(ShellCommand one) {
    return one.redirects().stream().anyMatch(redirect -> redirect.operator().matches("1?>>?|&>>?"));
  }
}

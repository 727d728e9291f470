package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.command.ShellWord;
import dev.upg.language.source.Span;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a command ends a process, leaves one running, or logs in by itself. */
final class Processes {
  private static final Set<String> SIGNALS = Set.of("-9", "-KILL", "-SIGKILL", "--signal=KILL", "--signal=9",
      "-s9", "-sKILL");

  /** From the help of docker and kubectl, pg_ctl(1) and reboot(8). */
  private static final Pattern ABRUPT = Pattern
      .compile("(docker|podman) (kill [^-]\\S*|(stop|restart) .*(-t|--time(out)?)[ =]0( .*)?)"
          + "|kubectl .*delete .*--grace-period[ =]0.*|pg_ctl.* (-m ?|--mode[ =])i(mmediate)?( .*)?|reboot (-f|--force)");

  private Processes() {}

  /** SIGKILL: caches and logs aren't written, and the next start recovers, or doesn't. */
  static void killNine(CommandText text, Place at) {
    if (at.commands().of(at.term(text.command())).stream().anyMatch(one -> ABRUPT.matcher(one.text()).matches())) {
      at.report("This gives the process no chance to flush its data", text.command().command().span(),
          "doesn't wait for a clean shutdown", "Stop the server in the usual way, and give it time.");
      return;
    }
    for (var one : Stream.concat(text.commands().stream(), text.unwrapped().stream()).toList()) {
      if (one.runs("kill", "pkill", "killall", "timeout") || one.hasArgument("kill")) {
        one.arguments().stream().filter(word -> SIGNALS.contains(word.text()) || afterSignal(one, word)).findFirst()
            .ifPresent(word -> at.report("This gives the process no chance to flush its data", text.span(word),
                "SIGKILL can't be caught",
                "Send SIGTERM and `wait until` it exits. Use `confirm` before falling back to SIGKILL."));
      }
    }
  }

  private static boolean afterSignal(ShellCommand one, ShellWord word) {
    int index = one.words().indexOf(word);
    return Set.of("9", "KILL", "SIGKILL").contains(word.text())
        && Set.of("-s", "-n", "--signal").contains(one.words().get(index - 1).text());
  }

  /** Processes ended by a name: those of the other nodes of the host, and of other people, have it too. */
  static void broadKill(CommandText text, Place at) {
    for (var one : text.unwrapped()) {
      if (one.runs("pkill", "killall") && !one.hasArgument("-F", "--pidfile", "-0", "-HUP", "-USR1", "-USR2")) {
        at.report("This kills every matching process on the host", text.span(one), "may match other servers too",
            "Kill by PID: read the PID file, or find the process by its directory.");
      }
    }
  }

  /** A process sent to the background with its output still open: the command isn't over before it is. */
  static void backgroundOutput(CommandText text, Place at) {
    boolean waitedFor = text.commands().stream().anyMatch(one -> one.program().equals("wait"));
    for (var one : text.commands()) {
      if (one.after() == ShellCommand.Joint.BACKGROUND && !waitedFor && !one.substituted()
          && !one.hasRedirect("1?>>?|&>>?")) {
        at.report("A background process keeps this command from finishing", text.span(one),
            "holds the command's stdout open", "Redirect its output: `nohup … >> server.log 2>&1 < /dev/null &`.");
      }
    }
  }

  /** {@code sudo} in the text: upg can't tell its failure from the command's, and it may ask for a password. */
  static void sudo(CommandText text, Place at) {
    for (var one : text.commands()) {
      if (one.runs("sudo", "su", "doas")) {
        at.report("This command switches users itself", text.span(one.words().getFirst()),
            "a denied switch looks like a failed command")
            .help("Let upg switch users: `" + word(text)
                + " NODE as \"root\" …`. That needs the right to run a shell with sudo.")
            .fix(fix(one, text), false);
      }
    }
  }

  private static String word(CommandText text) {
    return text.command().changes() ? "remote" : "probe";
  }

  /** Where all of the command is run by {@code sudo} without more ado. */
  private static List<Edit> fix(ShellCommand one, CommandText text) {
    boolean plain = text.commands().size() == 1 && one.program().equals("sudo") && one.start() == 0
        && one.arguments().size() > 0 && !one.arguments().getFirst().text().startsWith("-")
        && !one.arguments().getFirst().text().contains("=") && text.command().user().isEmpty()
        && !text.command().command().span().text().startsWith("\"\"\"");
    if (!plain) {
      return List.of();
    }
    var behindNode = text.command().node().span();
    var first = text.span(one.words().getFirst());
    var next = text.span(one.arguments().getFirst());
    return List.of(new Edit(new Span(behindNode.file(), behindNode.end(), behindNode.end()), " as \"root\""),
        new Edit(new Span(first.file(), first.start(), next.start()), ""));
  }

  /** A login from the node to another host: with keys, host keys and limits that upg knows nothing of. */
  static void ssh(CommandText text, Place at) {
    for (var one : text.commands()) {
      if (one.program().equals("ssh") && !one.hasArgument("-V", "-Q")) {
        at.report("This command runs `ssh` from the node", text.span(one.words().getFirst()),
            "its failures, keys and timeouts are invisible to upg",
            "Add the other host to the inventory and use `" + word(text)
                + "` on it. If it needs a jump host, set `ProxyJump` in ~/.ssh/config.");
      }
    }
  }
}

package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.lint.Place;
import java.util.Set;

/** Commands that may take until their timeout. */
final class SlowCommands {
  private static final Set<String> LONG = Set.of("rsync", "scp", "dd", "wget", "unzip", "gzip", "gunzip", "zip", "apt",
      "apt-get", "yum", "dnf", "zypper", "pip", "pip3", "make", "pg_dump", "pg_upgrade", "pg_basebackup", "mysqldump",
      "mongodump", "mongorestore", "xtrabackup", "fsck", "mkfs");
  private static final Set<String> NEEDS_TERMINAL = Set.of("vi", "vim", "nano", "emacs", "less", "more", "htop",
      "watch",
      "passwd", "visudo", "fdisk", "screen", "tmux");

  private SlowCommands() {}

  /** A pause on the node, in the hope that something is ready behind it. */
  static void sleeps(CommandText text, Place at) {
    for (var one : text.commands()) {
      // A second between two looks of a script is its own business.
      if (one.program().equals("sleep") && !one.operands().isEmpty()
          && !one.operands().getFirst().text().matches("[01](\\.\\d+)?s?|0?\\.\\d+s?")) {
        at.report("This sleeps instead of waiting for a condition", text.span(one),
            "too long on a good day, too short on a bad one",
            "Use `wait until … every 1s timeout 5m`, or `pause` if you really need a fixed delay.");
      }
    }
  }

  /** A command that takes minutes or hours, under the limit that short ones have. */
  static void noTimeout(CommandText text, Place at) {
    if (text.command().timeout().isPresent()) {
      return;
    }
    text.commands().stream().filter(SlowCommands::isLong).findFirst()
        .ifPresent(one -> at.report("This may exceed the default timeout of 10m", text.span(one),
            "would be killed partway through", "Set an explicit timeout, such as `timeout 1h`."));
  }

  private static boolean isLong(ShellCommand one) {
    if (one.hasArgument("--version", "-V", "--help")) {
      return false;
    }
    return switch (one.program()) {
      case "docker", "podman" -> one.hasArgument("pull", "build", "load", "save");
      case "git" -> one.hasArgument("clone", "fetch", "pull");
      case "curl" -> one.hasArgument("-O", "-o", "--output", "--remote-name") && !one.hasArgument("-m", "--max-time");
      case "tar" -> !one.arguments().isEmpty() && !one.arguments().getFirst().text().matches("-{0,2}(t.*|list)");
      case "cp", "chown", "chmod" -> one.hasFlag('r') || one.hasFlag('R') || one.hasFlag('a');
      default -> LONG.contains(one.program());
    };
  }

  /** A program that waits for a person, who isn't there: until the command's time is over. */
  static void interactive(CommandText text, Place at) {
    boolean limited = text.commands().stream().anyMatch(one -> one.program().equals("timeout"));
    for (var one : limited ? text.commands() : text.unwrapped()) {
      boolean fed = text.command().stdin().isPresent() || one.before() == ShellCommand.Joint.PIPE
          || one.hasRedirect("<.*");
      var why = why(one);
      if (!fed && !why.isEmpty()) {
        at.report("This interactive command may hang", text.span(one), why,
            "Use a non-interactive option, or supply the input with `stdin`.");
      }
    }
  }

  private static String why(ShellCommand one) {
    return switch (one.program()) {
      case "top" -> one.hasFlag('b') ? "" : "needs a terminal without `-b`";
      case "tail", "journalctl" ->
        one.hasFlag('f') || one.hasArgument("--follow", "-F") ? "follows the log and never exits" : "";
      case "apt", "apt-get", "yum", "dnf", "zypper" -> asksFirst(one) ? "asks for confirmation without `-y`" : "";
      case "read" -> one.hasArgument("-p") ? "prompts for input" : "";
      case "rm", "cp", "mv" -> one.hasFlag('i') ? "prompts for each file" : "";
      case "ssh-keygen" -> one.hasArgument("-t") && !one.hasArgument("-N") ? "asks for a passphrase" : "";
      default -> NEEDS_TERMINAL.contains(one.program()) ? "needs a terminal" : "";
    };
  }

  private static boolean asksFirst(ShellCommand packages) {
    return packages.hasArgument("install", "remove", "upgrade", "dist-upgrade", "purge", "autoremove")
        && !packages.hasFlag('y')
        && !packages.hasArgument("update", "--yes", "--assume-yes", "--non-interactive", "-qq");
  }
}

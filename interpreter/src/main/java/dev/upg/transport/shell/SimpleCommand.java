package dev.upg.transport.shell;

import dev.upg.transport.host.Command;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes a program with literal arguments, such as {@code systemctl restart 'my db'}. Every shell reads that the same way, so one that is
 * already running can start the program, and the command needs no shell of its own.
 */
final class SimpleCommand {
  /** The text is sent twice, so a long one would cost more than it saves. */
  private static final int LONGEST = 1024;
  private static final Pattern WORDS = Pattern.compile("([\\w./][\\w./+-]*+)(?: (?:[\\w./:=,@%+ -]++|'[^']*+')*+)?");
  /** Keywords, and builtins that some systems also install as programs, which behave differently. */
  private static final Set<String> BUILTINS = Set.of("alias", "bg", "cd", "command", "echo", "enable", "false", "fc",
      "fg", "getopts", "hash", "help", "jobs", "kill", "print", "printf", "pwd", "read", "test", "time", "true", "type",
      "ulimit", "umask", "unalias", "wait", "case", "coproc", "do", "done", "elif", "else", "end", "esac", "fi", "for",
      "foreach", "function", "if", "in", "repeat", "select", "then", "until", "while");

  private SimpleCommand() {}

  static boolean is(Command command) {
    if (command.user().isPresent() || !command.environment().isEmpty() || command.text().length() > LONGEST) {
      return false;
    }
    var words = WORDS.matcher(command.text());
    return words.matches() && !BUILTINS.contains(words.group(1));
  }
}

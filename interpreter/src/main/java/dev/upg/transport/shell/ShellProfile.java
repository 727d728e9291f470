package dev.upg.transport.shell;

import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.ShellQuote;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a machine has to run commands with; found out once per connection.
 *
 * @param shell the words that start it
 * @param failsPipelines whether it knows {@code pipefail}
 * @param loginShellQuotes whether the login shell, which reads every command line first, reads quotes like sh
 * @param group how a command becomes the leader of a process group
 * @param hasBuiltinPrintf whether {@code sh} can print a secret without putting it on a command line
 * @param home of the login; empty if it has none
 * @param machineId the content of {@code /etc/machine-id}; may be empty
 * @param bootId changes with each boot; empty without Linux's {@code /proc}
 */
public record ShellProfile(String shell, boolean failsPipelines, boolean loginShellQuotes, Group group,
    boolean hasBuiltinPrintf, String home, String machineId, String bootId) {
  /** {@code GIVEN}: whoever starts the login shell does it (OpenSSH); {@code NONE}: only the process tree tells what belongs together. */
  public enum Group {
    GIVEN, BY_SETSID, NONE
  }

  private static final String ANSWER = "\u0001upg-shell ";

  private static final Pattern MACHINE = Pattern.compile("\u0001upg-machine (\\p{XDigit}{32})\n");
  private static final Pattern BOOT = Pattern.compile("\u0001upg-boot ([\\p{XDigit}-]{36})\n");
  static final ShellProfile PLAIN = new ShellProfile("sh", false, false, Group.NONE, false, "", "", "");

  /** The line that starts a shell which then waits for a first line on stdin. */
  String waitingCommandLine() {
    return starting() + waitingShell();
  }

  /** The same without becoming the leader of a process group. */
  String waitingShell() {
    return shell + " -c " + ShellQuote.word(NodeScript.PREFIX_READ.text());
  }

  /** The words that start a shell which runs the environment variable {@code upg_u}. */
  String evaluatingShell() {
    return shell + " -c 'eval \"$upg_u\"'";
  }

  /** The line that starts a shell ahead of its command. */
  String aheadCommandLine() {
    return waitingCommandLine() + " sh";
  }

  /** What a command line begins with, for its process to become the leader of a process group. */
  String starting() {
    return group == Group.BY_SETSID ? "exec setsid " : "exec ";
  }

  /** @return empty when this isn't what {@code detect.sh} prints, whatever the login shell printed before it */
  static Optional<ShellProfile> of(String answer) {
    int start = answer.lastIndexOf(ANSWER);
    int end = start < 0 ? -1 : answer.indexOf('\n', start);
    if (end < 0) {
      return Optional.empty();
    }
    var parts = answer.substring(start + ANSWER.length(), end).split("/", 5);
    if (parts.length != 5) {
      return Optional.empty();
    }
    var group = switch (parts[2]) {
      case "given" -> Group.GIVEN;
      case "setsid" -> Group.BY_SETSID;
      default -> Group.NONE;
    };
    boolean failsPipelines = !parts[0].isEmpty();
    return Optional.of(
        new ShellProfile(failsPipelines ? parts[0] : "sh", failsPipelines, parts[1].equals("yes"), group,
            parts[3].equals("builtin"), parts[4], id(MACHINE, answer), id(BOOT, answer)));
  }

  private static String id(Pattern line, String answer) {
    return line.matcher(answer).results().map(id -> id.group(1)).findFirst().orElse("");
  }
}

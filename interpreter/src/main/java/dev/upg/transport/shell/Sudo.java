package dev.upg.transport.shell;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.ShellQuote;
import java.util.Optional;

/**
 * How a shell of another user is started. That shell reads its script as a line of stdin.
 *
 * <p>A password precedes that line, and the shell drops it if sudo hasn't read it. {@code -k} makes sudo neither use nor leave a timestamp.
 */
record Sudo(String user, Optional<String> password) {
  /** Shows that sudo has asked for the password. */
  static final String PROMPT = "upg-asks:";

  static Optional<Sudo> of(Command command) {
    return command.user().map(user -> new Sudo(user, command.sudo().password(user)));
  }

  /** What a waiting shell is sent, ahead of the script. */
  String lines(ShellProfile profile) {
    return password
        .map(secret -> assignment() + "set -- " + withPassword(profile) + ";" + NodeScript.PREFIX_PASSWORD.text()
            + "unset upg_p;exec \"$@\" " + reader() + "\n" + secret + "\n\n")
        .orElseGet(() -> "exec " + withoutPassword(profile) + "\n");
  }

  /** For {@code keeper.sh}. */
  String words(ShellProfile profile) {
    return password.isPresent() ? "password " + reader() + " " + withPassword(profile) : withoutPassword(profile);
  }

  /** Sets the shell variable for the password, if there is one. */
  String assignment() {
    return password.map(secret -> "upg_p=" + ShellQuote.word(secret) + ";").orElse("");
  }

  String withoutPassword(ShellProfile profile) {
    return "sudo -n" + target() + profile.waitingShell();
  }

  /** A command that does nothing as the user, with sudo's messages in English. It reads the password, if there is one. */
  String trial(ShellProfile profile) {
    return "LC_ALL=C "
        + (password.isPresent() ? withPassword(profile) : "sudo -n -k" + target() + profile.shell() + " -c")
        + " :";
  }

  private String withPassword(ShellProfile profile) {
    return "sudo -S -k -p " + PROMPT + target() + profile.shell() + " -c";
  }

  private String target() {
    return " -u " + ShellQuote.word(user) + " -- ";
  }

  private static String reader() {
    return ShellQuote.word(NodeScript.PREFIX_SKIP.text() + NodeScript.PREFIX_READ.text());
  }

  @Override
  public String toString() {
    return "sudo -u " + user;
  }
}

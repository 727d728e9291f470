package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;
import java.util.Map;
import java.util.regex.Pattern;

/** What to do where {@code sudo} doesn't let one user become another: it says why in one line. */
final class SudoRefusal {
  /** Of sudo and sudo-rs. */
  private static final Pattern ASKS = Pattern.compile("password is required|authentication is required");
  /** What sudo says to a user who has authenticated. Any other failure after a prompt may have counted against the account. */
  private static final Pattern NOT_ALLOWED = Pattern
      .compile("not allowed to|not in (the )?sudoers|may not run|can't do that");

  private SudoRefusal() {}

  static boolean asksForPassword(String said) {
    return ASKS.matcher(said).find();
  }

  static HostFailure.CannotRun failure(String host, Sudo sudo, String output) {
    int prompt = output.lastIndexOf(Sudo.PROMPT);
    // A lecture may precede the prompt. The missing password is that of the second attempt.
    var said = prompt < 0
        ? output
        : output.substring(prompt + Sudo.PROMPT.length()).replace("sudo: no password was provided\n", "");
    if (sudo.password().isPresent() && (prompt >= 0 || said.contains("incorrect password"))
        && !NOT_ALLOWED.matcher(said).find()) {
      return HostFailure.BadSudoPassword.rejected(host,
          "`" + sudo + "` on `" + host + "` didn't accept the password: " + said.strip());
    }
    return new HostFailure.CannotRun(host, "`sudo " + (sudo.password().isEmpty() ? "-n " : "") + "-u " + sudo.user()
        + "` was denied on `" + host + "`: " + said.strip(), help(said, sudo.user()));
  }

  /**
   * @param said in English, as sudo 1.9.13 has it in its program and in its plugin {@code sudoers}; other languages get the usual help
   * @param user who was to run the command
   */
  static String help(String said, String user) {
    var rule = "`NAME ALL=(" + user + ") NOPASSWD: ALL`";
    var helps = Map.of("must have a tty",
        "Add `Defaults:NAME !requiretty` to sudoers on the host, where NAME is the SSH user.",
        "not in the sudoers", "Add " + rule + " to sudoers on the host, where NAME is the SSH user.",
        "unknown user", "Fix the name after `as`, or create the user `" + user + "` on the host.",
        "not found", "Install sudo on the host, or connect as `" + user + "` and remove `as`.",
        "is not allowed to execute",
        "sudoers limits this user to specific commands, but upg runs `sh`. Add " + rule + " to sudoers.",
        "password is expired", "Renew the SSH user's password on the host, or disable its expiry.",
        "Password expired", "Renew the SSH user's password on the host, or disable its expiry.",
        "no new privileges", "The SSH server or its container blocks `sudo` (`NoNewPrivileges`): connect as `"
            + user + "` and remove `as`.");
    return helps.entrySet().stream().filter(help -> said.contains(help.getKey())).map(Map.Entry::getValue).findFirst()
        .orElse(
            "Set `ansible_become_password` in the inventory, or pass `--ask-become-pass` in a terminal. Or allow the SSH user to run commands as `"
                + user + "` without a password (in sudoers: " + rule + ").");
  }
}

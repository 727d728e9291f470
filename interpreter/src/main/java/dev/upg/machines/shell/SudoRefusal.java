package dev.upg.machines.shell;

import java.util.Map;

/** What to do where {@code sudo} doesn't let one user become another: it says why in one line. */
final class SudoRefusal {
  private SudoRefusal() {}

  /**
   * @param said in English, as sudo 1.9.13 has it in its program and in its plugin {@code sudoers}; other languages get the usual help
   * @param user who was to run the command
   */
  static String help(String said, String user) {
    var rule = "`NAME ALL=(" + user + ") NOPASSWD: ALL`";
    var helps = Map.of("must have a tty",
        "Add `Defaults:NAME !requiretty` to sudoers on the host, where NAME is the SSH user.",
        "unknown user", "Fix the name after `as`, or create the user `" + user + "` on the host.",
        "not found", "Install sudo on the host, or connect as `" + user + "` and remove `as`.",
        "is not allowed to execute",
        "sudoers limits this user to specific commands, but upg runs `sh`. Add " + rule + " to sudoers.",
        "password is expired", "Renew the SSH user's password on the host, or disable its expiry.",
        "Password expired", "Renew the SSH user's password on the host, or disable its expiry.",
        "no new privileges", "The SSH server or its container blocks `sudo` (`NoNewPrivileges`): connect as `"
            + user + "` and remove `as`.");
    return helps.entrySet().stream().filter(help -> said.contains(help.getKey())).map(Map.Entry::getValue).findFirst()
        .orElse("Allow the SSH user to run commands as `" + user + "` without a password (in sudoers: " + rule + ").");
  }
}

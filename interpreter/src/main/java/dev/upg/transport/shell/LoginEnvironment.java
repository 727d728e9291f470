package dev.upg.transport.shell;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a command inherits from the login shell, as {@code environment.sh} prints it. It may hold secrets, so it is only compared. */
record LoginEnvironment(List<String> lines) {
  private static final String MARK = "\u0001upg-environment\n";
  /** Shells set these themselves, so they depend on how many shells were started on the way. */
  private static final Pattern BOOKKEEPING = Pattern.compile("export (_|SHLVL|OLDPWD|A__z|_AST_FEATURES)(=.*)?");

  /** @return empty if the script didn't run. Whatever the login shell printed first is ignored */
  static Optional<LoginEnvironment> of(String answer) {
    int start = answer.indexOf(MARK);
    return start < 0
        ? Optional.empty()
        : Optional.of(new LoginEnvironment(
            answer.substring(start).lines().filter(line -> !BOOKKEEPING.matcher(line).matches()).toList()));
  }
}

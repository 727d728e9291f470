package dev.upg.cli.options;

import dev.upg.cli.terminal.PassphrasePrompt;
import dev.upg.transport.host.SudoPasswords;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The sudo password of the nodes that have none in the inventory. */
public final class SudoOption {
  @Option(names = {"-K", "--ask-become-pass"}, description = "Ask for the sudo password at the start.")
  private boolean asks;

  public boolean asks() {
    return asks;
  }

  /** Returns false if the password is to be asked for now, and there is no terminal. */
  public static boolean offer(SudoPasswords passwords, boolean asksNow, PassphrasePrompt prompt) {
    if (!prompt.isSomebodyThere()) {
      return !asksNow;
    }
    if (asksNow) {
      typed(prompt, "sudo password: ").ifPresent(passwords::useByDefault);
    } else {
      passwords
          .askWhenNeeded(node -> typed(prompt, "sudo password for " + node + " and any other node that needs one: "));
    }
    return true;
  }

  private static Optional<String> typed(PassphrasePrompt prompt, String question) {
    return prompt.password(question).map(String::new).filter(password -> !password.isEmpty());
  }
}

package dev.upg.cli.options;

import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.PassphrasePrompt;
import dev.upg.inventory.vault.AnsibleSettings;
import dev.upg.inventory.vault.VaultKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The passwords of what Ansible Vault has encrypted in an inventory, beside those that Ansible's settings name. */
public final class VaultOptions {
  @Option(names = "--vault-password-file", paramLabel = "FILE", description = "Ansible Vault password file, or a "
      + "program that prints the password; may be repeated.")
  private List<String> files = List.of();

  @Option(names = "--vault-id", paramLabel = "ID@FILE", description = "Password file for a specific vault ID; may "
      + "be repeated.")
  private List<String> ids = List.of();

  /** Each {@code ID@FILE}, in the order in which Ansible tries them. */
  public List<String> ids() {
    return Stream.concat(ids.stream(), files.stream().map(file -> "default@" + file)).toList();
  }

  public static VaultKeys keys(List<String> ids, Environment environment, PassphrasePrompt prompt) {
    return new AnsibleSettings(environment.variable(), environment.directory()).keys(ids,
        Optional.<VaultKeys.Person>of(prompt::password).filter(person -> prompt.isSomebodyThere()));
  }
}

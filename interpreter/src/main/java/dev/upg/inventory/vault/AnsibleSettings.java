package dev.upg.inventory.vault;

import dev.upg.inventory.ansible.AnsibleConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Where Ansible finds passwords. */
public final class AnsibleSettings {
  private static final String DEFAULT_ID = "default";

  private final AnsibleConfig config;

  /**
   * @param variable the value of an environment variable
   * @param directory the working directory
   */
  public AnsibleSettings(Function<String, Optional<String>> variable, Path directory) {
    this.config = AnsibleConfig.find(variable, directory);
  }

  /**
   * The passwords in the order in which Ansible tries them.
   *
   * @param given of the command line, each {@code ID@FILE} or {@code FILE}
   */
  public VaultKeys keys(List<String> given, Optional<VaultKeys.Person> person) {
    var files = new ArrayList<PasswordFile>();
    config.get("defaults.vault_identity_list ANSIBLE_VAULT_IDENTITY_LIST")
        .ifPresent(ids -> ids.items().forEach(id -> add(id, files)));
    given.forEach(id -> add(id, files));
    config.get("defaults.vault_password_file ANSIBLE_VAULT_PASSWORD_FILE")
        .ifPresent(file -> files.add(new PasswordFile(DEFAULT_ID, config.path(file.text(), file.base()))));
    return new VaultKeys(files, person);
  }

  /** What the file holds, or prints if it is executable. */
  public static String password(Path file) throws VaultFailure {
    return new String(new PasswordFile(DEFAULT_ID, file).password(), StandardCharsets.UTF_8);
  }

  /** {@code ID@prompt} adds nothing: whoever is there is asked anyway. */
  private void add(String given, List<PasswordFile> files) {
    int at = given.indexOf('@');
    var file = given.substring(at + 1);
    if (!file.isEmpty() && !file.equals("prompt")) {
      files.add(new PasswordFile(at > 0 ? given.substring(0, at) : DEFAULT_ID, config.path(file, config.directory())));
    }
  }
}

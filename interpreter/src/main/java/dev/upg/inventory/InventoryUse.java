package dev.upg.inventory;

import dev.upg.inventory.ansible.AnsibleConfig;
import dev.upg.inventory.vault.VaultKeys;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What an inventory is read for.
 *
 * @param playbookFolder whose {@code group_vars} and {@code host_vars} count, too, as for {@code ansible-playbook}
 * @param keys for what Ansible Vault has encrypted
 */
public record InventoryUse(Optional<Path> playbookFolder, VaultKeys keys, AnsibleConfig config, Purpose purpose) {
  /** Only {@code RUN} refuses Ansible's settings. {@code EDIT} runs no inventory plugin: opening a file must not run the project's programs. */
  public enum Purpose {
    RUN, LINT, EDIT
  }

  /** The inventory by itself. */
  public static final InventoryUse ALONE = new InventoryUse(Optional.empty(), VaultKeys.NONE, AnsibleConfig.NONE,
      Purpose.RUN);
}

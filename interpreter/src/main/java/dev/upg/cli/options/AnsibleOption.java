package dev.upg.cli.options;

import dev.upg.cli.terminal.Environment;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.ProjectSettings;
import dev.upg.inventory.ansible.AnsibleConfig;
import dev.upg.language.diagnostic.Cells;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --no-ansible-config}. */
public final class AnsibleOption {
  static final String NAME = "--no-ansible-config";

  @Option(names = NAME, description = "Ignore ansible.cfg and ANSIBLE_* variables, except for Vault passwords.")
  private boolean off;

  public boolean isOn() {
    return !off;
  }

  /** Those of {@code -i}, or else those of Ansible's settings. */
  public List<Path> inventories(List<Path> given, Environment environment) {
    return given.isEmpty() ? ProjectSettings.inventories(config(isOn(), environment)) : given;
  }

  public static AnsibleConfig config(boolean isOn, Environment environment) {
    return isOn
        ? AnsibleConfig.find(environment.variable(), environment.directory())
        : AnsibleConfig.off(environment.variable(), environment.directory());
  }

  /** On stderr, because stdout may be one JSON document. */
  public static void announce(Optional<Inventory> inventory, Environment environment) {
    inventory.flatMap(Inventory::configured)
        .ifPresent(taken -> environment.err().println("Using " + Cells.oneLine(taken) + ". " + AnsibleConfig.TURN_OFF));
    environment.err().flush();
  }
}

package dev.upg.cli.options;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.terminal.Environment;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryReader;
import dev.upg.inventory.InventoryUse;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The inventory files of a command line as one inventory. */
public final class Inventories {
  private Inventories() {}

  /** Ansible's {@code playbook_dir}. A ready-made playbook counts as one of the current directory. */
  public static Path folder(Path playbook, Environment environment) {
    return ReadyMade.of(playbook, environment).isPresent()
        ? environment.directory()
        : environment.resolve(playbook).resolveSibling("");
  }

  /** By folder, the inventory for the playbooks there, without what is encrypted. */
  public static Map<Path, Inventory> ofPlaybooks(Set<Path> playbooks, List<Path> files, InventoryUse.Purpose purpose,
      Environment environment,
      Diagnostics diagnostics) {
    var config = AnsibleOption.config(true, environment);
    var byFolder = new HashMap<Path, Inventory>();
    playbooks.stream().map(playbook -> folder(playbook, environment)).distinct()
        .forEach(folder -> read(files, new InventoryUse(Optional.of(folder), VaultKeys.NONE, config, purpose),
            environment, diagnostics)
            .ifPresent(found -> byFolder.put(folder, found)));
    return byFolder;
  }

  /** Empty when none was given, or one can't be used. */
  public static Optional<Inventory> read(List<Path> files, InventoryUse use, Environment environment,
      Diagnostics diagnostics) {
    if (files.contains(Path.of(""))) {
      diagnostics.add(Diagnostic.error(Code.UNREADABLE_FILE, "`-i` has an empty file name")
          .help("Check for an unset shell variable. To read every file in this directory, use `-i .`."));
      return Optional.empty();
    }
    if (files.isEmpty()) {
      use.config().problems().forEach(diagnostics::add);
      return Optional.empty();
    }
    environment.activity().show("Reading the inventory");
    return InventoryReader.read(files.stream().map(environment::resolve).toList(), use, diagnostics);
  }
}

package dev.upg.cli.running;

import dev.upg.cli.options.AnsibleOption;
import dev.upg.cli.options.Inventories;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.Transport;
import dev.upg.cli.options.VaultOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.PassphrasePrompt;
import dev.upg.inventory.InventoryUse;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.LockNode;
import dev.upg.run.session.ForeignLocks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code -i} on a command that continues a run, without a store: the nodes say where that run is. */
public record LockSearch(Environment environment, List<Path> inventories, RunOptions.Access access) {
  /** Always refuses, since the run's journal isn't here. */
  public int report(RunStore store, Environment.Colour colour) throws IOException {
    var prompt = new PassphrasePrompt(Environment.hiddenLines(), environment::ask, environment.activity()::inputEnded);
    var use = new InventoryUse(Optional.of(environment.directory()),
        VaultOptions.keys(access.vaultIds(), environment, prompt),
        AnsibleOption.config(access.readsAnsibleConfig(), environment), InventoryUse.Purpose.RUN);
    var diagnostics = new Diagnostics();
    var inventory = Inventories.read(inventories, use, environment, diagnostics);
    var messages = diagnostics.sorted();
    if (inventory.isPresent() && !diagnostics.hasErrors()) {
      try (var connector = Transports.connector(access.transport().orElse(Transport.auto),
          access.sshConfig().map(environment::resolve), prompt)) {
        messages = ForeignLocks.describe(inventory.get(), environment.variable().apply(LockNode.FOLDER),
            connector, store);
      }
    }
    if (messages.isEmpty()) {
      return environment.refuse("""
          Found no lock of another directory's run on the nodes that responded.
          upg: A run in this directory remembers its inventory; remove `-i`.
          upg: For any other, repeat the command where it started, or with its `--store URL`.""");
    }
    environment.tell(messages, colour);
    return Exit.REFUSED;
  }
}

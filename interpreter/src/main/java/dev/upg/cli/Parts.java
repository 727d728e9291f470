package dev.upg.cli;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.machines.clock.Clock;
import dev.upg.machines.host.Connector;
import dev.upg.machines.inventory.Inventory;
import dev.upg.machines.inventory.InventoryUse;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.journal.Journal;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a run needs beside the language. Tests put their own in place of SSH . */
interface Parts {
  /** @param files that add to one inventory */
  Optional<Inventory> inventory(List<Path> files, InventoryUse use, Diagnostics diagnostics);

  /** The Java behind the library's {@code native} functions. */
  Map<String, NativeFunction> natives();

  /**
   * @param sshConfig instead of the user's own OpenSSH configuration
   * @param person is asked for what opens keys
   */
  Connector connector(Transport transport, Optional<Path> sshConfig, PassphrasePrompt person);

  /** The run's clock, which a practice cluster shares. */
  Clock clock(Optional<RunOptions.Practice> practice);

  /** What a run writes its entries to; they end up in the file. */
  Journal journal(Journal file);

  /** Overrides the number of rounds of a new run's slow hashes. */
  default Optional<Integer> hashRounds() {
    return Optional.empty();
  }
}

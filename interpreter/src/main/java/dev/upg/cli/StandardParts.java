package dev.upg.cli;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.machines.clock.Clock;
import dev.upg.machines.host.Connector;
import dev.upg.machines.inventory.Inventory;
import dev.upg.machines.inventory.InventoryReader;
import dev.upg.machines.inventory.InventoryUse;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.journal.Journal;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts as users get them. */
class StandardParts implements Parts {
  @Override
  public Optional<Inventory> inventory(List<Path> files, InventoryUse use, Diagnostics diagnostics) {
    return InventoryReader.read(files, use, diagnostics);
  }

  @Override
  public Map<String, NativeFunction> natives() {
    return Natives.all();
  }

  @Override
  public Connector connector(Transport transport, Optional<Path> sshConfig, PassphrasePrompt person) {
    return Transports.connector(transport, sshConfig, person);
  }

  @Override
  public Clock clock(Optional<RunOptions.Practice> practice) {
    return practice.filter(RunOptions.Practice::isSimulated)
        .map(its -> Clock.leaping(its.speed().orElse(Double.POSITIVE_INFINITY))).orElseGet(Clock::system);
  }

  @Override
  public Journal journal(Journal file) {
    return file;
  }
}

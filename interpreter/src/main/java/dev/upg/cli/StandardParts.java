package dev.upg.cli;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.machines.clock.Clock;
import dev.upg.machines.host.Connector;
import dev.upg.machines.inventory.Inventory;
import dev.upg.machines.inventory.InventoryReader;
import dev.upg.machines.inventory.InventoryUse;
import dev.upg.machines.openssh.OpenSshConnector;
import dev.upg.machines.openssh.OpenSshOptions;
import dev.upg.machines.ssh.MachineConnector;
import dev.upg.machines.ssh.SshOptions;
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
    return Connectors.of(transport, sshConfig, person);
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

  /** How nodes are reached by each transport. It is a class of its own, or Java would load parts of SSH for short commands, too. */
  private static final class Connectors {
    private Connectors() {}

    static Connector of(Transport transport, Optional<Path> sshConfig, PassphrasePrompt person) {
      return switch (transport) {
        case sshj -> {
          var options = SshOptions.ofUser().withPassphrases(person);
          yield new MachineConnector(sshConfig.map(file -> options.withConfigFiles(List.of(file))).orElse(options));
        }
        case openssh -> {
          var options = OpenSshOptions.ofUser(person);
          yield new MachineConnector(new OpenSshConnector(sshConfig.map(options::withConfigFile).orElse(options)));
        }
      };
    }
  }
}

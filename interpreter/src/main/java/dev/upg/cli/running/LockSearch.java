package dev.upg.cli.running;

import dev.upg.cli.options.AnsibleOption;
import dev.upg.cli.options.Inventories;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.StoredOptions;
import dev.upg.cli.options.Transport;
import dev.upg.cli.options.VaultOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.PassphrasePrompt;
import dev.upg.inventory.InventoryUse;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.LockNode;
import dev.upg.run.session.ForeignLocks;
import dev.upg.run.session.LockAdvice;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * {@code -i} on a command that continues a run, which nothing else names: the nodes say where that run is.
 *
 * @param options as the operator has typed them, without a playbook
 */
public record LockSearch(Environment environment, RunOptions options, RunStore store) {
  /** The command is over, and the operator has been told why. */
  static final class Ended extends Exception {
    private final int status;

    private Ended(int status) {
      this.status = status;
    }

    int status() {
      return status;
    }
  }

  @FunctionalInterface
  private interface Search<T> { T in(ForeignLocks locks) throws IOException, InterruptedException, Ended; }

  /** Always refuses, since the run's journal isn't here. */
  public int report() throws IOException {
    try {
      var messages = search(ForeignLocks::describe);
      if (!messages.isEmpty()) {
        return refuse(messages, Exit.REFUSED).status();
      }
      if (store.isShared()) {
        return environment.refuse("Found no lock on the nodes that responded: name the run, or pass `--cluster NAME`.\n"
            + "upg: `upg runs" + store.option() + "` lists the runs.");
      }
      return environment.refuse("""
          Found no lock of another directory's run on the nodes that responded.
          upg: A run in this directory remembers its inventory; remove `-i`.
          upg: For any other, repeat the command where it started, or with its `--store URL`.""");
    } catch (Ended e) {
      return e.status();
    } catch (InterruptedException e) {
      return Exit.STOPPED;
    }
  }

  /** The journal of a run that doesn't work any more. Empty if the nodes have no lock of that run. */
  Optional<ForeignLocks.Fetched> fetch(String run, Consumer<String> hint)
      throws IOException, InterruptedException, Ended {
    return search(locks -> {
      environment.activity().show("Reading run " + run + " from the nodes");
      try {
        return locks.fetch(run, Clock.system(), hint);
      } catch (ForeignLocks.Unavailable e) {
        throw refuse(List.of(e.diagnostic()), e.isWorking() ? Exit.HELD : Exit.REFUSED);
      }
    });
  }

  private <T> T search(Search<T> search) throws IOException, InterruptedException, Ended {
    var access = options.access();
    var prompt = new PassphrasePrompt(Environment.hiddenLines(), environment::ask, environment.activity()::inputEnded);
    var use = new InventoryUse(Optional.of(environment.directory()),
        VaultOptions.keys(access.vaultIds(), environment, prompt),
        AnsibleOption.config(access.readsAnsibleConfig(), environment), InventoryUse.Purpose.RUN);
    var diagnostics = new Diagnostics();
    var inventory = Inventories.read(options.inventories(), use, environment, diagnostics);
    if (inventory.isEmpty() || diagnostics.hasErrors()) {
      throw refuse(diagnostics.sorted(), Exit.REFUSED);
    }
    try (var connector = Transports.connector(access.transport().orElse(Transport.auto),
        access.sshConfig().map(environment::resolve), prompt)) {
      return search.in(new ForeignLocks(inventory.get(), environment.variable().apply(LockNode.FOLDER), connector,
          new LockAdvice(store, StoredOptions.access(options), false)));
    }
  }

  private Ended refuse(List<Diagnostic> messages, int status) {
    environment.tell(messages, options.policy().colour());
    return new Ended(status);
  }
}

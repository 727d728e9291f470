package dev.upg.run.session;

import dev.upg.inventory.Inventory;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.LockFailure;
import dev.upg.transport.host.Connector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the unfinished runs of other directories and machines by their locks. Changes nothing. */
public final class ForeignLocks {
  private ForeignLocks() {}

  /**
   * One message for each run. Nodes that don't respond are left out.
   *
   * @param files the inventory's absolute paths
   * @param folder see {@link RunRequest#lockFolder}
   */
  public static List<Diagnostic> describe(Inventory inventory, List<Path> files, Optional<String> folder,
      Connector connector, RunStore store) throws IOException {
    var own = store.list("").stream().map(RunFiles::name).collect(Collectors.toSet());
    var runs = new TreeMap<String, LockFailure.Held>();
    ClusterLock.holders(LockNodes.ofInventory(inventory, files, folder, connector)).stream().flatMap(Optional::stream)
        .sorted(Comparator.comparing(LockFailure.Held::idle))
        .forEach(held -> runs.putIfAbsent(held.holder().run(), held));
    return runs.values().stream()
        .filter(held -> !own.contains(held.holder().run()) && !LockHolderState.isOver(held.holder(), store))
        .map(held -> HeldCluster.told(held, store)).toList();
  }
}

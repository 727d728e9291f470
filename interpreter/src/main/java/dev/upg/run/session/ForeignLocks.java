package dev.upg.run.session;

import dev.upg.inventory.Inventory;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.LockFailure;
import dev.upg.run.lock.LockNode;
import dev.upg.transport.host.Connector;
import java.io.File;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the unfinished runs of other directories and machines by their locks. Changes nothing. */
public final class ForeignLocks {
  private ForeignLocks() {}

  /**
   * One message for each run. Nodes that don't respond are left out.
   *
   * @param folder see {@link RunRequest#lockFolder}
   */
  public static List<Diagnostic> describe(Inventory inventory, Optional<String> folder,
      Connector connector, RunStore store) throws IOException {
    var own = store.list("").stream().map(RunFiles::name).collect(Collectors.toSet());
    var runs = new TreeMap<String, LockFailure.Held>();
    ClusterLock.holders(places(inventory, folder, connector)).stream().flatMap(Optional::stream)
        .sorted(Comparator.comparing(LockFailure.Held::idle))
        .forEach(held -> runs.putIfAbsent(held.holder().run(), held));
    return runs.values().stream()
        .filter(held -> !own.contains(held.holder().run()) && !LockHolderState.isOver(held.holder(), store))
        .map(held -> HeldCluster.told(held, store)).toList();
  }

  /** A local node's own lock is named after the variables that a playbook reads. Its record leads to the inventories that have a node of its name. */
  private static List<LockNode> places(Inventory inventory, Optional<String> folder, Connector connector) {
    var places = new LinkedHashMap<Object, LockNode>();
    inventory.groups().values().stream().flatMap(group -> group.stream().limit(LockNodes.NODES_OF_A_GROUP))
        .filter(node -> node.unusable().isEmpty() && !node.address().local()).forEach(node -> places.put(node.address(),
            new LockNode(node.name(), LockNodes.MACHINE, connector.host(node.address()), Optional.empty())));
    var files = folder.map(Stream::of).orElseGet(() -> Stream.of("/var/tmp", "/tmp"))
        .flatMap(parent -> Stream.ofNullable(new File(parent, "upg-lock").list())).flatMap(Stream::of).toList();
    for (var node : inventory.nodes().stream().filter(one -> one.address().local()).toList()) {
      var suffix = LockNodes.recordSuffix(node.name());
      files.stream().filter(file -> file.endsWith(suffix))
          .map(file -> file.substring(0, file.length() - suffix.length()))
          .forEach(
              key -> places.putIfAbsent(key, new LockNode(node.name(), key, connector.host(node.address()), folder)));
    }
    return List.copyOf(places.values());
  }
}

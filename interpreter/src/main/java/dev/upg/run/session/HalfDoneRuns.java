package dev.upg.run.session;

import dev.upg.run.history.RunInputs;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.RunStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The runs that left nodes half done: the lock that they left on those may be gone, what they left isn't. */
record HalfDoneRuns(RunRequest request) {
  /** Those that can be gone on with and have nodes in common with this one, the latest first. */
  List<RunRecord> find() throws IOException {
    var found = new ArrayList<>(in(new FolderStore(request.directory()))
        .filter(record -> record.inputs().stream().anyMatch(this::hasCommonNodes)).toList());
    // Clusters that share a store may have the same paths, node names and private addresses, so only their names tell them apart.
    if (request.store().cluster().isPresent()) {
      in(request.store()).forEach(found::add);
    }
    return found;
  }

  private static Stream<RunRecord> in(RunStore store) throws IOException {
    var records = new ArrayList<RunRecord>();
    for (var run : store.unfinished()) {
      EarlierRuns.listed(run).flatMap(EarlierRuns.Found::record).ifPresent(records::add);
    }
    return records.stream()
        .filter(record -> record.isHalfDone() && !record.isPractice()
            && !TakenOver.isSaid(record.folder()));
  }

  /** The same address, or the same name in the same inventory: there an address may have been changed since. */
  private boolean hasCommonNodes(RunInputs earlier) {
    var inventories = request.inventories().stream().map(request::absolute).toList();
    boolean sameInventory = Entry.Opened.under("inventory ", earlier.facts()).values().stream()
        .anyMatch(file -> inventories.contains(request.absolute(Path.of(file))));
    var nodes = request.bound().addresses();
    // This machine: only the inventory tells one cluster on it from another.
    var addresses = nodes.values().stream().filter(address -> !address.local()).map(RunIdentity::address)
        .collect(Collectors.toSet());
    return RunIdentity.nodes(earlier.identity()).stream()
        .anyMatch(node -> addresses.contains(RunIdentity.address(earlier.identity(), node).orElseThrow())
            || (sameInventory && nodes.containsKey(node)));
  }
}

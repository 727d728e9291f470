package dev.upg.run.session;

import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.RunStore;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The runs that left nodes half done: the lock that they left on those may be gone, what they left isn't. */
final class HalfDoneRuns {
  private static final String NODE = "node ";

  private final RunRequest request;
  private final Set<Path> inventories;
  private final Map<String, String> identity;
  private final Set<String> names = new TreeSet<>();
  private final Set<String> addresses = new TreeSet<>();

  /** @param request what is to be run now */
  HalfDoneRuns(RunRequest request) {
    var bound = request.bound();
    this.request = request;
    this.inventories = new HashSet<>(request.inventories().stream().map(request::absolute).toList());
    this.identity = RunIdentity.of(bound);
    bound.addresses().forEach(this::add);
  }

  private void add(String node, HostAddress address) {
    names.add(node);
    // This machine: only the inventory tells one cluster on it from another.
    if (!address.local()) {
      addresses.add(address(identity.get(NODE + node)));
    }
  }

  /** Those that can be gone on with and have nodes in common with this one, the latest first. */
  List<RunRecord> find() throws IOException {
    var found = new ArrayList<>(in(new FolderStore(request.directory()))
        .filter(record -> hasCommonNodes(record.opened().identity(), record.opened().facts())).toList());
    // Clusters that share a store may have the same paths, node names and private addresses, so only their names tell them apart.
    if (request.store().cluster().isPresent()) {
      in(request.store()).forEach(found::add);
    }
    return found;
  }

  private static Stream<RunRecord> in(RunStore store) throws IOException {
    return new EarlierRuns(store).unfinished().stream().map(EarlierRuns.Found::record)
        .flatMap(Optional::stream)
        .filter(record -> record.isHalfDone() && !record.opened().facts().containsKey("practice")
            && !TakenOver.isSaid(record.folder()));
  }

  /** The same address, or the same name in the same inventory: there an address may have been changed since. */
  private boolean hasCommonNodes(Map<String, String> before, Map<String, String> facts) {
    boolean sameInventory = facts.entrySet().stream().filter(fact -> fact.getKey().startsWith("inventory "))
        .anyMatch(fact -> inventories.contains(request.absolute(Path.of(fact.getValue()))));
    return before.entrySet().stream().filter(entry -> entry.getKey().startsWith(NODE))
        .anyMatch(entry -> addresses.contains(address(entry.getValue()))
            || sameInventory && names.contains(entry.getKey().substring(NODE.length())));
  }

  /** As {@link RunIdentity} writes a node: its variables stand behind that. */
  private static String address(String shown) {
    return shown.substring(0, shown.indexOf(" {"));
  }
}

package dev.upg.run.lock;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;

/** The nodes' records of runs that have ended without removing all of their locks. Thread-safe. */
final class Releases {
  /** Every node may have a lock of the same run, and one search serves them all. */
  private static final Duration VALIDITY = Duration.ofSeconds(5);

  private record Search(Instant ended, List<Holder> found) {}

  private final LockTargets nodes;
  private final Clock clock;
  private final Map<String, Search> searches = new HashMap<>();
  private final ReentrantLock searching = new ReentrantLock();

  Releases(LockTargets nodes, Clock clock) {
    this.nodes = nodes;
    this.clock = clock;
  }

  /** Whether the locks of this process no longer count. */
  boolean has(Holder holder) {
    searching.lock();
    try {
      var search = searches.get(holder.run());
      if (search == null || clock.since(search.ended()).compareTo(VALIDITY) > 0) {
        search = search(holder.run());
        searches.put(holder.run(), search);
      }
      return search.found().stream().anyMatch(release -> release.isOrFollows(holder));
    } finally {
      searching.unlock();
    }
  }

  private Search search(String run) {
    var found = new CopyOnWriteArrayList<Holder>();
    ClusterLock.everywhere(nodes.all(),
        node -> LockFile.releaseOf(run, node).peek().ifPresent(release -> found.add(release.holder())));
    return new Search(clock.now(), found);
  }

  /** Records a release on all nodes but the unreachable ones. Returns whether every majority of the keepers has the record. */
  boolean add(Holder holder, Set<String> unreachable) {
    var recorded = ConcurrentHashMap.<LockNode>newKeySet();
    ClusterLock.everywhere(nodes.all(), node -> {
      if (!unreachable.contains(node.name()) && LockFile.releaseOf(holder.run(), node).hold(holder).isEmpty()) {
        recorded.add(node);
      }
    });
    return nodes.keepers().stream().filter(recorded::contains).count() * 2 >= nodes.keepers().size();
  }
}

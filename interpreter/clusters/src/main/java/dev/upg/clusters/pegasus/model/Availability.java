package dev.upg.clusters.pegasus.model;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a client that reads and writes everywhere all the time would have felt: for how long each partition had no primary that
 * serves, or fewer than two replicas that live. The truth of the servers, not the leader's view of them.
 */
final class Availability {
  private static final int SAFE = 2;

  /** Of each partition that was ever without a serving primary. */
  final Map<Gpid, Duration> withoutPrimary = new TreeMap<>();
  /** Of each partition that ever had fewer than two live replicas, though it is to have at least two. */
  final Map<Gpid, Duration> withoutTwo = new TreeMap<>();

  /** Time passes while nothing changes. */
  void pass(Duration time, Cluster cluster) {
    for (var table : cluster.tables()) {
      for (var partition : table.partitions()) {
        var id = partition.id();
        var primary = partition.primary().filter(node -> cluster.serves(node, id)).isPresent();
        if (!primary) {
          withoutPrimary.merge(id, time, Duration::plus);
        }
        long secondaries = partition.secondaries().stream().filter(node -> cluster.serves(node, id)).count();
        if (table.replicaCount() >= SAFE && (primary ? 1 : 0) + secondaries < SAFE) {
          withoutTwo.merge(id, time, Duration::plus);
        }
      }
    }
  }
}

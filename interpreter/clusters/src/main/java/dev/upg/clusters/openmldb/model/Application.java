package dev.upg.clusters.openmldb.model;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the cluster's users feel: an application writes a row a second into each partition of the user databases, by way of the
 * leader in the metadata, and rows that were acknowledged must stay.
 */
final class Application {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final List<Table> tables;
  private final OpWork work;
  private boolean writes;
  private final Map<PartitionId, Long> acknowledged = new TreeMap<>();
  /** Acknowledged rows that are gone. */
  final Map<PartitionId, Long> lost = new LinkedHashMap<>();
  final Map<PartitionId, Duration> withoutLeader = new LinkedHashMap<>();
  private Instant next = Instant.MIN;
  private Instant time = Instant.MIN;
  /** How many rows were acknowledged. */
  long rows;

  Application(List<Table> tables, OpWork work, boolean writes) {
    this.tables = tables.stream().filter(table -> !table.isInternal()).toList();
    this.work = work;
    this.writes = writes;
    work.writeWith(this::write);
  }

  void pause() {
    writes = false;
  }

  void step(Instant now, Duration step) {
    time = now;
    boolean due = writes && !next.isAfter(now);
    next = due ? now.plus(INTERVAL) : next;
    for (var table : tables) {
      for (var partition : table.partitions()) {
        step(partition, due, now, step);
      }
    }
  }

  private void step(Partition partition, boolean due, Instant now, Duration step) {
    work.replicate(partition, now);
    var serving = work.leaderCopy(partition).filter(copy -> copy.isLeader() && copy.isLoaded(now));
    if (serving.isEmpty()) {
      withoutLeader.merge(partition.id(), step, Duration::plus);
      return;
    }
    var leader = serving.get();
    long known = acknowledged.getOrDefault(partition.id(), leader.offset());
    if (leader.offset() < known) {
      lost.merge(partition.id(), known - leader.offset(), Long::sum);
    }
    acknowledged.put(partition.id(), leader.offset());
    if (due) {
      write(partition);
    }
  }

  private void write(Partition partition) {
    work.writable(partition, time).filter(leader -> writes && acknowledged.containsKey(partition.id()))
        .ifPresent(leader -> {
          rows++;
          leader.offset(leader.offset() + 1);
          acknowledged.put(partition.id(), leader.offset());
        });
  }
}

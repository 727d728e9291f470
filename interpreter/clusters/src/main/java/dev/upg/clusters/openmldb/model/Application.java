package dev.upg.clusters.openmldb.model;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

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
  /** How many refused rows are in only some of their indexes. */
  long halfStored;

  Application(List<Table> tables, OpWork work, boolean writes) {
    this.tables = tables.stream().filter(table -> !table.isInternal()).toList();
    this.work = work;
    this.writes = writes;
    work.writeWith(partition -> insert(List.of(partition)));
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
        step(partition, now, step);
      }
      if (due) {
        table.partitions().forEach(partition -> insert(partitionsOfRow(table, partition)));
      }
    }
  }

  private void step(Partition partition, Instant now, Duration step) {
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
  }

  /** Each index has its own key, and so its own partition. */
  private static List<Partition> partitionsOfRow(Table table, Partition first) {
    return IntStream.range(0, table.indexes()).map(index -> (first.id().pid() + index) % table.partitions().size())
        .distinct().sorted().mapToObj(table.partitions()::get).toList();
  }

  /** Like an SDK before 0.8.5, it stops at the first refusal and leaves what it has stored. */
  private void insert(List<Partition> partitions) {
    int stored = 0;
    while (stored < partitions.size() && put(partitions.get(stored))) {
      stored++;
    }
    if (stored == partitions.size()) {
      rows++;
    } else if (stored > 0) {
      halfStored++;
    }
  }

  private boolean put(Partition partition) {
    var writable = work.writable(partition, time);
    if (!writes || writable.isEmpty() || !acknowledged.containsKey(partition.id())) {
      return false;
    }
    var leader = writable.get();
    leader.offset(leader.offset() + 1);
    acknowledged.put(partition.id(), leader.offset());
    return true;
  }
}

package dev.upg.clusters.openmldb.model;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What the leading nameserver does by itself when tablets go and come. */
final class Failover {
  /** {@code tablet_heartbeat_timeout} of the template. */
  private static final Duration HEARTBEAT = Duration.ofSeconds(60);
  private static final Duration NOTICE = Duration.ofSeconds(1);

  private final List<TabletView> views = new ArrayList<>();
  private final List<Table> tables;
  private final OpQueue queue;

  /** @param tables by database and name, as the nameserver goes through them */
  Failover(List<Table> tables, OpQueue queue) {
    this.tables = tables;
    this.queue = queue;
  }

  void sees(Component tablet, Instant now) {
    views.add(new TabletView(tablet, now));
  }

  List<TabletView> views() {
    return views.stream().filter(TabletView::isListed).toList();
  }

  void takenOver(Instant now) {
    views.forEach(view -> view.takenOver(now, now.plus(HEARTBEAT)));
  }

  /** @param enabled whether {@code auto_failover} is on */
  void step(Tablet tablet, boolean enabled, Instant now) {
    var view = views.stream().filter(one -> one.endpoint().equals(tablet.endpoint())).findFirst();
    if (view.isEmpty()) {
      return;
    }
    boolean registered = tablet.component().isRegistered();
    if (view.get().isHealthy() && !registered) {
      view.get().offline(now, now.plus(HEARTBEAT));
    } else if (!view.get().isHealthy() && registered) {
      view.get().online(now, now.plus(NOTICE));
    }
    if (view.get().timesOut(now) && enabled) {
      leaves(tablet.endpoint(), now);
    }
    // One that was started again is marked dead first, even if it is so already.
    if (view.get().returns(now) && enabled) {
      leaves(tablet.endpoint(), now);
      each(tablet.endpoint(), (table, partition, replica) -> comesBack(table, partition, replica, now));
    }
  }

  private void leaves(String endpoint, Instant now) {
    each(endpoint, (table, partition, replica) -> {
      if (partition.replicas().stream().filter(Replica::isAlive).count() > 1) {
        replica.alive(false);
      }
    });
    each(endpoint, (table, partition, replica) -> goesOffline(table, partition, replica, now));
  }

  private interface Visit { void at(Table table, Partition partition, Replica replica); }

  private void each(String endpoint, Visit visit) {
    for (var table : tables) {
      for (var partition : table.partitions()) {
        partition.replica(endpoint).ifPresent(replica -> visit.at(table, partition, replica));
      }
    }
  }

  private void goesOffline(Table table, Partition partition, Replica replica, Instant now) {
    if (partition.replicas().size() == 1) {
      queue.add(OpType.UPDATE_STATUS, table, partition, replica.endpoint(), now);
    } else if (partition.leader().isEmpty() && !partition.liveFollowers().isEmpty()) {
      queue.add(OpType.CHANGE_LEADER, table, partition, "", now);
    } else if (!replica.isLeader()) {
      queue.add(OpType.OFFLINE_REPLICA, table, partition, replica.endpoint(), now);
    }
  }

  /** The only live copy of several isn't marked dead, and so isn't recovered by itself. */
  private void comesBack(Table table, Partition partition, Replica replica, Instant now) {
    if (!replica.isAlive() || partition.replicas().size() == 1) {
      queue.add(OpType.RECOVER_TABLE, table, partition, replica.endpoint(), now);
    }
  }
}

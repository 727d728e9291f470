package dev.upg.clusters.openmldb.model;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What the leading nameserver is told to do: it checks, and queues an operation. */
public record NameserverCalls(OpenmldbModel model) {
  /** {@code confset}. */
  public void set(String key, String value) throws Refused {
    var wanted = value.toLowerCase(Locale.ROOT);
    if (!key.equals("auto_failover") || !Set.of("true", "false").contains(wanted)) {
      throw Refused.invalid();
    }
    model.setAutoFailover(wanted.equals("true"));
  }

  /** Nobody is named: only a partition whose leader is dead gets another one. */
  public void changeLeader(String db, String name, int pid) throws Refused {
    refuseWithFailover();
    if (partition(table(db, name), pid).leader().isPresent()) {
      throw new Refused(309, "leader is alive");
    }
    changeLeader(db, name, pid, "auto");
  }

  /** @param candidate an endpoint; {@code auto} or empty: the follower that has most */
  public void changeLeader(String db, String name, int pid, String candidate) throws Refused {
    refuseWithFailover();
    var table = table(db, name);
    var partition = partition(table, pid);
    if (partition.replicas().size() == 1) {
      throw new Refused(134, "no follower");
    }
    if (partition.liveFollowers().isEmpty()) {
      throw new Refused(310, "no alive follower");
    }
    boolean named = !candidate.isEmpty() && !candidate.equals("auto");
    if (named && partition.liveFollowers().stream()
        .noneMatch(one -> one.endpoint().equals(candidate) && model.isHealthy(candidate))) {
      throw new Refused(305, "create op failed");
    }
    model.queue(OpType.CHANGE_LEADER, table, partition, named ? candidate : "");
  }

  public void recoverTable(String db, String name, int pid, String endpoint) throws Refused {
    refuseWithFailover();
    refuseUnknown(endpoint);
    refuseUnhealthy(endpoint);
    var table = table(db, name);
    var replica = table.partition(pid).flatMap(one -> one.replica(endpoint)).orElseThrow(Refused::unknownPartition);
    if (replica.isAlive()) {
      throw new Refused(311, "table is alive, need not recover");
    }
    model.queue(OpType.RECOVER_TABLE, table, partition(table, pid), endpoint);
  }

  public void addReplica(String db, String name, List<Integer> pids, String endpoint) throws Refused {
    refuseUnhealthy(endpoint);
    var table = table(db, name);
    for (var pid : pids) {
      if (table.partition(pid).orElseThrow(Refused::invalid).replica(endpoint).isPresent()) {
        throw new Refused(317, "pid " + pid + " is exist in " + endpoint);
      }
    }
    for (var pid : pids) {
      model.queue(OpType.ADD_REPLICA, table, partition(table, pid), endpoint);
    }
  }

  /** An old leader that wasn't recovered is refused, too. */
  public void deleteReplica(String db, String name, List<Integer> pids, String endpoint) throws Refused {
    var table = table(db, name);
    refuseUnhealthy(endpoint);
    for (var pid : pids) {
      var replica = table.partition(pid)
          .orElseThrow(() -> new Refused(307, "max pid is greater than partition size")).replica(endpoint)
          .orElseThrow(() -> new Refused(308, "pid " + pid + " is not in " + endpoint));
      if (replica.isLeader()) {
        throw new Refused(102, "can not del leader. pid " + pid + " endpoint " + endpoint);
      }
    }
    for (var pid : pids) {
      model.queue(OpType.DEL_REPLICA, table, partition(table, pid), endpoint);
    }
  }

  /** @param pids of the table's partitions that are marked */
  public void updateAlive(String db, String name, List<Integer> pids, String endpoint, boolean alive) throws Refused {
    refuseWithFailover();
    refuseUnknown(endpoint);
    var marked = table(db, name).partitions().stream().filter(one -> pids.contains(one.id().pid()))
        .flatMap(one -> one.replica(endpoint).stream()).toList();
    if (marked.isEmpty()) {
      throw new Refused(321, "no pid has update");
    }
    marked.forEach(one -> one.alive(alive));
  }

  public void cancelOp(int id) throws Refused {
    refuseWithFailover();
    var op = model.ops().stream().filter(one -> one.id() == id && one.status().isOpen()).findFirst();
    op.orElseThrow(() -> new Refused(312, "op status is not kDoing or kInited")).end(OpStatus.CANCELED, model.now());
  }

  /** @param which an id, or {@code done}, {@code failed}, {@code canceled} */
  public void deleteOps(String which) {
    model.ops().stream().filter(op -> !op.status().isOpen())
        .filter(op -> which.equals(String.valueOf(op.id())) || op.status().word().equalsIgnoreCase("k" + which))
        .forEach(model.queue()::forget);
  }

  private void refuseWithFailover() throws Refused {
    if (model.autoFailover()) {
      throw new Refused(301, "auto_failover is enabled");
    }
  }

  private void refuseUnknown(String endpoint) throws Refused {
    if (model.tablets().stream().noneMatch(one -> one.endpoint().equals(endpoint))) {
      throw new Refused(302, "endpoint does not exist");
    }
  }

  private void refuseUnhealthy(String endpoint) throws Refused {
    if (!model.isHealthy(endpoint)) {
      throw new Refused(303, "tablet is not healthy");
    }
  }

  public Table table(String db, String name) throws Refused {
    return model.tables().stream().filter(table -> table.db().equals(db) && table.name().equals(name)).findFirst()
        .orElseThrow(() -> new Refused(100, "table does not exist"));
  }

  private static Partition partition(Table table, int pid) throws Refused {
    return table.partition(pid).orElseThrow(Refused::unknownPartition);
  }
}

package dev.upg.clusters.pegasus.model;

import dev.upg.clusters.model.Model;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster. {@link #advanceTo} lets its timers run; everything else happens at once. Where it follows captures of real
 * servers rather than the documentation, the code says so.
 */
public final class PegasusModel extends Model<Role, ServerState> {
  public static final String OK = "ERR_OK";
  public static final String NOT_FOUND = "ERR_OBJECT_NOT_FOUND";
  public static final String REFUSED = "ERR_INVALID_PARAMETERS";

  /** A primary drops a dead secondary before the leader's grace is over: seen 6 to 11 s after a SIGKILL. */
  private static final Duration DEAD_SECONDARY_NOTICED = Duration.ofSeconds(6);
  /** A killed replica of an idle partition stays in the table for some time: seen for 13 s and more. */
  private static final Duration CLOSED_SECONDARY_NOTICED = Duration.ofSeconds(20);

  private final Cluster cluster;
  private final Reconfiguration reconfiguration;
  private final Election election;
  private final Observations observations = new Observations();
  private final Availability availability = new Availability();
  private final Environments environments = new Environments();
  private FailureDetector detector;

  /**
   * A healthy cluster: all servers run, and {@code leader} leads.
   *
   * @param leader one of {@code metas}
   */
  public PegasusModel(PegasusConfig config, List<MetaServer> metas, MetaServer leader, List<ReplicaServer> replicas,
      List<ServerState> collectors, List<Table> tables, Instant now) {
    super(Stream.of(metas, replicas, collectors).<ServerState>flatMap(List::stream).toList(), EnumSet.allOf(Role.class),
        now);
    this.cluster = new Cluster(config, metas, replicas, tables);
    this.reconfiguration = new Reconfiguration(cluster);
    this.election = new Election(cluster.metas(), leader, config, now);
    this.detector = new FailureDetector(cluster, now);
    for (var server : cluster.replicas()) {
      partitionsOf(server).forEach(partition -> server.serve(partition.id(), now));
      server.beacon(now);
      server.takeCounts(now);
    }
  }

  public Cluster cluster() {
    return cluster;
  }

  /** Those that the leader lists: it forgets dead ones without replicas that it never saw alive. */
  public List<ReplicaServer> knownReplicaServers() {
    return cluster.replicas().stream().filter(detector::knows).toList();
  }

  /** Partitions without any replica, for which the leader has no live server. */
  public List<Partition> lost() {
    return cluster.partitions().filter(partition -> partition.replicas() == 0 && !partition.dropped().isEmpty())
        .toList();
  }

  public Environments environments() {
    return environments;
  }

  /** Empty while no meta server holds the lock. */
  public Optional<Leader> leader() {
    return election.leader();
  }

  /** What holds: {@code freezed} while too few servers are alive, whatever is set. */
  public MetaLevel effectiveLevel(Leader current) {
    var alive = cluster.replicas().stream().filter(ReplicaServer::alive).count();
    var frozen = current.server().freezes(alive, knownReplicaServers().size());
    return frozen && current.level().cures() ? MetaLevel.FREEZED : current.level();
  }

  @Override
  protected void step(Instant now) {
    availability.pass(STEP, cluster);
    cluster.replicas().forEach(server -> stepServer(server, now));
    if (election.step(cluster.config(), now)) {
      detector = new FailureDetector(cluster, now);
      clearQueues();
    }
    leader().ifPresent(leader -> {
      detector.step(now);
      var cures = effectiveLevel(leader).cures();
      cluster.partitions().forEach(partition -> stepPartition(partition, cures, now));
      if (leader.tickIsDue(now)) {
        tick(leader, now);
      }
    });
    observations.look(cluster);
  }

  private void stepServer(ReplicaServer server, Instant now) {
    server.step(now);
    if (server.gainsLease(cluster.config().failureLease(), now)) {
      partitionsOf(server).forEach(partition -> server.serve(partition.id(), now));
    }
    if (server.ready() && leader().isPresent()) {
      server.syncConfig(() -> partitionsOf(server).map(Partition::id).collect(Collectors.toSet()), cluster.config(),
          now);
    }
  }

  private Stream<Partition> partitionsOf(ReplicaServer server) {
    return cluster.partitions().filter(partition -> partition.has(server.address()));
  }

  private void stepPartition(Partition partition, boolean cures, Instant now) {
    reconfiguration.finishLearning(partition, now);
    if (!cures) {
      return;
    }
    if (partition.primary().filter(cluster::usable).isPresent()) {
      for (var secondary : partition.secondaries()) {
        var server = cluster.replica(secondary);
        if (server.filter(node -> node.downFor(DEAD_SECONDARY_NOTICED, now)
            || node.ready() && node.missesFor(partition.id(), CLOSED_SECONDARY_NOTICED, now)).isPresent()) {
          partition.dropSecondary(secondary, now);
        }
      }
    }
    reconfiguration.curePrimary(partition, now);
  }

  private void tick(Leader current, Instant now) {
    if (effectiveLevel(current).cures()) {
      cluster.partitions().forEach(partition -> reconfiguration.workOff(partition, now));
      for (var table : cluster.tables()) {
        table.partitions().forEach(partition -> reconfiguration.cureSecondary(table, partition, current, now));
      }
    }
    var alive = cluster.replicas().stream().filter(ReplicaServer::alive).map(ReplicaServer::address).toList();
    var balanceable = cluster.healthy() && alive.size() == knownReplicaServers().size();
    current.setPlan(
        balanceable ? BalancePlan.of(cluster.partitions().toList(), alive, !current.onlyPrimaryBalancer) : List.of());
    if (effectiveLevel(current) == MetaLevel.LIVELY) {
      current.plan()
          .forEach(move -> propose(move.partition(), move.type().actions(move.from(), move.to(), move.primary())));
    }
  }

  private void clearQueues() {
    cluster.partitions().forEach(partition -> partition.queue().clear());
  }

  /** Returns the old level. Steady and anything below it drop all proposals that wait. */
  public MetaLevel setLevel(Leader current, MetaLevel level) {
    var old = current.level();
    current.setLevel(level);
    if (level != MetaLevel.LIVELY) {
      clearQueues();
    }
    return old;
  }

  /** Queues the actions for the leader's next tick. Returns {@link #OK}, or {@link #REFUSED} when the partition is unknown or has some already. */
  public String propose(Gpid id, List<Action> actions) {
    var partition = cluster.partition(id);
    if (partition.isEmpty() || !partition.get().queue().isEmpty()) {
      return REFUSED;
    }
    partition.get().queue().addAll(actions);
    return OK;
  }

  /** Does the action now. Returns {@link #OK}, or {@link #REFUSED} when the partition is unknown. */
  public String force(Gpid id, Action action) {
    var partition = cluster.partition(id);
    if (partition.isEmpty()) {
      return REFUSED;
    }
    partition.get().queue().clear();
    partition.get().queue().add(action);
    reconfiguration.workOff(partition.get(), now());
    return OK;
  }

  /**
   * Closes replicas of a running server: all, those of a table, or one. A primary is first taken out of the table. Only a
   * single replica that isn't there gives {@link #NOT_FOUND}.
   */
  public String killPartitions(ReplicaServer server, OptionalInt table, OptionalInt index) {
    var addressed = server.open().stream().filter(id -> table.isEmpty() || id.table() == table.getAsInt())
        .filter(id -> index.isEmpty() || id.index() == index.getAsInt()).toList();
    var inUse = partitionsOf(server).map(Partition::id).filter(addressed::contains).count();
    if (inUse > 0) {
      harmed("kill_partition has closed " + inUse + " replicas in use on " + server.name());
    }
    for (var id : addressed) {
      server.close(id, now());
      cluster.partition(id).filter(partition -> partition.isPrimary(server.address()))
          .ifPresent(partition -> partition.dropPrimary(now()));
    }
    return addressed.isEmpty() && index.isPresent() ? NOT_FOUND : OK;
  }

  /** A server process has started. */
  public void serverStarted(String name, ServerVersion version) {
    server(name).start(version, now());
    if (server(name) instanceof MetaServer meta) {
      observations.metaStarted(now());
      election.joins(meta);
    }
  }

  @Override
  public void ended(String name) {
    var process = server(name);
    process.stop(now());
    if (process instanceof ReplicaServer replica) {
      observations.stopped(replica, cluster);
    } else if (process instanceof MetaServer meta) {
      election.leaves(meta, now());
      observations.metaStopped(now());
    }
    observations.look(cluster);
    countDown();
  }

  /** The leader loses its lock, and with it all settings and proposals. */
  public void leaderLosesLock() {
    election.leaderLosesLock(now());
  }

  /** ZooKeeper can't be reached for this long: there is no leader. */
  public void zookeeperLost(Duration time) {
    election.zookeeperLost(time, now());
  }

  /** A drained server gets a primary back. */
  public void giveBack(Address node) {
    reconfiguration.giveBack(node, now());
  }

  /** From now on no replica catches up with this partition. */
  public void holdBack(Gpid partition) {
    reconfiguration.heldBack.add(partition);
  }

  /** From now on this server never catches up with anything. */
  public void neverLearns(Address node) {
    reconfiguration.slow.add(node);
  }

  public void learnsAgain(Address node) {
    reconfiguration.slow.remove(node);
  }

  /** For how long each partition was without a primary that serves. */
  public Map<Gpid, Duration> withoutPrimary() {
    return new TreeMap<>(availability.withoutPrimary);
  }

  /** For how long each partition had fewer than two live replicas. */
  public Map<Gpid, Duration> withoutTwo() {
    return new TreeMap<>(availability.withoutTwo);
  }

  public Optional<ReplicaServer> replicaNamed(String name) {
    return cluster.replicas().stream().filter(server -> server.name().equals(name)).findFirst();
  }

  public PegasusSnapshot snapshot() {
    var state = leader().map(current -> new PegasusSnapshot.LeaderState(current.server().name(), current.level(),
        current.assignDelayMs, current.addSecondaryMax, current.flowControl, current.onlyMovePrimary,
        current.onlyPrimaryBalancer,
        current.server().livePercentage(), current.blackList));
    var nodes = servers().stream().map(process -> {
      var alive = process instanceof ReplicaServer replica ? replica.alive() : process.running();
      return new PegasusSnapshot.NodeState(process.name(), process.role(), process.version().number(),
          process.running(), alive,
          cluster.primariesOf(process.address()), cluster.replicasOf(process.address()), process.starts());
    }).toList();
    return new PegasusSnapshot(state, nodes, cluster.healthy(), mostDown(),
        Set.copyOf(observations.stoppedWithPrimaries),
        Set.copyOf(observations.stoppedWithReplicas), observations.fewestReplicas, observations.lostPrimary,
        observations.shortestMetaPause);
  }
}

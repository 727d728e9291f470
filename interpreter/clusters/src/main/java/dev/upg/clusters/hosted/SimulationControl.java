package dev.upg.clusters.hosted;

import dev.upg.clusters.script.ScriptServer;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.DirectHost;
import dev.upg.practice.HostProcesses;
import dev.upg.practice.Measurement;
import dev.upg.practice.PracticeState;
import dev.upg.run.clock.TimeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Controls a simulated cluster. */
final class SimulationControl implements ClusterControl {
  private static final Duration POLL = Duration.ofMillis(10);
  /** How often to look for a process that was just started or killed. */
  private static final int POLLS = 1000;
  /** In the cluster's time. */
  private static final int STARTUP_SECONDS = 600;
  private static final int ELECTION_SECONDS = 120;

  private final HostedCluster cluster;
  private final ScriptServer processes;
  private final Map<String, FaultKind> injected = new ConcurrentHashMap<>();
  private final Map<String, HostedCluster.Placement> servers;
  private final ProgramFiles files;
  private final boolean hasClient;

  SimulationControl(HostedCluster cluster) throws IOException {
    this.cluster = cluster;
    this.processes = cluster.processes();
    this.servers = cluster.placements();
    this.hasClient = loss().isPresent();
    this.files = new ProgramFiles(cluster.archive(), cluster.packages().resolve("unpacked"),
        servers.values().stream().map(HostedCluster.Placement::home).toList());
  }

  private Optional<String> currentLeader() {
    return processes.read(cluster::leader);
  }

  @Override
  public Set<Feature> features() {
    var features = EnumSet.complementOf(EnumSet.of(Feature.ELECTIONS, Feature.FREEZES));
    if (!hasClient) {
      features.remove(Feature.WRITES);
    }
    if (!HostProcesses.isSupported()) {
      features.remove(Feature.CRASHES);
    }
    if (!HostProcesses.isSupported() || currentLeader().isEmpty()) {
      features.remove(Feature.LEADERS);
    }
    return features;
  }

  @Override
  public Path scratch() throws IOException {
    return Files.createDirectories(cluster.inventory().resolveSibling("scratch"));
  }

  @Override
  public List<DirectHost> hosts() {
    return cluster.sshHosts().direct();
  }

  @Override
  public DirectHost host(String server) {
    return hosts().stream().filter(host -> servers.get(server).home().startsWith(host.home())).findAny().orElseThrow();
  }

  @Override
  public Map<String, String> nodes() {
    var nodes = new LinkedHashMap<String, String>();
    servers.forEach((name, placement) -> nodes.put(name, placement.node()));
    return nodes;
  }

  @Override
  public PracticeState.Server server(String name) {
    return state().server(name);
  }

  @Override
  public PracticeState state() {
    return cluster.state();
  }

  @Override
  public Optional<String> lostWrites() {
    return loss().filter(Duration::isPositive).map(lost -> TimeText.whole(lost) + " of acknowledged writes were lost");
  }

  private Optional<Duration> loss() {
    return cluster.measurements().stream().filter(one -> one.name().equals("lost-writes")).map(Measurement::total)
        .findAny();
  }

  @Override
  public List<String> faults(String server) {
    return cluster.slowFault(server).isPresent() ? List.of(NEVER_STARTS, SLOW) : List.of(NEVER_STARTS);
  }

  @Override
  public void inject(String fault, String server) {
    injected.put(fault, fault.equals(SLOW) ? cluster.slowFault(server).orElseThrow() : cluster.active.named(fault));
    synchronized (processes.model()) {
      cluster.active.add(injected.get(fault), server);
    }
  }

  @Override
  public boolean hasStruck(String fault) {
    synchronized (processes.model()) {
      return cluster.active.hasStruck(injected.get(fault));
    }
  }

  @Override
  public void heal(String fault, String server) {
    synchronized (processes.model()) {
      cluster.active.remove(injected.get(fault));
      cluster.healed(server);
    }
  }

  @Override
  public void crash(String server) {
    synchronized (processes.model()) {
      processes.table().kill(server);
    }
    awaitProcess(server, false);
  }

  @Override
  public void start(Collection<String> wanted) throws IOException, InterruptedException {
    for (var server : servers.keySet().stream().filter(wanted::contains).toList()) {
      if (!hasProcess(server)) {
        cluster.launch(server);
        awaitProcess(server, true);
      }
      for (int second = 0; second < STARTUP_SECONDS && hasProcess(server) && !server(server).running(); second++) {
        cluster.clock.sleepAtWork(Duration.ofSeconds(1));
      }
    }
  }

  /** None of the simulated databases can hand over leadership, so the leader crashes and is started again after the election. */
  @Override
  public boolean moveLeader() throws IOException, InterruptedException {
    var old = currentLeader();
    if (old.isEmpty()) {
      return false;
    }
    crash(old.get());
    awaitLeaderOtherThan(old.get());
    start(List.of(old.get()));
    return awaitLeaderOtherThan(old.get());
  }

  private boolean awaitLeaderOtherThan(String old) throws InterruptedException {
    for (int second = 0; second < ELECTION_SECONDS; second++) {
      if (!currentLeader().orElse(old).equals(old)) {
        return true;
      }
      cluster.clock.sleepAtWork(Duration.ofSeconds(1));
    }
    return false;
  }

  private void awaitProcess(String server, boolean exists) {
    for (int poll = 0; poll < POLLS && hasProcess(server) != exists; poll++) {
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  private boolean hasProcess(String server) {
    return processes.read(() -> processes.table().has(server));
  }

  @Override
  public void install(String server, boolean newVersion) throws IOException {
    files.install(servers.get(server).home(), newVersion);
  }

  @Override
  public void repairData() throws IOException {
    cluster.repairData();
  }
}

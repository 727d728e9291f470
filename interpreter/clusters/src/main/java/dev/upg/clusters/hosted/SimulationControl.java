package dev.upg.clusters.hosted;

import dev.upg.clusters.script.ProcessTable;
import dev.upg.clusters.script.ScriptServer;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.DirectHost;
import dev.upg.practice.HostProcesses;
import dev.upg.practice.Measurement;
import dev.upg.practice.PracticeState;
import dev.upg.run.clock.Clock;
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

/** Controls a simulated cluster. Each database says how its servers are started, and which of its faults a rehearsal uses. */
public abstract class SimulationControl<F extends Enum<F> & FaultKind>
    implements
      ClusterControl,
      ScriptServer.Launcher {
  private static final Duration POLL = Duration.ofMillis(10);
  /** How often to look for a process that was just started or killed. */
  private static final int POLLS = 1000;
  /** In the cluster's time. */
  private static final int STARTUP_SECONDS = 600;
  private static final int ELECTION_SECONDS = 120;

  /** @param home where its package is unpacked */
  public record Placement(String node, Path home) {}

  private final HostedCluster cluster;
  private final Clock clock;
  private final Object model;
  private final ProcessTable processes;
  private final ActiveFaults<F> active;
  private final Map<String, F> injected = new ConcurrentHashMap<>();
  private final Map<String, Placement> servers;
  private final ProgramFiles files;
  private final boolean hasClient;

  /**
   * @param model its monitor guards the processes and the faults
   * @param servers in the order in which they can be started
   */
  protected SimulationControl(HostedCluster cluster, Clock clock, Object model, ProcessTable processes,
      ActiveFaults<F> active,
      Map<String, Placement> servers) throws IOException {
    this.cluster = cluster;
    this.clock = clock;
    this.model = model;
    this.processes = processes;
    this.active = active;
    this.servers = servers;
    this.hasClient = loss().isPresent();
    this.files = new ProgramFiles(Path.of(cluster.parameters().get("archive")), cluster.packages().resolve("unpacked"),
        servers.values().stream().map(Placement::home).toList());
  }

  /** The database's faults for {@link #NEVER_STARTS} and {@link #SLOW}, as far as they apply to this server. */
  protected abstract Map<String, F> faultsOf(String server);

  /** The server that leads now, if others could take over. The caller holds the model's monitor. */
  protected abstract Optional<String> leader();

  private Optional<String> currentLeader() {
    state();
    synchronized (model) {
      return leader();
    }
  }

  @Override
  public Set<Feature> features() {
    var features = EnumSet.allOf(Feature.class);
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
    return faultsOf(server).keySet().stream().sorted().toList();
  }

  @Override
  public void inject(String fault, String server) {
    synchronized (model) {
      injected.put(fault, faultsOf(server).get(fault));
      active.add(injected.get(fault), server);
    }
  }

  @Override
  public boolean hasStruck(String fault) {
    synchronized (model) {
      return active.hasStruck(injected.get(fault));
    }
  }

  @Override
  public void heal(String fault, String server) {
    synchronized (model) {
      active.remove(injected.get(fault));
    }
  }

  @Override
  public void crash(String server) {
    synchronized (model) {
      if (processes.has(server)) {
        processes.kill(server);
      }
    }
    awaitProcess(server, false);
  }

  @Override
  public void start(Collection<String> wanted) throws IOException, InterruptedException {
    for (var server : servers.keySet().stream().filter(wanted::contains).toList()) {
      if (!hasProcess(server)) {
        launch(server);
        awaitProcess(server, true);
      }
      for (int second = 0; second < STARTUP_SECONDS && hasProcess(server) && !server(server).running(); second++) {
        clock.sleepAtWork(Duration.ofSeconds(1));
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
      clock.sleepAtWork(Duration.ofSeconds(1));
    }
    return false;
  }

  private void awaitProcess(String server, boolean exists) {
    for (int poll = 0; poll < POLLS && hasProcess(server) != exists; poll++) {
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  private boolean hasProcess(String server) {
    // Asking for the state makes the model notice the processes that have exited.
    state();
    synchronized (model) {
      return processes.has(server);
    }
  }

  @Override
  public void install(String server, boolean newVersion) throws IOException {
    files.install(servers.get(server).home(), newVersion);
  }
}

package dev.upg.clusters.openmldb;

import dev.upg.clusters.hosted.FaultKind;
import dev.upg.clusters.hosted.HostedCluster;
import dev.upg.clusters.openmldb.client.Site;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Job;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.PartitionId;
import dev.upg.clusters.openmldb.model.Role;
import dev.upg.clusters.openmldb.model.Tablet;
import dev.upg.clusters.port.TcpPort;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.practice.CommandWatcher;
import dev.upg.practice.Measurement;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A practice OpenMLDB cluster: three hosts with the components of one version, an application that writes, the package of another
 * version and its Spark distribution.
 */
public final class OpenmldbPractice extends HostedCluster {
  private final OpenmldbLayout layout;
  private final OpenmldbModel model;
  private final ProcessController processes;
  private final OpenmldbFaults faults;
  private final Path spark;
  private final Installation installation;

  /**
   * Brings it up.
   *
   * @throws IllegalArgumentException for an unknown fault; the message is for the user
   * @throws IOException when the machine lacks what is needed
   */
  public OpenmldbPractice(OpenmldbLayout layout, PracticeOptions options) throws IOException {
    super(layout, options.clock(), Fault.ALL.parse(options.faults(), layout));
    this.layout = layout;
    try {
      model = layout.model(layout.components(), active, clock.now());
      faults = new OpenmldbFaults(active, layout.from(), model);
      var zookeeper = keep(TcpPort.zookeeper()).address();
      var hosts = bringUpHosts(CommandWatcher.NONE, options.rehearsal());
      var site = new Site(zookeeper, OpenmldbLayout.ROOT, ZoneId.systemDefault());
      installation = new Installation(hosts, zookeeper, active);
      place(model.servers().stream().map(this::placement).toList());
      processes = serveWith(new ProcessController(model, clock, faults, spool(), site, installation));
      for (var name : layout.hosts()) {
        identify(name, name);
      }
      for (var component : model.servers()) {
        installation.install(component);
      }
      // Not before: a shell reads its script as it goes, and some may share their files.
      for (var component : model.servers()) {
        launch(component.name());
      }
      processes.awaitStarts("components");
      installation.mislead();
      offer(Installation.pack(packages(), layout.to()));
      spark = Installation.packSpark(packages(), layout.to());
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** The inventory has a node for each component, of which several are on one host. */
  private Placement placement(Component component) {
    var place = OpenmldbLayout.place(component.name());
    return new Placement(place.name(), place.name(), place.role().word(), sshHosts().host(place.host()),
        installation.home(place), List.of("endpoint=" + component.endpoint()));
  }

  @Override
  protected void launch(String server) throws IOException {
    boolean monitored = active.has(Fault.MON) || active.concerns(Fault.MON_REVIVES, server);
    installation.start(OpenmldbLayout.place(server), monitored);
  }

  @Override
  protected Optional<String> leader() {
    return model.leader().map(Component::name);
  }

  @Override
  protected Optional<FaultKind> slowFault(String server) {
    return model.server(server).role() == Role.TABLET ? Optional.of(Fault.LAGS) : Optional.empty();
  }

  @Override
  public Map<String, String> parameters() {
    return Map.of("version", layout.to().number(), "archive", archive().toString(), "spark", spark.toString());
  }

  @Override
  public List<Measurement> measurements() {
    return processes.read(() -> {
      var lost = new TreeMap<String, Duration>();
      model.lostRows().forEach((id, rows) -> lost.put(name(id), Duration.ofSeconds(rows)));
      var without = new TreeMap<String, Duration>();
      model.withoutLeader().forEach((id, time) -> without.put(name(id), time));
      return List.of(new Measurement("without-leader", "partitions without a serving leader", without),
          new Measurement("acknowledged-writes", "seconds of acknowledged writes, summed over partitions",
              Map.of("all", Duration.ofSeconds(model.acknowledgedRows()))),
          new Measurement("lost-writes", "seconds of acknowledged writes lost", lost));
    });
  }

  /** {@code trans.1}. */
  private String name(PartitionId id) {
    return model.table(id).name() + "." + id.pid();
  }

  @Override
  public PracticeState state() {
    return processes.read(() -> {
      var settings = new TreeMap<>(Map.of("auto_failover", String.valueOf(model.autoFailover())));
      tablets().filter(Tablet::refusesWrites)
          .forEach(one -> settings.put(one.component().name() + " mode", "follower"));
      return state(settings, model.health().isWhole());
    });
  }

  @Override
  public List<String> remarks() {
    synchronized (model) {
      return model.job().filter(Job::hasDied).isPresent()
          ? Stream.concat(faults.idle().stream(), Stream.of("a job was killed when its taskmanager stopped")).toList()
          : faults.idle();
    }
  }

  @Override
  protected void repairData() throws IOException {
    // The next resume shows whether it helped, so the exit status is ignored.
    ScriptFiles.run("sh", "-c", """
        cd "$1" && zookeeper=$(grep -E '^--zk_(cluster|root_path)=' conf/nameserver.flags) &&
        python3 tools/openmldb_ops.py --openmldb_bin_path=./bin/openmldb $zookeeper --cmd=recoverdata &&
        ./bin/openmldb $zookeeper --role=ns_client --interactive=false --cmd='deleteop failed' || true
        """, "recover", placements().get(OpenmldbLayout.names(Role.NAMESERVER).getFirst()).home().toString());
  }

  /** A look behind the curtain, for tests. */
  public OpenmldbSnapshot snapshot() {
    return processes.read(() -> {
      var leaders = new LinkedHashMap<String, String>();
      var replicas = new LinkedHashMap<String, Integer>();
      for (var table : model.tables()) {
        for (var partition : table.partitions()) {
          partition.leader().ifPresent(leader -> leaders.put(name(partition.id()), leader.endpoint()));
          replicas.put(name(partition.id()), partition.replicas().size());
        }
      }
      var lost = new LinkedHashMap<String, Long>();
      model.lostRows().forEach((id, rows) -> lost.put(name(id), rows));
      return new OpenmldbSnapshot(leader(), leaders, replicas, model.acknowledgedRows(),
          lost, tablets().flatMap(tablet -> tablet.copies().entrySet().stream())
              .filter(copy -> copy.getValue().isDiverged()).map(copy -> name(copy.getKey())).toList(),
          model.halfStoredRows());
    });
  }

  private Stream<Tablet> tablets() {
    return model.of(Role.TABLET).stream().flatMap(one -> model.tablet(one.endpoint()).stream());
  }
}

package dev.upg.clusters.openmldb;

import dev.upg.clusters.host.SshHosts;
import dev.upg.clusters.hosted.HostedCluster;
import dev.upg.clusters.hosted.InventoryText;
import dev.upg.clusters.hosted.SimulationControl;
import dev.upg.clusters.openmldb.client.Site;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Job;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.PartitionId;
import dev.upg.clusters.openmldb.model.Role;
import dev.upg.clusters.openmldb.model.Tablet;
import dev.upg.clusters.port.ZookeeperPort;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.practice.ClusterControl;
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
  private final PracticeOptions options;
  private final Path archive;
  private final Path spark;
  private final Installation installation;

  /**
   * Brings it up.
   *
   * @throws IllegalArgumentException for an unknown fault; the message is for the user
   * @throws IOException when the machine lacks what is needed
   */
  public OpenmldbPractice(OpenmldbLayout layout, PracticeOptions options) throws IOException {
    super(layout.description());
    this.layout = layout;
    this.options = options;
    try {
      model = layout.model(layout.components(), options.faults(),
          options.clock().now());
      faults = new OpenmldbFaults(options.faults(), layout.from().build(), model);
      var zookeeper = keep(new ZookeeperPort()).hosts();
      var hosts = bringUpHosts(OpenmldbLayout.hosts(), options.watcher(), options.rehearsal());
      var site = new Site(zookeeper, OpenmldbLayout.ROOT, ZoneId.systemDefault());
      installation = new Installation(hosts, zookeeper, faults);
      processes = keep(new ProcessController(model, options.clock(), faults, spool(), site, installation));
      for (var name : OpenmldbLayout.hosts()) {
        identify(name, name);
      }
      for (var component : model.components()) {
        installation.install(component);
      }
      // Not before: a shell reads its script as it goes, and some may share their files.
      for (var component : model.components()) {
        installation.start(OpenmldbLayout.place(component.name()), isMonitored(component.name()));
      }
      processes.awaitStarts("components");
      installation.mislead();
      archive = Installation.pack(packages(), layout.to().build(), faults.has(Fault.CORRUPT_PACKAGE));
      spark = Installation.packSpark(packages(), layout.to().build());
      inventory(inventoryText(hosts));
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private boolean isMonitored(String component) {
    return faults.has(Fault.MON) || faults.concerns(Fault.MON_REVIVES, component);
  }

  @Override
  public Map<String, String> parameters() {
    return Map.of("version", layout.to().build().number(), "archive", archive.toString(), "spark", spark.toString());
  }

  @Override
  public List<Measurement> measurements() {
    synchronized (model) {
      processes.catchUp();
      var lost = new TreeMap<String, Duration>();
      model.lostRows().forEach((id, rows) -> lost.put(name(id), Duration.ofSeconds(rows)));
      var without = new TreeMap<String, Duration>();
      model.withoutLeader().forEach((id, time) -> without.put(name(id), time));
      return List.of(new Measurement("without-leader", "partitions without a serving leader", without),
          new Measurement("acknowledged-writes", "seconds of acknowledged writes, summed over partitions",
              Map.of("all", Duration.ofSeconds(model.acknowledgedRows()))),
          new Measurement("lost-writes", "seconds of acknowledged writes lost", lost));
    }
  }

  /** {@code trans.1}. */
  private String name(PartitionId id) {
    return model.tables().stream().filter(table -> table.tid() == id.tid()).findFirst().orElseThrow().name() + "."
        + id.pid();
  }

  @Override
  public PracticeState state() {
    synchronized (model) {
      processes.catchUp();
      var settings = new TreeMap<>(Map.of("auto_failover", String.valueOf(model.autoFailover())));
      tablets().filter(Tablet::refusesWrites)
          .forEach(one -> settings.put(one.component().name() + " mode", "follower"));
      return new PracticeState(
          model.components().stream().map(one -> new PracticeState.Server(one.name(), one.build().number(),
              one.isServing(), one.starts())).toList(),
          settings, model.isWhole(), model.mostDown());
    }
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
  public ClusterControl control() throws IOException {
    var servers = new LinkedHashMap<String, SimulationControl.Placement>();
    OpenmldbLayout.places().forEach(
        place -> servers.put(place.name(), new SimulationControl.Placement(place.name(), installation.home(place))));
    return new SimulationControl<Fault>(this, options.clock(), model, processes.table(), faults.active(), servers) {

      @Override
      public void launch(String server) throws IOException {
        installation.start(OpenmldbLayout.place(server), isMonitored(server));
      }

      @Override
      protected Optional<String> leader() {
        return model.leader().map(Component::name);
      }

      @Override
      protected Map<String, Fault> faultsOf(String server) {
        return OpenmldbLayout.names(Role.TABLET).contains(server)
            ? Map.of(NEVER_STARTS, Fault.NEVER_STARTS, SLOW, Fault.LAGS)
            : Map.of(NEVER_STARTS, Fault.NEVER_STARTS);
      }

      @Override
      public void repairData() throws IOException {
        // The next resume shows whether it helped, so the exit status is ignored.
        ScriptFiles.run("sh", "-c", """
            cd "$1" && zookeeper=$(grep -E '^--zk_(cluster|root_path)=' conf/nameserver.flags) &&
            python3 tools/openmldb_ops.py --openmldb_bin_path=./bin/openmldb $zookeeper --cmd=recoverdata &&
            ./bin/openmldb $zookeeper --role=ns_client --interactive=false --cmd='deleteop failed' || true
            """, "recover", servers.get(OpenmldbLayout.names(Role.NAMESERVER).getFirst()).home().toString());
      }
    };
  }

  /** A look behind the curtain, for tests. */
  public OpenmldbSnapshot snapshot() {
    synchronized (model) {
      processes.catchUp();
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
      return new OpenmldbSnapshot(model.leader().map(Component::name), leaders, replicas, model.acknowledgedRows(),
          lost, tablets().flatMap(tablet -> tablet.copies().entrySet().stream())
              .filter(copy -> copy.getValue().isDiverged()).map(copy -> name(copy.getKey())).toList());
    }
  }

  private Stream<Tablet> tablets() {
    return model.of(Role.TABLET).stream().flatMap(one -> model.tablet(one.endpoint()).stream());
  }

  /** The inventory: a node for each component, of which several are on one host. */
  private InventoryText inventoryText(SshHosts hosts) {
    var text = new InventoryText(layout.description());
    for (var role : Role.values()) {
      text.group(role.word());
      for (var component : model.of(role)) {
        var place = OpenmldbLayout.place(component.name());
        text.node(component.name(), hosts.host(place.host()), installation.home(place),
            "endpoint=" + component.endpoint());
      }
    }
    return text;
  }
}

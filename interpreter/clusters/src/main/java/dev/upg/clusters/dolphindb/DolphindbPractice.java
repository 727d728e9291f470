package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.DolphindbSnapshot.NodeState;
import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.model.Storage;
import dev.upg.clusters.host.SshHosts;
import dev.upg.clusters.hosted.HostedCluster;
import dev.upg.clusters.hosted.InventoryText;
import dev.upg.clusters.hosted.SimulationControl;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.Measurement;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A practice DolphinDB: hosts with nodes of one version, the package of another one, and a writer where there are data nodes. */
public final class DolphindbPractice extends HostedCluster {
  private final DolphindbLayout layout;
  private final DolphindbModel model;
  private final ProcessController processes;
  private final PracticeOptions options;
  private final Path archive;
  private final Path plugins;
  private final DolphindbFaults faults;
  private final Optional<Writer> writer;

  /**
   * Brings it up.
   *
   * @throws IllegalArgumentException for an unknown fault; the message is for the user
   * @throws IOException when the machine lacks what is needed
   */
  public DolphindbPractice(DolphindbLayout layout, PracticeOptions options) throws IOException {
    super(layout.description());
    this.layout = layout;
    this.options = options;
    try {
      faults = new DolphindbFaults(options.faults(), layout);
      var members = layout.members();
      model = layout.model(members, options.clock().now());
      var hosts = bringUpHosts(layout.hosts(), options.watcher(), options.rehearsal());
      processes = keep(new ProcessController(model, options.clock(), faults, spool(),
          new Machines(hosts, options.clock(), faults::licensedVersion)));
      for (var name : layout.hosts()) {
        Installation.write(Installation.server(hosts.host(name).folder()), layout.from(), Installation.LICENSE);
        identify(name, name);
      }
      start(hosts, members, faults.controllerSettings());
      processes.awaitStarts("nodes");
      archive = Installation.pack(packages(), layout.to(), faults.corruptsPackage());
      plugins = Installation.packPlugins(packages(), faults.plugins(layout.to()));
      inventory(inventoryText(hosts));
      var ports = model.of(Mode.DATANODE).stream().map(Member::port).toList();
      writer = ports.isEmpty() ? Optional.empty() : Optional.of(keep(new Writer(ports, options.clock())));
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private static void start(SshHosts hosts, List<Member> members, String controllerSettings) throws IOException {
    for (var host : hosts.hosts()) {
      var server = Installation.server(host.folder());
      var own = members.stream().filter(member -> member.host().equals(host.name())).map(Member::mode).toList();
      if (own.contains(Mode.SINGLE)) {
        Installation.configureSingle(server, members.getFirst());
        Installation.start(server, "startSingle.sh");
      } else {
        Installation.configure(server, host.name(), members);
        if (own.contains(Mode.CONTROLLER)) {
          Files.writeString(server.resolve("clusterDemo/config/controller.cfg"), controllerSettings,
              StandardOpenOption.APPEND);
          Installation.start(server.resolve("clusterDemo"), "startController.sh");
        }
        Installation.start(server.resolve("clusterDemo"), "startAgent.sh");
      }
    }
  }

  /** The documentation's example is outside its own guarantee, so a person would have to accept that. */
  @Override
  public Map<String, String> parameters() {
    return Map.of("version", layout.to().number(), "archive", archive.toString(), "password", ServedNode.PASSWORD,
        "plugin_archive", plugins.toString(),
        "compatibility", "accept", "allow_incompatible", "true", "outage", "accept", "database", "dfs://stock", "table",
        "stock");
  }

  @Override
  public List<Measurement> measurements() {
    if (writer.isEmpty()) {
      return List.of();
    }
    var lost = new LinkedHashMap<String, Duration>();
    snapshot().missing().forEach(id -> lost.put("row " + id, Duration.ofSeconds(1)));
    return List.of(
        new Measurement("longest-pause", "longest write outage",
            Map.of("writer", writer.get().longestPause())),
        new Measurement("lost-writes", "seconds of acknowledged writes lost", lost));
  }

  @Override
  public PracticeState state() {
    var snapshot = snapshot();
    var settings = new LinkedHashMap<String, String>();
    snapshot.suspended().forEach(controller -> settings.put(controller, "recovery suspended"));
    snapshot.restartIntervals()
        .forEach((controller, seconds) -> settings.put(controller + " datanodeRestartInterval", seconds.toString()));
    return new PracticeState(
        snapshot.nodes().stream()
            .map(node -> new PracticeState.Server(node.alias(), node.version(), node.serves(), node.starts())).toList(),
        settings, snapshot.healthy(), snapshot.mostDown());
  }

  @Override
  public List<String> remarks() {
    synchronized (model) {
      return faults.active().idle();
    }
  }

  @Override
  public ClusterControl control() throws IOException {
    var servers = new LinkedHashMap<String, SimulationControl.Placement>();
    Stream.of(Mode.SINGLE, Mode.CONTROLLER, Mode.AGENT, Mode.DATANODE).flatMap(mode -> model.of(mode).stream())
        .forEach(member -> servers.put(member.alias(),
            new SimulationControl.Placement(member.host(), Installation.server(homes().get(member.host())))));
    return new SimulationControl<Fault>(this, options.clock(), model, processes.table(), faults.active(), servers) {

      @Override
      public void launch(String server) throws IOException {
        var home = servers.get(server).home();
        switch (model.member(server).mode()) {
          case SINGLE -> Installation.start(home, "startSingle.sh");
          case CONTROLLER -> Installation.start(home.resolve("clusterDemo"), "startController.sh");
          case AGENT -> Installation.start(home.resolve("clusterDemo"), "startAgent.sh");
          default -> {
            synchronized (model) {
              processes.startDataNode(model.member(server));
            }
          }
        }
      }

      @Override
      protected Optional<String> leader() {
        return model.leader().filter(any -> layout.controllers().size() > 1).map(Member::alias);
      }

      @Override
      protected Map<String, Fault> faultsOf(String server) {
        return layout.stores().contains(server)
            ? Map.of(NEVER_STARTS, Fault.NEVER_STARTS, SLOW, Fault.SLOW_DATA_NODE)
            : Map.of(NEVER_STARTS, Fault.NEVER_STARTS);
      }
    };
  }

  /** A look behind the curtain, for tests. */
  public DolphindbSnapshot snapshot() {
    // First what was acknowledged: a row that comes meanwhile isn't missing.
    var acknowledged = writer.map(Writer::acknowledgedIds).orElse(List.of());
    synchronized (model) {
      processes.catchUp();
      var storage = model.storage();
      var kept = storage.kept();
      boolean healthy = storage.chunks().stream().allMatch(
          chunk -> !storage.isRecovering(chunk) && storage.live(chunk).size() >= Storage.REPLICATION_FACTOR);
      return new DolphindbSnapshot(
          model.members().stream().map(member -> new NodeState(member.alias(), member.host(), member.isUp(),
              member.version().split(" ")[0], member.starts())).toList(),
          model.leader().map(Member::alias), model.elections(), model.mostDown(), healthy,
          model.of(Mode.CONTROLLER).stream().filter(Member::recoverySuspended).map(Member::alias).toList(),
          model.of(Mode.CONTROLLER).stream().collect(Collectors.toMap(Member::alias, Member::restartInterval)),
          acknowledged.size(), acknowledged.stream().filter(id -> !kept.contains(id)).collect(Collectors.toList()));
    }
  }

  /** The inventory: a node for each host. */
  private InventoryText inventoryText(SshHosts hosts) {
    var text = new InventoryText(layout.description());
    text.group(layout.form().isCluster() ? Form.CLUSTER_GROUP : Form.SINGLE_GROUP);
    hosts.hosts().forEach(host -> text.node(host.name(), host, Installation.server(host.folder())));
    return text;
  }
}

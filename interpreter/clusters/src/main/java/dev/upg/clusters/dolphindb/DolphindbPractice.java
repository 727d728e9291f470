package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.DolphindbSnapshot.NodeState;
import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.script.Site;
import dev.upg.clusters.hosted.FaultKind;
import dev.upg.clusters.hosted.HostedCluster;
import dev.upg.practice.CommandWatcher;
import dev.upg.practice.Measurement;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeState;
import dev.upg.practice.SshHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A practice DolphinDB: hosts with nodes of one version, the package of another one, and a writer where there are data nodes. */
public final class DolphindbPractice extends HostedCluster {
  private final DolphindbLayout layout;
  private final DolphindbModel model;
  private final ProcessController processes;
  private final Path plugins;
  private final Optional<Writer> writer;

  /**
   * Brings it up.
   *
   * @throws IllegalArgumentException for an unknown fault; the message is for the user
   * @throws IOException when the machine lacks what is needed
   */
  public DolphindbPractice(DolphindbLayout layout, PracticeOptions options) throws IOException {
    super(layout, options.clock(), Fault.ALL.parse(options.faults(), layout));
    this.layout = layout;
    try {
      var faults = new DolphindbFaults(active, layout.from());
      model = layout.model(layout.members(), clock.now());
      var hosts = bringUpHosts(CommandWatcher.NONE, options.rehearsal());
      place(model.servers().stream().map(member -> placement(member, hosts.host(member.host()))).toList());
      var site = new Site(member -> placements().get(member.name()).home(), clock, faults::licensedVersion);
      processes = serveWith(new ProcessController(model, clock, faults, spool(), site));
      for (var host : hosts.hosts()) {
        var server = Installation.server(host.folder());
        Installation.write(server, layout.from(), Site.LICENSE);
        Installation.configure(server, host.name(), model.servers(), faults.controllerSettings());
        identify(host.name(), host.name());
      }
      for (var member : model.servers()) {
        // An agent starts its data node.
        if (member.role() != Mode.DATANODE) {
          launch(member.name());
        }
      }
      processes.awaitStarts("nodes");
      offer(Installation.pack(packages(), layout.to()));
      plugins = Installation.packPlugins(packages(), faults.plugins(layout.to()));
      var ports = model.of(Mode.DATANODE).stream().map(Member::port).toList();
      writer = ports.isEmpty() ? Optional.empty() : Optional.of(keep(new Writer(ports, clock)));
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** The inventory has a node for each host. */
  private Placement placement(Member member, SshHost host) {
    return new Placement(member.name(), host.name(), layout.form().isCluster() ? Form.CLUSTER_GROUP : Form.SINGLE_GROUP,
        host, Installation.server(host.folder()), List.of());
  }

  @Override
  protected void launch(String server) throws IOException {
    var home = placements().get(server).home();
    switch (model.server(server).role()) {
      case SINGLE -> Installation.start(home, "startSingle.sh");
      case CONTROLLER -> Installation.start(home.resolve("clusterDemo"), "startController.sh");
      case AGENT -> Installation.start(home.resolve("clusterDemo"), "startAgent.sh");
      case DATANODE -> {
        synchronized (model) {
          processes.startDataNode(model.server(server));
        }
      }
    }
  }

  @Override
  protected Optional<String> leader() {
    return model.leader().filter(any -> layout.controllers().size() > 1).map(Member::name);
  }

  @Override
  protected Optional<FaultKind> slowFault(String server) {
    return layout.stores().contains(server) ? Optional.of(Fault.SLOW_DATA_NODE) : Optional.empty();
  }

  /** The documentation's example is outside its own guarantee, so a person would have to accept that. */
  @Override
  public Map<String, String> parameters() {
    return Map.of("version", layout.to().number(), "archive", archive().toString(), "password", ServedNode.PASSWORD,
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
    return processes.read(() -> {
      var settings = new LinkedHashMap<String, String>();
      for (var controller : model.of(Mode.CONTROLLER)) {
        if (controller.recoverySuspended()) {
          settings.put(controller.name(), "recovery suspended");
        }
        settings.put(controller.name() + " datanodeRestartInterval", String.valueOf(controller.restartInterval()));
      }
      return state(settings, model.storage().isHealthy());
    });
  }

  /** A look behind the curtain, for tests. */
  public DolphindbSnapshot snapshot() {
    // First what was acknowledged: a row that comes meanwhile isn't missing.
    var acknowledged = writer.map(Writer::acknowledgedIds).orElse(List.of());
    return processes.read(() -> {
      var kept = model.storage().kept();
      return new DolphindbSnapshot(
          model.servers().stream().map(member -> new NodeState(member.name(), member.host(), member.serves(),
              member.versionNumber(), member.starts())).toList(),
          model.leader().map(Member::name), model.elections(), model.mostDown(), model.storage().isHealthy(),
          model.of(Mode.CONTROLLER).stream().filter(Member::recoverySuspended).map(Member::name).toList(),
          model.of(Mode.CONTROLLER).stream().collect(Collectors.toMap(Member::name, Member::restartInterval)),
          acknowledged.size(), acknowledged.stream().filter(id -> !kept.contains(id)).toList());
    });
  }
}

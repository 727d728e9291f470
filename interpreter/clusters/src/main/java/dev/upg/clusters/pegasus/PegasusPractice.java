package dev.upg.clusters.pegasus;

import dev.upg.clusters.host.SshHosts;
import dev.upg.clusters.hosted.HostedCluster;
import dev.upg.clusters.hosted.InventoryText;
import dev.upg.clusters.hosted.SimulationControl;
import dev.upg.clusters.pegasus.model.Gpid;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.PegasusSnapshot;
import dev.upg.clusters.pegasus.model.Role;
import dev.upg.clusters.port.ZookeeperPort;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.Measurement;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A practice Pegasus cluster: a server of one version on each host, and the package of another. */
public final class PegasusPractice extends HostedCluster {
  private final PegasusLayout layout;
  private final PegasusModel model;
  private final ProcessController processes;
  private final PegasusFaults faults;
  private final PracticeOptions options;
  private final Path archive;
  private final Path tools;

  /**
   * Brings it up: in well under two seconds.
   *
   * @throws IllegalArgumentException for an unknown fault; the message is for the user
   * @throws IOException when the machine lacks what is needed
   */
  public PegasusPractice(PegasusLayout layout, PracticeOptions options) throws IOException {
    super(layout.description());
    this.layout = layout;
    this.options = options;
    try {
      var asked = PegasusFaults.parse(options.faults(), layout);
      var zookeeper = keep(new ZookeeperPort());
      model = layout.model(zookeeper.hosts(), PegasusFaults.tables(asked), options.clock().now());
      faults = new PegasusFaults(model, layout.from().version(), asked);
      var installation = new Installation(layout.metaServers(), zookeeper.hosts());
      var hosts = bringUpHosts(layout.names(), faults.and(options.watcher()), options.rehearsal());
      processes = keep(
          new ProcessController(model, options.clock(), faults, spool(), layout.nodes().size(), this::startServer));
      for (var node : layout.nodes()) {
        var home = Installation.home(hosts.host(node.name()).folder());
        installation.write(home, layout.from().version());
        Installation.writePort(home, node);
        identify(node.name(), node.name() + " " + node.role().word());
        Installation.start(home, node);
      }
      tools = Installation.tools(hosts.host(layout.names().getFirst()).folder());
      installation.write(tools, layout.tools().version());
      archive = installation.pack(packages(), layout.to().version(), asked.has(Fault.CORRUPT_PACKAGE));
      inventory(inventoryText(hosts));
      processes.awaitStarts("servers");
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private void startServer(String name) throws IOException {
    Installation.start(Installation.home(homes().get(name)), layout.nodes().get(layout.names().indexOf(name)));
  }

  @Override
  public Map<String, String> parameters() {
    return Map.of("version", layout.to().version().number(), "archive", archive.toString(), "flushed", "yes", "tools",
        tools.toString());
  }

  @Override
  public List<Measurement> measurements() {
    synchronized (model) {
      processes.catchUp();
      return List.of(
          measurement("without-primary", "partitions without a primary", model.withoutPrimary()),
          measurement("without-two-replicas", "partitions with fewer than two live replicas", model.withoutTwo()));
    }
  }

  @Override
  public List<String> remarks() {
    return faults.idle();
  }

  private static Measurement measurement(String name, String title, Map<Gpid, Duration> times) {
    var parts = new LinkedHashMap<String, Duration>();
    times.forEach((partition, time) -> parts.put(partition.toString(), time));
    return new Measurement(name, title, parts);
  }

  @Override
  public PracticeState state() {
    var snapshot = snapshot();
    return new PracticeState(
        snapshot.nodes().stream()
            .map(node -> new PracticeState.Server(node.name(), node.version(), node.running(), node.starts())).toList(),
        snapshot.leader().map(PegasusSnapshot.LeaderState::settings).orElse(Map.of()), snapshot.healthy(),
        snapshot.mostDown());
  }

  @Override
  public ClusterControl control() throws IOException {
    var servers = new LinkedHashMap<String, SimulationControl.Placement>();
    layout.names().forEach(
        name -> servers.put(name, new SimulationControl.Placement(name, Installation.home(homes().get(name)))));
    return new SimulationControl<Fault>(this, options.clock(), model, processes.table(), faults.active(), servers) {

      @Override
      public void launch(String server) throws IOException {
        startServer(server);
      }

      @Override
      protected Optional<String> leader() {
        return model.leader().map(leader -> leader.server().name());
      }

      @Override
      protected Map<String, Fault> faultsOf(String server) {
        return layout.names(Role.REPLICA).contains(server)
            ? Map.of(NEVER_STARTS, Fault.NEVER_STARTS, SLOW, Fault.LEARNING_STALLS)
            : Map.of(NEVER_STARTS, Fault.NEVER_STARTS);
      }

      @Override
      public void heal(String fault, String server) {
        super.heal(fault, server);
        synchronized (model) {
          model.learnsAgain(model.process(server).address());
        }
      }
    };
  }

  /** From its next stop until its next start, calls to this server time out, as after a power loss. For tests. */
  public void losePower(String server) {
    synchronized (model) {
      model.process(server).losePower();
    }
  }

  /** A look behind the curtain, for tests. */
  public PegasusSnapshot snapshot() {
    synchronized (model) {
      processes.catchUp();
      return model.snapshot();
    }
  }

  /** The inventory: a node for each server. */
  private InventoryText inventoryText(SshHosts hosts) {
    var text = new InventoryText(layout.description());
    for (var role : Role.values()) {
      text.group(role.word());
      for (var node : layout.nodes(role)) {
        var host = hosts.host(node.name());
        text.node(node.name(), host, Installation.home(host.folder()), "port=" + node.address().port());
      }
    }
    return text;
  }
}

package dev.upg.clusters.pegasus;

import dev.upg.clusters.hosted.FaultKind;
import dev.upg.clusters.hosted.HostedCluster;
import dev.upg.clusters.pegasus.model.Gpid;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.PegasusSnapshot;
import dev.upg.clusters.pegasus.model.Placement;
import dev.upg.clusters.port.TcpPort;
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

/** A practice Pegasus cluster: a server of one version on each host, and the package of another. */
public final class PegasusPractice extends HostedCluster {
  private final PegasusLayout layout;
  private final PegasusModel model;
  private final ProcessController processes;
  private final Path tools;

  /**
   * Brings it up: in well under two seconds.
   *
   * @throws IllegalArgumentException for an unknown fault; the message is for the user
   * @throws IOException when the machine lacks what is needed
   */
  public PegasusPractice(PegasusLayout layout, PracticeOptions options) throws IOException {
    super(layout, options.clock(), Fault.ALL.parse(options.faults(), layout));
    this.layout = layout;
    try {
      var zookeeper = keep(TcpPort.zookeeper()).address();
      model = layout.model(zookeeper, active, clock.now());
      var faults = new PegasusFaults(model, layout.from(), active);
      var installation = new Installation(layout.metaServers(), zookeeper);
      var hosts = bringUpHosts(faults, options.rehearsal());
      place(layout.nodes().stream().map(node -> placement(node, hosts.host(node.name()))).toList());
      processes = serveWith(new ProcessController(model, clock, faults, spool(), this::launch));
      for (var node : layout.nodes()) {
        var home = placements().get(node.name()).home();
        installation.write(home, layout.from());
        Installation.writePort(home, node);
        identify(node.name(), node.name() + " " + node.role().word());
        launch(node.name());
      }
      for (var meta : model.cluster().metas()) {
        hosts.redirect(meta.address().port(), keep(new TcpPort(0, new MetaPort(model, meta, processes))).number());
      }
      tools = Installation.tools(hosts.hosts().getFirst().folder());
      installation.write(tools, layout.tools());
      offer(installation.pack(packages(), layout.to()));
      processes.awaitStarts("servers");
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private static Placement placement(PegasusLayout.Node node, SshHost host) {
    return new Placement(node.name(), node.name(), node.role().word(), host, Installation.home(host.folder()),
        List.of("port=" + node.address().port()));
  }

  @Override
  protected void launch(String server) throws IOException {
    Installation.start(placements().get(server).home(), model.server(server).role());
  }

  @Override
  protected Optional<String> leader() {
    return model.leader().map(leader -> leader.server().name());
  }

  @Override
  protected Optional<FaultKind> slowFault(String server) {
    return model.replicaNamed(server).map(replica -> Fault.LEARNING_STALLS);
  }

  @Override
  protected void healed(String server) {
    model.learnsAgain(model.server(server).address());
  }

  @Override
  public Map<String, String> parameters() {
    return Map.of("version", layout.to().number(), "archive", archive().toString(), "flushed", "yes", "tools",
        tools.toString());
  }

  @Override
  public List<Measurement> measurements() {
    return processes.read(() -> List.of(
        measurement("without-primary", "partitions without a primary", model.withoutPrimary()),
        measurement("without-two-replicas", "partitions with fewer than two live replicas", model.withoutTwo())));
  }

  private static Measurement measurement(String name, String title, Map<Gpid, Duration> times) {
    var parts = new LinkedHashMap<String, Duration>();
    times.forEach((partition, time) -> parts.put(partition.toString(), time));
    return new Measurement(name, title, parts);
  }

  @Override
  public PracticeState state() {
    return processes.read(() -> {
      var snapshot = model.snapshot();
      return state(snapshot.leader().map(PegasusSnapshot.LeaderState::settings).orElse(Map.of()), snapshot.healthy());
    });
  }

  /** From its next stop until its next start, calls to this server time out, as after a power loss. For tests. */
  public void losePower(String server) {
    synchronized (model) {
      model.server(server).losePower();
    }
  }

  /** A look behind the curtain, for tests. */
  public PegasusSnapshot snapshot() {
    return processes.read(model::snapshot);
  }
}

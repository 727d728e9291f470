package dev.upg.run.execute;

import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.Serving;
import java.util.List;
import java.util.Optional;

/** How the cluster is when a failure prompt opens. */
record Outlook(ClusterStatus status, List<StoppedServer> stopped) {
  /** @param down the probes that have found no process */
  static Outlook of(ClusterStatus recorded, List<DownProbes.Marked> down, Optional<Serving> serving,
      List<StoppedServer> stopped) {
    var nodes = recorded.nodes().stream().map(node -> observed(node, down, serving)).toList();
    return new Outlook(
        new ClusterStatus(nodes, recorded.settings(), Optional.empty(), List.of(), recorded.briefSettings(), serving),
        stopped);
  }

  /** Without any probe. */
  static Outlook of(ClusterStatus recorded) {
    return of(recorded, List.of(), Optional.empty(), List.of());
  }

  private static ClusterStatus.Node observed(ClusterStatus.Node node, List<DownProbes.Marked> down,
      Optional<Serving> serving) {
    var servers = down.stream().filter(probe -> probe.node().equals(node.name())).map(probe -> probe.server().name())
        .toList();
    if (!servers.isEmpty()) {
      return node.foundDown(servers);
    }
    // The names of a node's several servers are the module's own.
    boolean responds = serving.filter(found -> found.responding().contains(node.name())
        && (node.servers().isEmpty() || found.silent().isEmpty())).isPresent();
    return responds && node.state() == ClusterStatus.State.MAY_BE_DOWN ? node.foundResponding() : node;
  }
}

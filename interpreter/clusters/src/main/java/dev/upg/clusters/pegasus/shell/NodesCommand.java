package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.ReplicaServer;
import dev.upg.clusters.pegasus.shell.MetaLink.NoLeader;
import dev.upg.clusters.pegasus.shell.Report.Align;
import java.util.List;
import java.util.Set;

/** {@code nodes}: the replica servers. The columns of {@code -u} and {@code -q} aren't modelled. */
final class NodesCommand extends ShellCommand {
  NodesCommand() {
    super("nodes", List.of("d=detailed", "j=json", "r=resolve_ip", "u=resource_usage",
        "q=qps",
        "o=output:", "s=status:"),
        "[-d|--detailed] [-j|--json] [-r|--resolve_ip]", "[-u|--resource_usage][-o|--output file_name]",
        "[-s|--status all|alive|unalive] [-q|--qps]");
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws NoLeader, InterruptedException {
    if (options.has('s') && !Set.of("all", "alive", "unalive").contains(options.value('s'))) {
      console.error("parse " + options.value('s') + " as node_status::type failed");
      return false;
    }
    console.print(metas.require(Query.LIST, "list nodes failed, error=", leader -> report(metas, options)), options);
    return true;
  }

  private static Report report(MetaLink metas, Options options) {
    var report = new Report();
    if (options.has('s') || options.has('o')) {
      var parameters = report.values("parameters");
      if (options.has('s')) {
        parameters.put("status", options.value('s'));
      }
      if (options.has('o')) {
        parameters.put("out_file", options.value('o'));
      }
    }
    var model = metas.model();
    var details = report.columns("details").column(Align.LEFT, "address", "status");
    if (options.has('d')) {
      details.column(Align.RIGHT, "replica_count", "primary_count", "secondary_count");
    }
    var nodes = model.knownReplicaServers().stream().filter(server -> wanted(server, options.value('s'))).toList();
    for (var server : nodes) {
      int replicas = model.cluster().replicasOf(server.address());
      int primaries = model.cluster().primariesOf(server.address());
      details.row(metas.shown(server.address(), options), server.alive() ? "ALIVE" : "UNALIVE", replicas, primaries,
          replicas - primaries);
    }
    var alive = nodes.stream().filter(ReplicaServer::alive).count();
    report.values("summary").put("total_node_count", nodes.size()).put("alive_node_count", alive)
        .put("unalive_node_count", nodes.size() - alive);
    return report;
  }

  private static boolean wanted(ReplicaServer server, String status) {
    return switch (status) {
      case "alive" -> server.alive();
      case "unalive" -> !server.alive();
      default -> true;
    };
  }
}

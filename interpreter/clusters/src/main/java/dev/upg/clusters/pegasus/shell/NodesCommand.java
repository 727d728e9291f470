package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.ReplicaServer;
import dev.upg.clusters.pegasus.shell.Report.Align;

/** {@code nodes}: the replica servers. */
final class NodesCommand extends ShellCommand {
  NodesCommand() {
    super("nodes", "dj", "[-d|--detailed] [-j|--json] [-r|--resolve_ip]",
        "[-u|--resource_usage][-o|--output file_name]", "[-s|--status all|alive|unalive] [-q|--qps]");
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws InterruptedException {
    console.out(metas.answer(Query.LIST, leader -> report(metas.model(), options).print(options),
        "list nodes failed, error="));
    return true;
  }

  private static Report report(PegasusModel model, Options options) {
    var report = new Report();
    var details = report.columns("details").column(Align.LEFT, "address", "status");
    if (options.has('d')) {
      details.column(Align.RIGHT, "replica_count", "primary_count", "secondary_count");
    }
    var nodes = model.knownReplicaServers();
    for (var server : nodes) {
      var replicas = model.cluster().replicasOf(server.address());
      var primaries = model.cluster().primariesOf(server.address());
      details.row(server.address(), server.alive() ? "ALIVE" : "UNALIVE", replicas, primaries, replicas - primaries);
    }
    var alive = nodes.stream().filter(ReplicaServer::alive).count();
    report.values("summary").put("total_node_count", nodes.size()).put("alive_node_count", alive)
        .put("unalive_node_count", nodes.size() - alive);
    return report;
  }
}

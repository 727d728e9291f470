package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.BalanceType;
import dev.upg.clusters.pegasus.model.Leader;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.ReplicaServer;
import dev.upg.clusters.pegasus.shell.MetaLink.NoLeader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** {@code cluster_info}: the meta servers, the leader, what it is doing. */
final class ClusterInfoCommand extends ShellCommand {
  ClusterInfoCommand() {
    super("cluster_info", List.of("r=resolve_ip", "o=output:", "j=json"),
        "[-r|--resolve_ip] [-o|--output file_name] [-j|--json]");
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws NoLeader, InterruptedException {
    console.print(metas.require(Query.CLUSTER_INFO, "get cluster info failed, error=",
        leader -> report(metas, leader, options)), options);
    return true;
  }

  private static Report report(MetaLink metas, Leader leader, Options options) {
    var model = metas.model();
    var report = new Report();
    var config = model.cluster().config();
    var values = report.values("cluster_info")
        .put("meta_servers",
            model.cluster().metas().stream().map(meta -> metas.shown(meta.address(), options))
                .collect(Collectors.joining(",")))
        .put("primary_meta_server", metas.shown(leader.server().address(), options))
        .put("zookeeper_hosts", config.zookeeperHosts()).put("zookeeper_root", config.zookeeperRoot())
        .put("meta_function_level", model.effectiveLevel(leader).word())
        .put("balance_operation_count", operations(leader, "detail"))
        .put("primary_replica_count_stddev", deviation(model, server -> model.cluster().primariesOf(server.address())))
        .put("total_replica_count_stddev", deviation(model, server -> model.cluster().replicasOf(server.address())));
    if (!leader.server().version().isBefore(2, 2)) {
      values.put("cluster_name", config.clusterName());
    }
    return report;
  }

  /**
   * As the leader tells it; the object of those after 2.5 is derived from {@code shell.master.cluster_info} for one count, too.
   *
   * @param kind {@code detail}, or one of the counts
   */
  static String operations(Leader leader, String kind) {
    int total = leader.plan().size();
    int copies = (int) leader.plan().stream().filter(move -> move.type() == BalanceType.COPY_SEC).count();
    int moves = total - copies;
    if (leader.server().version().speaksJson()) {
      var told = new TreeMap<>(Map.of("copy_pri", 0, "copy_sec", copies, "move_pri", moves, "total", total));
      told.keySet().removeIf(name -> !kind.equals("detail") && !kind.equals(name));
      return ReplyJson.print(told);
    }
    return switch (kind) {
      case "detail" -> "move_pri=" + moves + ",copy_pri=0,copy_sec=" + copies + ",total=" + total;
      case "move_pri" -> kind + "=" + moves;
      case "copy_pri" -> kind + "=0";
      case "copy_sec" -> kind + "=" + copies;
      default -> kind + "=" + total;
    };
  }

  /** Over the servers that are alive. */
  private static String deviation(PegasusModel model, ToIntFunction<ReplicaServer> count) {
    var counts = model.cluster().replicas().stream().filter(ReplicaServer::alive).mapToInt(count).toArray();
    var mean = 0.0;
    for (var value : counts) {
      mean += (double) value / counts.length;
    }
    var squares = 0.0;
    for (var value : counts) {
      squares += (value - mean) * (value - mean) / counts.length;
    }
    return String.format(Locale.ROOT, "%.2f", Math.sqrt(squares));
  }
}

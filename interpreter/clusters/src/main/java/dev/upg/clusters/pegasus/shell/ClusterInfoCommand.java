package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.Leader;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.Role;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code cluster_info}: the meta servers, the leader, what it is doing. */
final class ClusterInfoCommand extends ShellCommand {
  ClusterInfoCommand() {
    super("cluster_info", "j", "[-r|--resolve_ip] [-o|--output file_name] [-j|--json]");
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws InterruptedException {
    console.out(metas.answer(Query.CLUSTER_INFO, leader -> report(metas.model(), leader).print(options),
        "get cluster info failed, error="));
    return true;
  }

  private static Report report(PegasusModel model, Leader leader) {
    var report = new Report();
    var config = model.cluster().config();
    var values = report.values("cluster_info")
        .put("meta_servers",
            model.of(Role.META).stream().map(meta -> meta.address().toString()).collect(Collectors.joining(",")))
        .put("primary_meta_server", leader.server().address())
        .put("zookeeper_hosts", config.zookeeperHosts()).put("zookeeper_root", config.zookeeperRoot())
        .put("meta_function_level", model.effectiveLevel(leader).word())
        .put("balance_operation_count", operations(leader))
        .put("primary_replica_count_stddev", deviation(model, model.cluster()::primariesOf))
        .put("total_replica_count_stddev", deviation(model, model.cluster()::replicasOf));
    if (!leader.server().version().isBefore(2, 2)) {
      values.put("cluster_name", config.clusterName());
    }
    return report;
  }

  private static String operations(Leader leader) {
    var moves = leader.plan().moves().size();
    return leader.server().version().speaksJson()
        ? ReplyJson.print(new TreeMap<>(Map.of("copy_pri", 0, "copy_sec", 0, "move_pri", moves, "total", moves)))
        : "move_pri=" + moves + ",copy_pri=0,copy_sec=0,total=" + moves;
  }

  /** Over the servers that are alive. */
  private static String deviation(PegasusModel model, ToIntFunction<Address> count) {
    var counts = model.cluster().living().stream().mapToInt(count).toArray();
    var mean = IntStream.of(counts).average().orElse(0);
    var variance = IntStream.of(counts).mapToDouble(value -> (value - mean) * (value - mean)).average().orElse(0);
    return String.format(Locale.ROOT, "%.2f", Math.sqrt(variance));
  }
}

package dev.upg.clusters.pegasus.shell;

import static dev.upg.clusters.pegasus.model.PegasusModel.NOT_FOUND;

import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.Partition;
import dev.upg.clusters.pegasus.model.Table;
import dev.upg.clusters.pegasus.shell.MetaLink.NoLeader;
import dev.upg.clusters.pegasus.shell.Report.Align;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code app}: one table and, with {@code -d}, its partitions. */
final class AppCommand extends ShellCommand {
  AppCommand() {
    super("app", List.of("d=detailed", "r=resolve_ip", "o=output:", "j=json"),
        "<app_name> [-d|--detailed] [-r|--resolve_ip] [-o|--output file_name]", "[-j|--json]");
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws NoLeader, InterruptedException {
    if (options.operands().isEmpty()) {
      return false;
    }
    var app = options.operands().getFirst();
    var failure = "query app " + app + " failed, error=";
    var found = metas.require(Query.LIST, failure,
        leader -> metas.model().cluster().table(app).map(table -> report(table, options, metas)));
    found.ifPresentOrElse(report -> console.print(report, options), () -> console.line(failure + NOT_FOUND));
    return true;
  }

  private static Report report(Table table, Options options, MetaLink metas) {
    var report = new Report();
    var parameters = report.values("parameters").put("app_name", table.name());
    if (options.has('o')) {
      parameters.put("out_file", options.value('o'));
    }
    parameters.put("detailed", options.has('d'));
    report.values("general").put("app_name", table.name()).put("app_id", table.id())
        .put("partition_count", table.partitions().size()).put("max_replica_count", table.replicaCount());
    if (options.has('d')) {
      Function<Address, String> shown = node -> metas.shown(node, options);
      replicas(report, table, shown);
      nodes(report, table, shown);
      var whole = LsCommand.count(table, table::healthy);
      report.values("healthy").put("fully_healthy_partition_count", whole)
          .put("unhealthy_partition_count", table.partitions().size() - whole)
          .put("write_unhealthy_partition_count", LsCommand.count(table, table::unwritable))
          .put("read_unhealthy_partition_count", LsCommand.count(table, table::unreadable));
    }
    return report;
  }

  private static void replicas(Report report, Table table, Function<Address, String> shown) {
    var rows = report.columns("replicas").column(Align.LEFT, "pidx", "ballot", "replica_count", "primary",
        "secondaries");
    for (var partition : table.partitions()) {
      rows.row(partition.id().index(), partition.ballot(), partition.replicas() + "/" + table.replicaCount(),
          partition.primary().map(shown).orElse("-"), partition.secondaries().stream()
              .map(shown).collect(Collectors.joining(",", "[", "]")));
    }
  }

  private static void nodes(Report report, Table table, Function<Address, String> shown) {
    var rows = report.columns("nodes").column(Align.LEFT, "node", "primary", "secondary", "total");
    var members = new TreeSet<Address>();
    for (var partition : table.partitions()) {
      partition.primary().ifPresent(members::add);
      members.addAll(partition.secondaries());
    }
    for (var node : members) {
      var primaries = LsCommand.count(table, partition -> partition.isPrimary(node));
      var secondaries = LsCommand.count(table, partition -> partition.isSecondary(node));
      rows.row(shown.apply(node), primaries, secondaries, primaries + secondaries);
    }
    var primaries = LsCommand.count(table, partition -> partition.primary().isPresent());
    var all = table.partitions().stream().mapToLong(Partition::replicas).sum();
    rows.row("", primaries, all - primaries, all);
  }
}

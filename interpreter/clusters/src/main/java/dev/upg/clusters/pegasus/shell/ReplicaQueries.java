package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Environments;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.ReplicaServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Remote commands that a replica server answers with a line for each replica of a table, or of all tables. After 2.5, the line ends with an object (derived). */
record ReplicaQueries(PegasusModel model, ReplicaServer server) {
  /** Empty when it isn't one of them. */
  Optional<String> reply(String command, List<String> arguments) {
    return switch (command) {
      case "replica.query-app-envs" -> Optional.of(each(arguments, table -> pairs(model.environments().of(table))));
      case "replica.query-compact" -> Optional.of(each(arguments, this::compaction));
      default -> Optional.empty();
    };
  }

  private String compaction(int table) {
    var finished = model.environments().compacted(table, model.now());
    return server.version().speaksJson()
        ? pairs(Map.of("last_finish", finished.map(Names::time).orElse("-")))
        : finished.map(time -> String.format("last finish at [%s.%03d], last used %d ms", Names.time(time),
            time.getNano() / 1_000_000, Environments.COMPACTION.toMillis())).orElse("last finish at [-]");
  }

  private String pairs(Map<String, String> values) {
    return server.version().speaksJson()
        ? values.entrySet().stream().map(entry -> "\"" + entry.getKey() + "\":\"" + entry.getValue() + "\"")
            .collect(Collectors.joining(",", "{", "}"))
        : values.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue())
            .collect(Collectors.joining(","));
  }

  private String each(List<String> arguments, IntFunction<String> text) {
    var wanted = List.of(String.join(",", arguments).split(","));
    var partitions = model.cluster().tables().stream()
        .filter(table -> arguments.isEmpty() || wanted.contains(String.valueOf(table.id())))
        .flatMap(table -> table.partitions().stream()).filter(partition -> partition.has(server.address())).toList();
    return partitions.size() + " processed, 0 not found" + partitions.stream()
        .map(partition -> "\n    " + partition.id() + "@" + server.address() + "@"
            + (partition.isPrimary(server.address()) ? "P" : "S") + " : " + text.apply(partition.id().table()))
        .collect(Collectors.joining());
  }
}

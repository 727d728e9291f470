package dev.upg.clusters.openmldb.client;

import dev.upg.clusters.openmldb.model.Build;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Health;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.Partition;
import dev.upg.clusters.openmldb.model.Role;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/** {@code --role=sql_client}. */
record SqlClient(OpenmldbModel model, Site site) {
  private static final int PREVIEW = 100;
  /** Components tell when they connected in UTC+8, whatever the machine's zone. */
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")
      .withZone(ZoneOffset.ofHours(8));
  private static final String NULL = "NULL";

  String run(Invocation call) {
    if (!Client.trouble(call, model, site).isEmpty() || model.leader().isEmpty()) {
      return "ERROR: Failed to connect to db\n";
    }
    var statement = call.flag("cmd");
    var text = result(statement, call.flag("database"), call.build()).map(PlainTable::printResult)
        .orElse("Error: [2000] the practice cluster doesn't know: " + statement.strip() + "\n");
    return (call.build().isAtLeast("0.8.4") ? brokenTables() : "") + text;
  }

  /** What the client tells of unhealthy tables before it does anything. */
  private String brokenTables() {
    var text = new StringBuilder();
    for (var table : model.tables()) {
      var warnings = String.join("\n", model.health().warnings(table));
      long unalive = Health.unalive(table);
      if (!warnings.isEmpty() || unalive > 0) {
        text.append("ERROR: table ").append(table.db()).append('.').append(table.name())
            .append(" is broken, `show table status` to check detail")
            .append(unalive > 0 ? ", unalive partition: " + unalive : "")
            .append(warnings.isEmpty()
                ? ""
                : ", warning preview: " + warnings.substring(0, Math.min(PREVIEW, warnings.length())))
            .append('\n');
      }
    }
    return text.isEmpty() ? "" : text + "HINT: Use `openmldb_tool inspect` to get full report.\n";
  }

  /** The result of a statement; empty: the practice cluster doesn't know it. */
  private Optional<PlainTable> result(String statement, String database, Build build) {
    var words = statement.strip().replaceFirst(";$", "").strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
    if (words.startsWith("show table status")) {
      var like = Optional.ofNullable(StringUtils.substringBetween(statement, "'"));
      return Optional.of(tableStatus(like.map(SqlClient::pattern), database, build));
    }
    return words.equals("show components") ? Optional.of(components()) : Optional.empty();
  }

  private PlainTable components() {
    var result = new PlainTable("Endpoint", "Role", "Connect_time", "Status", "Ns_role");
    model.tablets().forEach(view -> result.row(view.endpoint(), "tablet", TIME.format(view.since()),
        view.isHealthy() ? "online" : "offline", NULL));
    var nameservers = model.registeredNameservers();
    nameservers.forEach(one -> result.row(one.endpoint(), "nameserver", TIME.format(one.connected()), "online",
        one == nameservers.getFirst() ? "master" : "standby"));
    model.of(Role.TASKMANAGER).stream().filter(Component::isRegistered)
        .forEach(one -> result.row(one.endpoint(), "taskmanager", TIME.format(one.connected()), "online", NULL));
    return result;
  }

  /**
   * @param like pattern of database names
   * @param database the current one, or empty: all that aren't internal
   * @param build of the client, which names the columns
   */
  private PlainTable tableStatus(Optional<Pattern> like, String database, Build build) {
    var result = new PlainTable("Table_id", "Table_name", "Database_name", "Storage_type", "Rows", "Memory_data_size",
        "Disk_data_size", "Partition", "Partition_unalive", "Replica", "Offline_path", "Offline_format",
        build.isAtLeast("0.8.2") ? "Offline_symbolic_paths" : "Offline_deep_copy", "Warnings");
    for (var table : model.tables()) {
      if (like.map(pattern -> pattern.matcher(table.db()).matches())
          .orElse(database.isEmpty() ? !table.isInternal() : table.db().equals(database))) {
        long rows = table.partitions().stream().mapToLong(partition -> table.rows(partition.offset())).sum();
        result.row(table.tid(), table.name(), table.db(), table.onDisk() ? "hdd" : "memory", rows,
            rows * table.rowBytes(), table.partitions().stream().mapToLong(Partition::diskUsed).sum(),
            table.partitions().size(), Health.unalive(table), table.replicaNum(), NULL, NULL, NULL,
            String.join("\n", model.health().warnings(table)));
      }
    }
    return result;
  }

  private static Pattern pattern(String like) {
    return Pattern.compile(like.chars().mapToObj(Character::toString)
        .map(one -> one.equals("%") ? ".*" : one.equals("_") ? "." : Pattern.quote(one)).collect(Collectors.joining()));
  }
}

package dev.upg.clusters.openmldb.client;

import dev.upg.clusters.openmldb.model.Health;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.Partition;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code --role=sql_client}. */
record SqlClient(OpenmldbModel model, Site site) {
  private static final int PREVIEW = 100;

  String run(Invocation call) {
    if (!Client.trouble(call, model, site).isEmpty() || model.leader().isEmpty() || !canLogIn()) {
      return "ERROR: Failed to connect to db\n";
    }
    var text = new StringBuilder(call.build().isAtLeast("0.8.4") ? brokenTables() : "");
    for (var statement : call.hasCommand() ? List.of(call.flag("cmd")) : statements(call.input())) {
      text.append(run(statement, call));
    }
    return text.toString();
  }

  /** The client reads the table of users from its leader, if that table exists. */
  private boolean canLogIn() {
    return model.tables().stream().filter(table -> table.isInternal() && table.name().equals("USER"))
        .allMatch(table -> table.partition(0).flatMap(Partition::leader).flatMap(one -> model.tablet(one.endpoint()))
            .filter(tablet -> tablet.component().serves()).isPresent());
  }

  private static List<String> statements(String input) {
    var statements = new ArrayList<String>();
    var open = new StringBuilder();
    input.lines().filter(line -> !line.startsWith("/")).forEach(line -> {
      open.append(line).append(' ');
      if (line.stripTrailing().endsWith(";")) {
        statements.add(open.toString());
        open.setLength(0);
      }
    });
    return statements;
  }

  private String run(String statement, Invocation call) {
    var words = Invocation.words(statement.replace(";", "").toUpperCase(Locale.ROOT));
    if (words.size() == 3 && words.subList(0, 2).equals(List.of("SHOW", "JOB"))) {
      return "Error: [2000] Job not found: " + words.get(2) + "\n";
    }
    return new SqlViews(model, site.zone()).run(statement, call.flag("database"), call.build())
        .map(SqlClient::print)
        .orElse("Error: [2000] the practice cluster doesn't know: " + statement.strip() + "\n");
  }

  /** When a component connected is shown in UTC+8, whatever the machine's zone. */
  private static String print(SqlViews.Result result) {
    var table = new PlainTable(result.columns().toArray(String[]::new));
    result.cells(time -> SqlViews.time(time, ZoneOffset.ofHours(8))).forEach(row -> table.row(row.toArray()));
    return table.printResult();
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
}

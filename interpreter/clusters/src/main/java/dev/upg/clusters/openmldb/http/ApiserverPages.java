package dev.upg.clusters.openmldb.http;

import dev.upg.clusters.openmldb.client.SqlViews;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Refused;
import java.time.Instant;
import java.util.Set;

/**
 * The REST interface of an apiserver. The HTTP status stays 200; the code tells: -1, as OpenMLDB's sources have it for what is wrong with a
 * request. The words of {@code Invalid mode} are theirs, those of the other failures are in no source here.
 */
final class ApiserverPages extends Pages {
  private static final Set<String> MODES = Set.of("online", "onsync", "offsync", "offasync");

  ApiserverPages(Component component, Cluster cluster) {
    super(component, cluster, "/");
  }

  @Override
  Reply method(String name, Call call) throws Refused {
    var parts = name.split("/");
    if (call.method().equals("POST") && name.equals("refresh")) {
      return Reply.ok();
    }
    if (!parts[0].equals("dbs")) {
      return Reply.code(-1, "unsupported url path");
    }
    if (model.leader().isEmpty()) {
      return Reply.code(-1, "fail to reach the nameserver");
    }
    if (call.method().equals("POST") && parts.length == 2) {
      return sql(parts[1], call);
    }
    return switch (parts.length) {
      case 1 -> Reply.ok("dbs", model.databases());
      case 3 -> Reply.ok("tables",
          model.tables().stream().filter(table -> table.db().equals(parts[1])).map(TableJson::of).toList());
      default -> Reply.code(-1, "unsupported url path");
    };
  }

  private Reply sql(String db, Call call) {
    var body = call.json();
    if (!MODES.contains(body.path("mode").asString())) {
      return Reply.code(-1, "Invalid mode " + body.path("mode").asString());
    }
    var sql = body.path("sql").asString();
    var found = new SqlViews(model, cluster.zone()).run(sql, db, component.version());
    if (found.isEmpty()) {
      return Reply.code(-1, "the practice cluster doesn't know: " + sql);
    }
    return Reply.ok("data", Reply.object().putPOJO("schema", found.get().types())
        .putPOJO("data", found.get().cells(Instant::toEpochMilli)));
  }
}

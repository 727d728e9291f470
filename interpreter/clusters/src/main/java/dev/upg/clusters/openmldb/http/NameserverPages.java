package dev.upg.clusters.openmldb.http;

import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Op;
import dev.upg.clusters.openmldb.model.Refused;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Calls of a nameserver. A standby refuses them all. */
final class NameserverPages extends Pages {
  NameserverPages(Component component, Cluster cluster) {
    super(component, cluster, "/NameServer/");
  }

  @Override
  Reply method(String name, Call call) throws Refused {
    if (!model.leader().equals(Optional.of(component))) {
      if (name.equals("ConfGet")) {
        return Reply.json(
            Reply.codeFirst(Refused.notLeader().code(), Refused.notLeader().getMessage()).putPOJO("conf", Map.of()));
      }
      throw Refused.notLeader();
    }
    var body = call.json();
    return switch (name) {
      case "ShowTablet" -> tablets();
      case "ShowTable" -> tables(body);
      case "ShowOPStatus" -> ops(body);
      case "ShowReplicaCluster" -> Reply.ok();
      case "ConfGet" -> Reply.ok("conf", Map.of("auto_failover", String.valueOf(model.autoFailover())));
      case "ConfSet", "ChangeLeader", "RecoverTable", "AddReplicaNS", "DelReplicaNS", "UpdateTableAliveStatus",
          "CancelOP" ->
        change(name, body);
      default -> unknown(call.path());
    };
  }

  private Reply tablets() {
    return okAfter("tablets", model.tablets().stream().map(view -> Reply.object().put("endpoint", view.endpoint())
        .put("state", view.state()).put("age", Duration.between(view.since(), model.now()).toMillis())).toList());
  }

  private static Reply okAfter(String key, Object value) {
    return Reply.json(Reply.object().putPOJO(key, value).setAll(Reply.codeFirst(0, "ok")));
  }

  /** Without a database and without {@code show_all} nothing matches. */
  private Reply tables(JsonNode body) {
    boolean all = body.path("show_all").asBoolean();
    var found = model.tables().stream().filter(table -> all || table.db().equals(body.path("db").asString()))
        .filter(table -> !body.has("name") || table.name().equals(body.path("name").asString())).map(TableJson::of)
        .toList();
    return found.isEmpty() ? Reply.ok() : okAfter("table_info", found);
  }

  private Reply ops(JsonNode body) {
    var found = model.ops().stream().filter(op -> matches(op, body)).map(NameserverPages::json).toList();
    return found.isEmpty() ? Reply.ok() : Reply.ok("op_status", found);
  }

  private boolean matches(Op op, JsonNode body) {
    boolean byId = body.has("op_id") && component.version().isAtLeast("0.8.1");
    return (!byId || op.id() == body.path("op_id").asInt())
        && (!body.has("db") || op.table().db().equals(body.path("db").asString()))
        && (!body.has("name") || op.table().name().equals(body.path("name").asString()))
        && (!body.has("pid") || op.partition().id().pid() == body.path("pid").asInt());
  }

  private static ObjectNode json(Op op) {
    return Reply.object().put("op_id", op.id()).put("op_type", op.type().word()).put("status", op.status().word())
        .put("start_time", op.start().map(Instant::getEpochSecond).orElse(0L))
        .put("end_time", op.end().map(Instant::getEpochSecond).orElse(0L)).put("task_type", op.currentTask())
        .put("name", op.table().name()).put("pid", op.partition().id().pid()).put("for_replica_cluster", 0)
        .put("db", op.table().db());
  }

  private Reply change(String name, JsonNode body) throws Refused {
    var calls = model.calls();
    var db = body.path("db").asString();
    var table = body.path("name").asString();
    int pid = body.path("pid").asInt();
    var endpoint = body.path("endpoint").asString();
    switch (name) {
      case "ConfSet" -> calls.set(body.path("conf").path("key").asString(), body.path("conf").path("value").asString());
      case "ChangeLeader" -> {
        if (body.has("candidate_leader")) {
          calls.changeLeader(db, table, pid, body.path("candidate_leader").asString());
        } else {
          calls.changeLeader(db, table, pid);
        }
      }
      case "RecoverTable" -> calls.recoverTable(db, table, pid, endpoint);
      case "AddReplicaNS" -> calls.addReplica(db, table, pids(body), endpoint);
      case "DelReplicaNS" -> calls.deleteReplica(db, table, pids(body), endpoint);
      case "UpdateTableAliveStatus" -> calls.updateAlive(db, table, List.of(pid), endpoint,
          body.path("is_alive").asBoolean());
      default -> calls.cancelOp(body.path("op_id").asInt());
    }
    return Reply.ok();
  }

  private static List<Integer> pids(JsonNode body) {
    var pids = new ArrayList<Integer>();
    body.path("pid_group").forEach(one -> pids.add(one.asInt()));
    return pids.isEmpty() ? List.of(body.path("pid").asInt()) : pids;
  }
}

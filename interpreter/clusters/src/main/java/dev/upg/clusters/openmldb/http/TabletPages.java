package dev.upg.clusters.openmldb.http;

import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Copy;
import dev.upg.clusters.openmldb.model.PartitionId;
import dev.upg.clusters.openmldb.model.Refused;
import dev.upg.clusters.openmldb.model.Tablet;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Calls of a tablet. */
final class TabletPages extends Pages {
  TabletPages(Component component, Cluster cluster) {
    super(component, cluster, "/TabletServer/");
  }

  @Override
  Reply method(String name, Call call) throws Refused {
    var body = call.json();
    var tablet = model.tablet(component.endpoint()).orElseThrow();
    return switch (name) {
      case "GetTableStatus" -> status(tablet, body);
      case "SetMode" -> {
        tablet.refuseWrites(body.path("follower").asBoolean());
        yield Reply.json(Reply.object().put("code", 0));
      }
      // Only for a partition that doesn't exist.
      case "GetBulkLoadInfo" -> throw tablet.refusesWrites() ? new Refused(453, "is follower cluster") : noTable();
      // Only to follower.
      case "ChangeRole" -> {
        tablet.copy(idIn(body)).orElseThrow(TabletPages::noTable).lead(false);
        yield Reply.ok();
      }
      // It doesn't check the mode.
      case "TruncateTable" -> {
        tablet.copy(idIn(body)).orElseThrow(TabletPages::noTable).truncate();
        yield Reply.ok();
      }
      case "LoadTable" -> {
        var meta = body.path("table_meta");
        model.loadTable(component.endpoint(), idIn(meta),
            !meta.path("mode").asString().equals("kTableFollower"),
            meta.has("term") ? OptionalLong.of(meta.path("term").asLong()) : OptionalLong.empty());
        yield Reply.ok();
      }
      case "GetTermPair" -> termPair(tablet, idIn(body));
      // Only without entries, as in a leader change.
      case "AppendEntries" -> raiseTerm(tablet, idIn(body), body.path("term").asLong());
      default -> unknown(call.path());
    };
  }

  private static PartitionId idIn(JsonNode body) {
    return new PartitionId(body.path("tid").asInt(), body.path("pid").asInt());
  }

  /** For a partition that isn't loaded, a tablet responds with its snapshot's term and offset. The model has no snapshots. */
  private static Reply termPair(Tablet tablet, PartitionId id) {
    return Reply.json(tablet.copy(id)
        .map(copy -> Reply.codeFirst(0, "ok").put("term", copy.term()).put("offset", copy.offset())
            .put("has_table", true).put("is_leader", copy.isLeader()))
        .orElseGet(() -> Reply.codeFirst(0, "table does not exist").put("term", 0).put("offset", 0)
            .put("has_table", false)));
  }

  private static Reply raiseTerm(Tablet tablet, PartitionId id, long term) throws Refused {
    var copy = tablet.copy(id).orElseThrow(TabletPages::noTable);
    if (!tablet.refusesWrites() && copy.isLeader()) {
      throw new Refused(102, "table is leader");
    }
    if (!tablet.refusesWrites() && term < copy.term()) {
      throw new Refused(122, "fail to append entries to replicator");
    }
    copy.raiseTerm(term);
    return Reply.json(Reply.object().put("log_offset", copy.offset()).setAll(Reply.codeFirst(0, "ok")));
  }

  private static Refused noTable() {
    return new Refused(100, "table does not exist");
  }

  private Reply status(Tablet tablet, JsonNode body) {
    var reply = Reply.object();
    tablet.copies().forEach((id, copy) -> {
      boolean wanted = (!body.has("tid") || body.path("tid").asInt() == id.tid())
          && (!body.has("pid") || body.path("pid").asInt() == id.pid());
      if (wanted) {
        reply.withArray("all_table_status").add(json(id, copy));
      }
    });
    return Reply.json(reply.put("code", 0));
  }

  private ObjectNode json(PartitionId id, Copy copy) {
    var table = model.table(id);
    long rows = table.rows(copy.entries());
    long bytes = table.memory(copy.entries());
    var one = Reply.object().put("tid", id.tid()).put("pid", id.pid()).put("offset", copy.offset())
        .put("mode", copy.isLeader() ? "kTableLeader" : "kTableFollower").put("state", copy.state(model.now()));
    if (table.onDisk()) {
      one.put("record_cnt", rows).put("name", table.name()).put("compress_type", "kNoCompress");
    } else {
      one.put("is_expire", true).put("record_cnt", rows).put("idx_cnt", rows);
      // The rows of the only index, all in one segment.
      one.putArray("ts_idx_status").addObject().put("idx_name", "idx").putArray("seg_cnts").add(rows);
      one.put("name", table.name()).put("record_byte_size", bytes).put("record_idx_byte_size", bytes / 3)
          .put("record_pk_cnt", rows / 10).put("compress_type", "kNoCompress").put("skiplist_height", 1);
    }
    return one.put("diskused", table.partition(id.pid()).orElseThrow().diskUsed())
        .put("storage_mode", table.onDisk() ? "kHDD" : "kMemory");
  }
}

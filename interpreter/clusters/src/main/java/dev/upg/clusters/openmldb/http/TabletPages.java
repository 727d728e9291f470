package dev.upg.clusters.openmldb.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Copy;
import dev.upg.clusters.openmldb.model.PartitionId;
import dev.upg.clusters.openmldb.model.Refused;
import dev.upg.clusters.openmldb.model.Tablet;

/** Calls of a tablet. */
final class TabletPages extends Pages {
  TabletPages(Component component, Cluster cluster) {
    super(component, cluster, "/TabletServer/");
  }

  @Override
  Reply method(String name, Call call) throws Refused, JsonProcessingException {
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
        tablet.copy(new PartitionId(body.path("tid").asInt(), body.path("pid").asInt()))
            .orElseThrow(TabletPages::noTable).lead(false);
        yield Reply.ok();
      }
      // It doesn't check the mode.
      case "TruncateTable" -> {
        tablet.copy(new PartitionId(body.path("tid").asInt(), body.path("pid").asInt()))
            .orElseThrow(TabletPages::noTable).truncate();
        yield Reply.ok();
      }
      case "LoadTable" -> {
        var meta = body.path("table_meta");
        model.loadTable(component.endpoint(), new PartitionId(meta.path("tid").asInt(), meta.path("pid").asInt()),
            !meta.path("mode").asText().equals("kTableFollower"));
        yield Reply.ok();
      }
      default -> unknown(call.path());
    };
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

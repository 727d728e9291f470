package dev.upg.practice.openmldb.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.upg.practice.openmldb.model.Component;
import dev.upg.practice.openmldb.model.Copy;
import dev.upg.practice.openmldb.model.OpenmldbModel;
import dev.upg.practice.openmldb.model.PartitionId;
import dev.upg.practice.openmldb.model.Refused;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Calls of a tablet. */
final class TabletPages extends Pages {
  private final OpenmldbModel model;

  TabletPages(Component component, Cluster cluster) {
    super(component, cluster);
    this.model = cluster.model();
  }

  @Override
  String service() {
    return "/TabletServer/";
  }

  @Override
  Reply method(String name, Call call) throws Refused, JsonProcessingException {
    var body = call.json();
    var tablet = model.tablet(component().endpoint()).orElseThrow();
    return switch (name) {
      case "GetTableStatus" -> status(body);
      case "SetMode" -> {
        tablet.refuseWrites(body.path("follower").asBoolean());
        yield Reply.json(Map.of("code", 0));
      }
      // Only for a partition that doesn't exist.
      case "GetBulkLoadInfo" -> throw tablet.refusesWrites() ? new Refused(453, "is follower cluster") : noTable();
      // Only to follower.
      case "ChangeRole" -> {
        tablet.copy(new PartitionId(body.path("tid").asInt(), body.path("pid").asInt()))
            .orElseThrow(TabletPages::noTable).lead(false);
        yield Reply.ok();
      }
      case "LoadTable" -> {
        var meta = body.path("table_meta");
        model.loadTable(component().endpoint(), new PartitionId(meta.path("tid").asInt(), meta.path("pid").asInt()),
            !meta.path("mode").asText().equals("kTableFollower"));
        yield Reply.ok();
      }
      default -> unknown(call.path());
    };
  }

  private static Refused noTable() {
    return new Refused(100, "table does not exist");
  }

  private Reply status(JsonNode body) {
    var tablet = model.tablet(component().endpoint()).orElseThrow();
    var all = new ArrayList<Map<String, Object>>();
    tablet.copies().forEach((id, copy) -> {
      boolean wanted = (!body.has("tid") || body.path("tid").asInt() == id.tid())
          && (!body.has("pid") || body.path("pid").asInt() == id.pid());
      if (wanted) {
        all.add(json(id, copy));
      }
    });
    var reply = new LinkedHashMap<String, Object>();
    if (!all.isEmpty()) {
      reply.put("all_table_status", all);
    }
    reply.put("code", 0);
    return Reply.json(reply);
  }

  /** The rows of the only index, all in one segment. */
  private static Map<String, Object> index(long rows) {
    var index = new LinkedHashMap<String, Object>();
    index.put("idx_name", "idx");
    index.put("seg_cnts", List.of(rows));
    return index;
  }

  private Map<String, Object> json(PartitionId id, Copy copy) {
    var table = model.tables().stream().filter(one -> one.tid() == id.tid()).findFirst().orElseThrow();
    long rows = table.rows(copy.offset());
    long bytes = table.memory(copy.offset());
    var one = new LinkedHashMap<String, Object>();
    one.put("tid", id.tid());
    one.put("pid", id.pid());
    one.put("offset", copy.offset());
    one.put("mode", copy.isLeader() ? "kTableLeader" : "kTableFollower");
    one.put("state", copy.state(model.now()));
    if (table.onDisk()) {
      one.put("record_cnt", rows);
      one.put("name", table.name());
      one.put("compress_type", "kNoCompress");
    } else {
      one.put("is_expire", true);
      one.put("record_cnt", rows);
      one.put("idx_cnt", rows);
      one.put("ts_idx_status", List.of(index(rows)));
      one.put("name", table.name());
      one.put("record_byte_size", bytes);
      one.put("record_idx_byte_size", bytes / 3);
      one.put("record_pk_cnt", rows / 10);
      one.put("compress_type", "kNoCompress");
      one.put("skiplist_height", 1);
    }
    one.put("diskused", table.partition(id.pid()).orElseThrow().diskUsed());
    one.put("storage_mode", table.onDisk() ? "kHDD" : "kMemory");
    return one;
  }
}

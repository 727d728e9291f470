package dev.upg.clusters.openmldb.http;

import dev.upg.clusters.openmldb.model.Partition;
import dev.upg.clusters.openmldb.model.Table;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A table of {@code ShowTable}, with the fields that a real 0.8.5 sends: those that were never set are left out. All have the same two
 * columns: the model knows of none.
 */
final class TableJson {
  private TableJson() {}

  static ObjectNode of(Table table) {
    var keys = IntStream.range(0, table.indexes()).mapToObj(TableJson::index).toList();
    var one = Reply.object().put("name", table.name())
        .putPOJO("table_partition", table.partitions().stream().map(partition -> of(table, partition)).toList())
        .put("tid", table.tid()).put("partition_num", table.partitions().size()).put("replica_num", table.replicaNum())
        .putPOJO("column_desc", List.of(column("uid", "kString"), column("ts", "kTimestamp")))
        .putPOJO("column_key", keys).put("db", table.db());
    if (table.db().equals("__PRE_AGG_DB")) {
      // In the model, a pre-aggregation table comes right after its base table.
      one.put("base_table_tid", table.tid() - 1);
    }
    if (table.onDisk()) {
      one.put("storage_mode", "kHDD");
    }
    return one;
  }

  private static ObjectNode of(Table table, Partition partition) {
    var one = Reply.object().put("pid", partition.id().pid());
    var metas = one.putArray("partition_meta");
    for (var replica : partition.replicas()) {
      var meta = metas.addObject().put("endpoint", replica.endpoint()).put("is_leader", replica.isLeader());
      replica.aliveMark().ifPresent(alive -> meta.put("is_alive", alive));
      meta.put("offset", replica.offset()).put("record_cnt", table.rows(replica.offset()))
          .put("record_byte_size", table.memory(replica.offset())).put("tablet_has_partition", replica.isHeld())
          .put("diskused", partition.diskUsed());
    }
    var terms = one.putArray("term_offset");
    partition.terms().forEach(term -> terms.addObject().put("term", term.number()).put("offset", term.start()));
    long offset = partition.leader().map(leader -> leader.offset()).orElse(0L);
    return one.put("record_cnt", table.rows(offset)).put("record_byte_size", table.memory(offset))
        .put("diskused", partition.diskUsed());
  }

  private static ObjectNode index(int number) {
    var key = Reply.object().put("index_name", "INDEX_" + number + "_1741571000")
        .putPOJO("col_name", List.of(number == 0 ? "uid" : "ts"));
    key.putObject("ttl").put("ttl_type", "kAbsoluteTime").put("abs_ttl", 0);
    return key;
  }

  private static ObjectNode column(String name, String type) {
    return Reply.object().put("name", name).put("data_type", type);
  }
}

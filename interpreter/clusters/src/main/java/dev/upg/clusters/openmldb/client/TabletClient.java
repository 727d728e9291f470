package dev.upg.clusters.openmldb.client;

import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.PartitionId;
import dev.upg.clusters.openmldb.model.Tablet;
import java.util.List;
import java.util.Optional;

/** {@code --role=client}: one tablet. */
record TabletClient(OpenmldbModel model) {
  /** What brpc says of a port that nobody listens on. */
  static String refused(String endpoint) {
    return "[E111]Fail to connect Socket{id=1 addr=" + endpoint + "} (0x7f0c2c0f2a40): Connection refused";
  }

  String run(Invocation call) {
    var words = Invocation.words(call.flag("cmd"));
    if (!words.getFirst().equals("gettablestatus")) {
      return "unsupported cmd\n";
    }
    try {
      return model.tablet(call.flag("endpoint")).filter(one -> one.component().serves())
          .map(one -> status(one, wanted(words)))
          .orElse("gettablestatus failed, error msg: " + refused(call.flag("endpoint")) + "\n");
    } catch (NumberFormatException e) {
      return "Bad format\n";
    }
  }

  private static Optional<PartitionId> wanted(List<String> words) {
    return words.size() < 3
        ? Optional.empty()
        : Optional.of(new PartitionId(Integer.parseInt(words.get(1)), Integer.parseInt(words.get(2))));
  }

  private String status(Tablet tablet, Optional<PartitionId> wanted) {
    var text = new PlainTable("tid", "pid", "offset", "mode", "state", "enable_expire", "ttl", "ttl_offset", "memused",
        "compress_type", "skiplist_height");
    tablet.copies().forEach((id, copy) -> {
      if (wanted.isEmpty() || wanted.get().equals(id)) {
        var table = model.table(id);
        text.row(id.tid(), id.pid(), copy.offset(), copy.isLeader() ? "kTableLeader" : "kTableFollower",
            copy.state(model.now()), !table.onDisk(), "0min", "0s",
            Amounts.bytes(table.memory(copy.offset())), "kNoCompress", table.onDisk() ? 0 : 1);
      }
    });
    return text.print();
  }
}

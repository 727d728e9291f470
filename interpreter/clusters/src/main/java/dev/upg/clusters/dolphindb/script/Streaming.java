package dev.upg.clusters.dolphindb.script;

import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.wire.Node.Refused;
import dev.upg.clusters.dolphindb.wire.Table;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a node reports of its streaming, as the manual describes it. No message is ever published. */
record Streaming(DolphindbModel model, Site site) {
  /** Only the node's own groups. The refusal is a strict guess: the manual doesn't say what happens without groups. */
  Table groups(Member on) throws Refused {
    if (site.setting(on, "streamingHAMode").filter("raft"::equalsIgnoreCase).isEmpty()) {
      throw new Refused("High availability for streaming isn't enabled");
    }
    var table = new Table("id INT, sites STRING");
    for (var group : site.setting(on, "streamingRaftGroups").orElse("").split(",", -1)) {
      var words = List.of(group.split(":", -1));
      if (words.contains(on.name())) {
        table.row(Integer.valueOf(words.getFirst()), words.stream().skip(1)
            .map(alias -> model.find(alias).orElseThrow().site()).collect(Collectors.joining(",")));
      }
    }
    return table;
  }

  /** The manual of 3.00.3 calls the column {@code topics}, and later ones {@code topic}. The version between is a guess. */
  static Map<String, Object> status(Member on) {
    var column = Versions.atLeast(on.version(), "3.00.5") ? "topic" : "topics";
    var workers = new Table("workerId INT, " + column + " STRING");
    on.topics().forEach(topic -> workers.row(null, topic));
    return Map.of("subWorkers", workers);
  }

  /** Returns the topic. */
  static String subscribe(Member on, Member publisher, Object table, Object action) {
    var topic = publisher.site() + "/" + table + "/" + action;
    on.subscribe(topic);
    return topic;
  }
}

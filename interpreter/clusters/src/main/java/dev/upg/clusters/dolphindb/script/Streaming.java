package dev.upg.clusters.dolphindb.script;

import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.wire.Node.Refused;
import dev.upg.clusters.dolphindb.wire.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a node reports of its streaming, as the manual describes it. No message is ever published. */
record Streaming(DolphindbModel model, Site site) {
  /** Its compatibility notes change streaming. */
  private static final String REVISED = "3.00.5";

  /** The tests of the vendor's Go client call the first column {@code raftGroupName}. Since which version is a guess. */
  Table groups(Member on) throws Refused {
    boolean isRevised = Versions.atLeast(on.version(), REVISED);
    var table = new Table((isRevised ? "raftGroupName STRING" : "id INT") + ", sites STRING");
    ownGroups(on).forEach((id, members) -> table.row(isRevised ? id : Integer.valueOf(id),
        members.stream().map(Member::site).collect(Collectors.joining(","))));
    return table;
  }

  /** Only a member can report it. */
  String leader(Member on, String id) throws Refused {
    var members = ownGroups(on).get(id);
    if (members == null) {
      throw new Refused(on.name() + " isn't in the Raft group " + id);
    }
    return model.streamingLeader(members).filter(any -> on.serves())
        .orElseThrow(() -> new Refused("The leader has not been elected. Try again later. RefId: S03020")).name();
  }

  /** The refusal is a strict guess: the manual doesn't say what happens without groups. */
  private Map<String, List<Member>> ownGroups(Member on) throws Refused {
    boolean lacksName = Versions.atLeast(on.version(), REVISED)
        && model.of(Mode.CONTROLLER).stream().anyMatch(one -> site.setting(one, "clusterName").isEmpty());
    if (lacksName || site.setting(on, "streamingHAMode").filter("raft"::equalsIgnoreCase).isEmpty()) {
      throw new Refused("High availability for streaming isn't enabled");
    }
    var groups = new LinkedHashMap<String, List<Member>>();
    for (var group : site.setting(on, "streamingRaftGroups").orElse("").split(",", -1)) {
      var words = List.of(group.split(":", -1));
      if (words.contains(on.name())) {
        groups.put(words.getFirst(), words.stream().skip(1).map(alias -> model.find(alias).orElseThrow()).toList());
      }
    }
    return groups;
  }

  /**
   * The manual of 3.00.3 calls the column {@code topics}, and later ones {@code topic}. The version between is a guess, and so is the
   * text of the refusal.
   */
  Map<String, Object> status(Member on) throws Refused {
    boolean isRevised = Versions.atLeast(on.version(), REVISED);
    if (isRevised && site.setting(on, "maxPubConnections").orElse("0").equals("0")) {
      throw new Refused("The feature of publish is not enabled. RefId: S00001");
    }
    var workers = new Table("workerId INT, " + (isRevised ? "topic" : "topics") + " STRING");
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

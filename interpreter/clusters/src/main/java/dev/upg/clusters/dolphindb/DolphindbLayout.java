package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.model.Storage;
import dev.upg.clusters.hosted.Layout;
import dev.upg.practice.FreePorts;
import dev.upg.practice.PracticeShape;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Which nodes there are. All are on loopback, so they stand apart by port. */
public record DolphindbLayout(Release from, Release to, Form form) implements Layout {
  static final String TITLE = "the practice DolphinDB cluster";
  /** The controller that leads at first, as in the documentation. */
  private static final String LEADER = "HActl44";
  /** The documentation's nodes have the last part of their addresses in their names. */
  private static final int FIRST_ADDRESS = 43;

  /**
   * The layout that is asked for.
   *
   * @throws IllegalArgumentException when there is no such release, or something that DolphinDB doesn't have; the message is
   *     for the user
   */
  public static DolphindbLayout of(PracticeShape shape) {
    if (shape.tools().isPresent()) {
      throw new IllegalArgumentException(
          "`--practice-tools` doesn't apply to DolphinDB: it has no separate tools package");
    }
    var step = Release.ALL.asked(shape, Release.ALL.all().getFirst());
    return new DolphindbLayout(step.from(), step.to(), Form.of(shape));
  }

  @Override
  public List<String> hosts() {
    return numbered(form.isCluster() ? "host-" : "single-", 1);
  }

  /** A name for each host. */
  private List<String> numbered(String prefix, int first) {
    return IntStream.range(first, first + form.hosts()).mapToObj(number -> prefix + number).toList();
  }

  /** Aliases of the nodes that each host of a cluster has; none of a single node. */
  private List<String> aliases(String prefix) {
    return form.isCluster() ? numbered(prefix, form == Form.HIGH_AVAILABILITY ? FIRST_ADDRESS : 1) : List.of();
  }

  List<String> controllers() {
    return form == Form.ONE_CONTROLLER ? List.of("controller1") : aliases("HActl");
  }

  /** Aliases of all nodes that have data. */
  List<String> stores() {
    return form == Form.SINGLE ? List.of("local8848") : aliases("node");
  }

  /** Each with a port that is free now, in the order in which they can be started. */
  List<Member> members() throws IOException {
    var members = new ArrayList<Member>();
    add(members, controllers(), Mode.CONTROLLER);
    add(members, aliases("agent"), Mode.AGENT);
    add(members, stores(), form == Form.SINGLE ? Mode.SINGLE : Mode.DATANODE);
    return members;
  }

  private void add(List<Member> members, List<String> aliases, Mode mode) throws IOException {
    for (int i = 0; i < aliases.size(); i++) {
      members.add(new Member(aliases.get(i), mode, hosts().get(i), FreePorts.next()));
    }
  }

  DolphindbModel model(List<Member> members, Instant now) {
    var leader = form == Form.HIGH_AVAILABILITY ? Optional.of(LEADER) : controllers().stream().findFirst();
    return new DolphindbModel(members, leader, new Storage(aliases("node"), 5, now), now);
  }

  @Override
  public String description() {
    var running = "practice DolphinDB " + from.number() + ": ";
    return running + switch (form) {
      case HIGH_AVAILABILITY -> "3 hosts with a controller, an agent and a data node each";
      case ONE_CONTROLLER -> "2 hosts with an agent and a data node each, 1 controller, no high availability";
      case SINGLE -> "1 single node";
    };
  }
}

package dev.upg.clusters.dolphindb;

import dev.upg.clusters.hosted.FaultArgument;
import dev.upg.clusters.hosted.FaultCatalog;
import dev.upg.clusters.hosted.FaultCatalog.Takes;
import dev.upg.clusters.hosted.FaultKind;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What can be made to go wrong. Where a fault takes a node, it's the first one that it can take when none is named. */
final class Fault {
  static final FaultCatalog<DolphindbLayout> ALL = new FaultCatalog<>(DolphindbLayout.TITLE);

  private static final String NOT_UPGRADED = "its node was never started with the new version";
  private static final String NO_RESTART = "no data node was restarted";
  private static final Takes<DolphindbLayout> IN_CLUSTER = Takes.nothing(layout -> layout.form().isCluster());
  private static final Takes<DolphindbLayout> CONTROLLER = new Takes<>("NODE (the first controller)",
      IN_CLUSTER.applies(),
      layout -> FaultArgument.of("one of ", layout.controllers().getFirst(), layout.controllers()));

  static final FaultKind NEVER_STARTS = ALL.add("never-starts",
      node(layout -> Stream.concat(layout.controllers().stream(), layout.stores().stream()).toList()),
      "on the new version, this node exits at startup", NOT_UPGRADED);
  static final FaultKind STAYS_OUT = ALL.add("stays-out", CONTROLLER,
      "on the new version, this controller never becomes ready", NOT_UPGRADED);
  static final FaultKind SLOW_DATA_NODE = ALL.add("slow-data-node", node(DolphindbLayout::stores),
      "after a restart, this node replays its redo log for 5 minutes", "its node was never restarted");
  static final FaultKind STUCK_CHUNK = ALL.add("stuck-chunk", IN_CLUSTER,
      "a chunk is stuck in RECOVERING after the first data node restarts", NO_RESTART);
  static final FaultKind RECOVERY_FAILS = ALL.add("recovery-fails", IN_CLUSTER,
      "after the first data node restarts, a chunk's recovery fails five times and is aborted", NO_RESTART);
  static final FaultKind CORRUPT_PACKAGE = ALL.add("corrupt-package", "the package is truncated", "");
  static final FaultKind OLD_PLUGINS = ALL.add("old-plugins", "the plugin archive contains the old version's plugins",
      "");
  static final FaultKind OLD_LICENSE = ALL.add("old-license", "the license only covers versions up to 2.00.7",
      "the license was never checked");
  static final FaultKind RESTARTS_DATA_NODES = ALL.add("restarts-data-nodes", IN_CLUSTER,
      "the leader restarts any data node that is down for 2 s, even one stopped on purpose", "");
  static final FaultKind ELECTION = ALL.add("election",
      Takes.nothing(layout -> layout.form() == Form.HIGH_AVAILABILITY),
      "the leader steps down while the first data node is stopped",
      "no data node was stopped while there was a leader");
  static final FaultKind CONTROLLER_BEHIND = ALL.add("controller-behind", IN_CLUSTER,
      "after the first data node restarts, all replicas of a chunk are ahead of the controller", NO_RESTART);

  private Fault() {}

  private static Takes<DolphindbLayout> node(Function<DolphindbLayout, List<String>> known) {
    return new Takes<>("NODE (the first data node)",
        layout -> FaultArgument.of("one of ", layout.stores().getFirst(), known.apply(layout)));
  }
}

package dev.upg.clusters.pegasus;

import dev.upg.clusters.hosted.FaultArgument;
import dev.upg.clusters.hosted.FaultCatalog;
import dev.upg.clusters.hosted.FaultCatalog.Takes;
import dev.upg.clusters.hosted.FaultKind;
import dev.upg.clusters.pegasus.model.Role;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What can be made to go wrong; {@link PegasusFaults} does it. */
final class Fault {
  static final FaultCatalog<PegasusLayout> ALL = new FaultCatalog<>(PegasusLayout.TITLE);

  private static final String NOT_UPGRADED = "its server was never started with the new version";
  private static final String NOT_DRAINED = "its server was never drained";
  private static final Takes<PegasusLayout> DRAINED = new Takes<>("NODE (the second one drained)",
      replicaServer("").values());

  static final FaultKind NEVER_STARTS = ALL.add("never-starts", node("replica-3"),
      "this node's server exits at startup on the new version", NOT_UPGRADED);
  static final FaultKind OLD_VERSION = ALL.add("old-version", node("replica-3"),
      "this node's server comes back on the old version", NOT_UPGRADED);
  static final FaultKind FLAPS = ALL.add("flaps", node("replica-3"),
      "on the new version this node's server keeps crashing after 5 s and is restarted 30 s later", NOT_UPGRADED);
  static final FaultKind STUCK_PARTITION = ALL.add("stuck-partition", partition("2.3"),
      "after the first restart this partition is stuck at 2 of 3 replicas", "no replica server was restarted");
  static final FaultKind LEARNING_STALLS = ALL.add("learning-stalls", replicaServer("replica-3"),
      "after its restart this replica server never catches up", "its server was never restarted");
  static final FaultKind SHELL_TIMEOUT = ALL.add("shell-timeout", replicaServer("replica-3"),
      "the admin shell hangs while draining this replica server", NOT_DRAINED);
  static final FaultKind SHELL_WARNING = ALL.add("shell-warning",
      "the admin shell prints a warning before each JSON response", "nothing asked the shell for JSON");
  static final FaultKind SSH_DROP = ALL.add("ssh-drop", node("replica-2"),
      "the SSH connection drops while this node's files are swapped", "its server's files were never swapped");
  static final FaultKind LEADER_CHANGE = ALL.add("leader-change", DRAINED,
      "the meta leader loses its lock while this replica server is drained; its settings are lost", NOT_DRAINED);
  static final FaultKind ZOOKEEPER_LOST = ALL.add("zookeeper-lost", DRAINED,
      "ZooKeeper is down for 40 s while this replica server is drained: the leader exits and replica servers stop serving",
      NOT_DRAINED);
  static final FaultKind THIN_TABLE = ALL.add("thin-table",
      new Takes<>("REPLICAS (1)", layout -> FaultArgument.of("a number of replicas: ", "1", List.of("1", "2"))),
      "a third table has only 1 or 2 replicas", "");
  static final FaultKind NO_TABLES = ALL.add("no-tables", "there are no tables, as in a new cluster", "");
  static final FaultKind MANY_PARTITIONS = ALL.add("many-partitions",
      new Takes<>("COUNT (200)", layout -> FaultArgument.of("one of ", "200", List.of("200", "2000"))),
      "further tables have this many partitions together", "");
  static final FaultKind COMES_BACK = ALL.add("comes-back", replicaServer("replica-1"),
      "this replica server gets a primary back between its drain and its stop", NOT_DRAINED);
  static final FaultKind LEADER_MOVES = ALL.add("leader-moves",
      "the meta leader loses its lock after another meta server restarts", "no meta server was restarted");
  static final FaultKind CORRUPT_PACKAGE = ALL.add("corrupt-package", "the package is truncated", "");

  private Fault() {}

  private static Takes<PegasusLayout> node(String usual) {
    return new Takes<>("NODE (" + usual + ")", layout -> FaultArgument.of("a node: ", usual, layout.hosts()));
  }

  private static Takes<PegasusLayout> replicaServer(String usual) {
    return new Takes<>("NODE (" + usual + ")",
        layout -> FaultArgument.of("a replica server: ", usual, layout.names(Role.REPLICA)));
  }

  private static Takes<PegasusLayout> partition(String usual) {
    int last = PegasusLayout.PARTITIONS - 1;
    var known = Stream.of("1.", "2.").flatMap(table -> IntStream.rangeClosed(0, last).mapToObj(index -> table + index));
    var values = new FaultArgument(usual, "a partition from 1.0 to 1." + last + ", 2.0 to 2." + last, known.toList());
    return new Takes<>("PARTITION (" + usual + ")", layout -> values);
  }
}

package dev.upg.clusters.openmldb;

import dev.upg.clusters.hosted.FaultArgument;
import dev.upg.clusters.hosted.FaultCatalog;
import dev.upg.clusters.hosted.FaultCatalog.Takes;
import dev.upg.clusters.hosted.FaultKind;
import dev.upg.clusters.openmldb.model.OpType;
import dev.upg.clusters.openmldb.model.Role;
import java.util.Arrays;
import java.util.List;

/** What can be made to go wrong; {@link OpenmldbFaults} does it. */
final class Fault {
  static final FaultCatalog<OpenmldbLayout> ALL = new FaultCatalog<>(OpenmldbLayout.TITLE);

  private static final String NOT_UPGRADED = "it was never started with the new version";
  private static final String NOT_RESTARTED = "it was never restarted";
  private static final Takes<OpenmldbLayout> COMPONENT = oneOf("COMPONENT", "tablet-2", OpenmldbLayout.names());

  static final FaultKind OP_FAILS = ALL.add("op-fails", operation(OpType.READD_NO_SEND),
      "the first operation of this type fails", "no such operation ran");
  static final FaultKind OP_HANGS = ALL.add("op-hangs", operation(OpType.READD_NO_SEND),
      "the first operation of this type hangs in kDoing", "no such operation ran");
  static final FaultKind RETURNS_EMPTY = ALL.add("returns-empty", tablet("tablet-2"),
      "this tablet restarts with its data lost", NOT_RESTARTED);
  static final FaultKind NEVER_REGISTERS = ALL.add("never-registers", tablet("tablet-2"),
      "on the new version, this tablet responds but never registers in ZooKeeper", NOT_UPGRADED);
  static final FaultKind NEVER_STARTS = ALL.add("never-starts", COMPONENT,
      "on the new version, this component exits at startup", NOT_UPGRADED);
  static final FaultKind OLD_VERSION = ALL.add("old-version", COMPONENT,
      "this component still runs the old version after the upgrade", NOT_UPGRADED);
  static final FaultKind SLOW_LOAD = ALL.add("slow-load", tablet("tablet-2"),
      "after a restart, this tablet takes 20 minutes to load each partition", NOT_RESTARTED);
  static final FaultKind LAGS = ALL.add("lags", tablet("tablet-2"),
      "after a restart, this tablet lags: its replicas are marked alive minutes before they catch up", NOT_RESTARTED);
  static final FaultKind STALLS = ALL.add("stalls", tablet("tablet-3"),
      "when another component restarts, a follower on this tablet stops taking writes until it is recovered",
      "no other component was restarted");
  static final FaultKind MAKES_SNAPSHOTS = ALL.add("makes-snapshots", tablet("tablet-2"),
      "when this tablet restarts, the others start their nightly snapshots, which block recovery for 3 minutes",
      NOT_RESTARTED);
  static final FaultKind TABLET_DIES = ALL.add("tablet-dies", tablet("tablet-3"),
      "this tablet crashes when another one is stopped, and stays down", "no other tablet was stopped");
  static final FaultKind NAMESERVER_FAILOVER = ALL.add("nameserver-failover",
      "the nameserver leader crashes during the first operation and restarts after 30 s", "no operation ran");
  static final FaultKind STALE_PID = ALL.add("stale-pid", COMPONENT, "this component has a stale PID file",
      "it was never stopped with start.sh");
  static final FaultKind MON = ALL.add("mon", "all components were started with `mon`", "");
  static final FaultKind MON_REVIVES = ALL.add("mon-revives", COMPONENT,
      "this component runs under a `mon` that isn't in its PID file and restarts it after 10 s",
      "it was never stopped");
  static final FaultKind AUTO_FAILOVER_OFF = ALL.add("auto-failover-off", "auto_failover is off from the start", "");
  static final FaultKind OLD_FAILURE = ALL.add("old-failure", "an old failed operation is still listed", "");
  static final FaultKind CORRUPT_PACKAGE = ALL.add("corrupt-package", "the package is truncated", "");
  static final FaultKind TIGHT_MEMORY = ALL.add("tight-memory", tablet("tablet-3"),
      "this tablet has max_memory_mb=1, too little for another replica", "");
  static final FaultKind SHARED_HOME = ALL.add("shared-home",
      "nameserver-2, apiserver-1 and taskmanager-1 share a working directory", "");
  static final FaultKind RUNNING_JOB = ALL.add("running-job",
      "the taskmanager runs a 30-minute job, which dies if the taskmanager stops", "");
  static final FaultKind WRITES_PAUSED = ALL.add("writes-paused",
      "the application has stopped writing, as `writes=stopped` asks", "");
  static final FaultKind OPS_FAIL = ALL.add("ops-fail", operation(OpType.RECOVER_TABLE),
      "the first three operations of this type fail", "fewer than three ran");
  static final FaultKind AGGREGATES_APART = ALL.add("aggregates-apart",
      "a pre-aggregation table isn't on the tablets of its base table", "");
  static final FaultKind MANY_PARTITIONS = ALL.add("many-partitions",
      oneOf("COUNT", "200", List.of("20", "200", "2000")), "a table has this many partitions", "");
  static final FaultKind TWO_INDEXES = ALL.add("two-indexes",
      "a table has two indexes, so a refused row can be half stored", "");
  static final FaultKind BUSY = ALL.add("busy", "leader changes and their requests are slow", "");

  private Fault() {}

  private static Takes<OpenmldbLayout> tablet(String usual) {
    return oneOf("TABLET", usual, OpenmldbLayout.names(Role.TABLET));
  }

  private static Takes<OpenmldbLayout> operation(OpType usual) {
    return oneOf("TYPE", usual.word(),
        Arrays.stream(OpType.values()).filter(type -> type != OpType.DEPLOY).map(OpType::word).toList());
  }

  private static Takes<OpenmldbLayout> oneOf(String label, String usual, List<String> known) {
    return new Takes<>(label + " (" + usual + ")", layout -> FaultArgument.of("one of ", usual, known));
  }
}

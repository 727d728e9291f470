package dev.upg.clusters.openmldb;

import dev.upg.clusters.hosted.FaultArgument;
import dev.upg.clusters.hosted.FaultKind;
import dev.upg.clusters.openmldb.model.OpType;
import dev.upg.clusters.openmldb.model.Role;
import dev.upg.practice.PracticeFault;
import java.util.Arrays;

/** What can be made to go wrong; {@link OpenmldbFaults} does it. */
enum Fault implements FaultKind {
  OP_FAILS("op-fails", Takes.OPERATION, "kReAddReplicaNoSendOP", "the first operation of this type fails",
      "no such operation ran"), OP_HANGS("op-hangs", Takes.OPERATION, "kReAddReplicaNoSendOP",
          "the first operation of this type hangs in kDoing",
          "no such operation ran"), RETURNS_EMPTY("returns-empty", Takes.TABLET, "tablet-2",
              "this tablet restarts with its data lost",
              "it was never restarted"), NEVER_REGISTERS("never-registers", Takes.TABLET, "tablet-2",
                  "on the new version, this tablet responds but never registers in ZooKeeper",
                  "it was never started with the new version"), NEVER_STARTS("never-starts", Takes.COMPONENT,
                      "tablet-2", "on the new version, this component exits at startup",
                      "it was never started with the new version"), OLD_VERSION("old-version", Takes.COMPONENT,
                          "tablet-2", "this component still runs the old version after the upgrade",
                          "it was never started with the new version"), SLOW_LOAD("slow-load", Takes.TABLET,
                              "tablet-2",
                              "after a restart, this tablet takes 20 minutes to load each partition",
                              "it was never restarted"), LAGS("lags", Takes.TABLET, "tablet-2",
                                  "after a restart, this tablet lags: its replicas are marked alive minutes before they catch up",
                                  "it was never restarted"), MAKES_SNAPSHOTS("makes-snapshots", Takes.TABLET,
                                      "tablet-2",
                                      "when this tablet restarts, the others start their nightly snapshots, which block recovery for 3 minutes",
                                      "it was never restarted"), TABLET_DIES("tablet-dies", Takes.TABLET,
                                          "tablet-3",
                                          "this tablet crashes when another one is stopped, and stays down",
                                          "no other tablet was stopped"), NAMESERVER_FAILOVER("nameserver-failover",
                                              Takes.NOTHING, "",
                                              "the nameserver leader crashes during the first operation and restarts after 30 s",
                                              "no operation ran"), STALE_PID("stale-pid", Takes.COMPONENT,
                                                  "tablet-2",
                                                  "this component has a stale PID file",
                                                  "it was never stopped with start.sh"), MON("mon", Takes.NOTHING, "",
                                                      "all components were started with `mon`", ""), MON_REVIVES(
                                                          "mon-revives", Takes.COMPONENT, "tablet-2",
                                                          "this component runs under a `mon` that isn't in its PID file and restarts it after 10 s",
                                                          "it was never stopped"), AUTO_FAILOVER_OFF(
                                                              "auto-failover-off",
                                                              Takes.NOTHING, "",
                                                              "auto_failover is off from the start",
                                                              ""), OLD_FAILURE("old-failure", Takes.NOTHING, "",
                                                                  "an old failed operation is still listed",
                                                                  ""), CORRUPT_PACKAGE("corrupt-package", Takes.NOTHING,
                                                                      "",
                                                                      "the package is truncated",
                                                                      ""), TIGHT_MEMORY(
                                                                          "tight-memory", Takes.TABLET, "tablet-3",
                                                                          "this tablet has max_memory_mb=1, too little for another replica",
                                                                          ""), SHARED_HOME("shared-home",
                                                                              Takes.NOTHING, "",
                                                                              "nameserver-2, apiserver-1 and taskmanager-1 share a working directory",
                                                                              ""), RUNNING_JOB("running-job",
                                                                                  Takes.NOTHING, "",
                                                                                  "the taskmanager runs a 30-minute job, which dies if the taskmanager stops",
                                                                                  ""), WRITES_PAUSED("writes-paused",
                                                                                      Takes.NOTHING, "",
                                                                                      "the application has stopped writing, as `writes=stopped` asks",
                                                                                      ""), OPS_FAIL("ops-fail",
                                                                                          Takes.OPERATION,
                                                                                          "kRecoverTableOP",
                                                                                          "the first three operations of this type fail",
                                                                                          "fewer than three ran"), AGGREGATES_APART(
                                                                                              "aggregates-apart",
                                                                                              Takes.NOTHING, "",
                                                                                              "a pre-aggregation table isn't on the tablets of its base table",
                                                                                              ""), MANY_PARTITIONS(
                                                                                                  "many-partitions",
                                                                                                  Takes.NOTHING, "",
                                                                                                  "a table has 200 partitions",
                                                                                                  "");

  private enum Takes { NOTHING, TABLET, COMPONENT, OPERATION }

  private final String word;
  private final Takes takes;
  private final String usual;
  private final String description;
  private final String occasion;

  Fault(String word, Takes takes, String usual, String description, String occasion) {
    this.word = word;
    this.takes = takes;
    this.usual = usual;
    this.description = description;
    this.occasion = occasion;
  }

  @Override
  public PracticeFault told() {
    var argument = switch (takes) {
      case NOTHING -> "";
      case TABLET -> "TABLET (" + usual + ")";
      case COMPONENT -> "COMPONENT (" + usual + ")";
      case OPERATION -> "TYPE (" + usual + ")";
    };
    return new PracticeFault(word, argument, description);
  }

  @Override
  public String occasion() {
    return occasion;
  }

  FaultArgument argument() {
    return switch (takes) {
      case NOTHING -> FaultArgument.NOTHING;
      case TABLET -> FaultArgument.of("one of ", usual, OpenmldbLayout.names(Role.TABLET));
      case COMPONENT -> FaultArgument.of("one of ", usual, OpenmldbLayout.names());
      case OPERATION -> FaultArgument.of("one of ", usual, Arrays.stream(OpType.values())
          .filter(type -> type != OpType.DEPLOY).map(OpType::word).toList());
    };
  }
}

package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.model.Chunk;
import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.script.Versions;
import dev.upg.clusters.hosted.ActiveFaults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The faults of one practice cluster, each with the moment it strikes. Its state is guarded by the model's monitor. */
public final class DolphindbFaults {
  private static final Duration LONG_REPLAY = Duration.ofMinutes(5);
  private static final Duration FOR_EVER = Duration.ofDays(3650);

  private final ActiveFaults<Fault> faults;
  private final Release old;

  /** @throws IllegalArgumentException for an unknown fault or node, or one that there is nothing for; the message is for the user */
  DolphindbFaults(List<String> given, DolphindbLayout layout) {
    faults = ActiveFaults.parse("the practice DolphinDB cluster", Fault.class, given, fault -> fault.argument(layout));
    old = layout.from();
  }

  ActiveFaults<Fault> active() {
    return faults;
  }

  boolean corruptsPackage() {
    return faults.has(Fault.CORRUPT_PACKAGE);
  }

  /** What the file of each controller has besides. Before 2.00.9.4 the interval is 100 seconds more than what is meant. */
  String controllerSettings() {
    return faults.has(Fault.RESTARTS_DATA_NODES)
        ? "datanodeRestartInterval=" + (Versions.atLeast(old.number(), "2.00.9.4") ? 2 : 102)
            + "\ndatanodeRestartLevel=OFFLINE\n"
        : "";
  }

  /** Of which release the plug-ins are, when they should be of this one. */
  Release plugins(Release wanted) {
    return faults.has(Fault.OLD_PLUGINS) ? old : wanted;
  }

  /** The highest version that the license allows, for somebody who asks. */
  String licensedVersion() {
    return faults.strikes(Fault.OLD_LICENSE, faults.has(Fault.OLD_LICENSE)) ? "2.00.7" : "3.10";
  }

  /** Why a process ends as soon as it is started. */
  Optional<String> startFails(Member member, String version) {
    return faults.strikes(Fault.NEVER_STARTS, concerns(Fault.NEVER_STARTS, member) && !version.equals(old.told()))
        ? Optional.of("fault never-starts of the practice cluster")
        : Optional.empty();
  }

  private boolean concerns(Fault fault, Member member) {
    return faults.concerns(fault, member.alias());
  }

  /** Before a node starts again. */
  void restarts(Member member, String version, DolphindbModel model) {
    boolean isOut = faults.strikes(Fault.STAYS_OUT, concerns(Fault.STAYS_OUT, member) && !version.equals(old.told()));
    boolean isSlow = faults.strikes(Fault.SLOW_DATA_NODE, concerns(Fault.SLOW_DATA_NODE, member));
    model.delay(member.alias(), isOut ? FOR_EVER : isSlow ? LONG_REPLAY : Duration.ZERO);
    if (member.starts() > 1) {
      model.storage().release(member.alias());
      return;
    }
    if (member.mode() == Mode.DATANODE && faults.strikes(Fault.STUCK_CHUNK, faults.has(Fault.STUCK_CHUNK))) {
      chunkOf(member, model).ifPresent(model.storage()::holdBack);
    }
    if (member.mode() == Mode.DATANODE && faults.strikes(Fault.RECOVERY_FAILS, faults.has(Fault.RECOVERY_FAILS))) {
      chunkOf(member, model).ifPresent(model.storage()::giveUp);
    }
    if (member.mode() == Mode.DATANODE && !faults.hasStruck(Fault.CONTROLLER_BEHIND)
        && faults.strikes(Fault.CONTROLLER_BEHIND, faults.has(Fault.CONTROLLER_BEHIND))) {
      chunkOf(member, model).ifPresent(chunk -> chunk.setVersion(chunk.version() - 1));
    }
  }

  private static Optional<Chunk> chunkOf(Member member, DolphindbModel model) {
    return model.storage().chunks().stream().filter(chunk -> chunk.replicas().containsKey(member.alias())).findFirst();
  }

  /** When a node is told to end. */
  void stops(Member member, DolphindbModel model) {
    boolean isFirst = member.mode() == Mode.DATANODE && !faults.hasStruck(Fault.ELECTION);
    if (faults.strikes(Fault.ELECTION, isFirst && faults.has(Fault.ELECTION))) {
      model.leaderLosesItsLead();
    }
  }
}

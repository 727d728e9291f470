package dev.upg.clusters.dolphindb;

import dev.upg.clusters.dolphindb.model.Chunk;
import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.model.Member;
import dev.upg.clusters.dolphindb.model.Mode;
import dev.upg.clusters.dolphindb.script.Versions;
import dev.upg.clusters.hosted.ActiveFaults;
import java.time.Duration;
import java.util.Optional;

/** The faults of one practice cluster, each with the moment it strikes. Its state is guarded by the model's monitor. */
record DolphindbFaults(ActiveFaults faults, Release old) {
  private static final Duration LONG_REPLAY = Duration.ofMinutes(5);
  private static final Duration FOR_EVER = Duration.ofDays(3650);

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
    return faults.strikes(Fault.OLD_LICENSE) ? "2.00.7" : "3.10";
  }

  /** Why a process ends as soon as it is started. */
  Optional<String> startFails(Member member, String version) {
    return !version.equals(old.told()) && faults.strikes(Fault.NEVER_STARTS, member.name())
        ? Optional.of("fault never-starts of the practice cluster")
        : Optional.empty();
  }

  /** Before a node starts again. */
  void restarts(Member member, String version, DolphindbModel model) {
    boolean isOut = !version.equals(old.told()) && faults.strikes(Fault.STAYS_OUT, member.name());
    boolean isSlow = faults.strikes(Fault.SLOW_DATA_NODE, member.name());
    model.delay(member.name(), isOut ? FOR_EVER : isSlow ? LONG_REPLAY : Duration.ZERO);
    if (member.starts() > 1) {
      model.storage().release(member.name());
      return;
    }
    if (member.role() == Mode.DATANODE && faults.strikes(Fault.STUCK_CHUNK)) {
      chunkOf(member, model).ifPresent(model.storage()::holdBack);
    }
    if (member.role() == Mode.DATANODE && faults.strikes(Fault.RECOVERY_FAILS)) {
      chunkOf(member, model).ifPresent(model.storage()::giveUp);
    }
    if (member.role() == Mode.DATANODE && faults.strikesOnce(Fault.CONTROLLER_BEHIND)) {
      chunkOf(member, model).ifPresent(chunk -> chunk.setVersion(chunk.version() - 1));
    }
  }

  private static Optional<Chunk> chunkOf(Member member, DolphindbModel model) {
    return model.storage().chunks().stream().filter(chunk -> chunk.replicas().containsKey(member.name())).findFirst();
  }

  /** Called when a node is asked to stop. */
  void stops(Member member, DolphindbModel model) {
    if (member.role() == Mode.DATANODE && faults.strikesOnce(Fault.ELECTION)) {
      model.leaderLosesItsLead();
    }
  }
}

package dev.upg.clusters.openmldb;

import dev.upg.clusters.hosted.ActiveFaults;
import dev.upg.clusters.openmldb.model.Build;
import dev.upg.clusters.openmldb.model.Component;
import dev.upg.clusters.openmldb.model.Load;
import dev.upg.clusters.openmldb.model.OpStatus;
import dev.upg.clusters.openmldb.model.OpType;
import dev.upg.clusters.openmldb.model.OpenmldbModel;
import dev.upg.clusters.openmldb.model.Refused;
import dev.upg.clusters.openmldb.model.Role;
import dev.upg.clusters.openmldb.model.Tablet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The faults of one practice cluster, each with the moment it strikes. Its state is guarded by the model's monitor. */
final class OpenmldbFaults {
  private static final Duration LONG_LOADING = Duration.ofMinutes(20);
  private static final Duration LONG_JOB = Duration.ofMinutes(30);
  private static final Duration SNAPSHOTS = Duration.ofMinutes(3);
  private static final int OLD_OP = 3;

  private final OpenmldbModel model;
  private final Build old;
  private final ActiveFaults faults;

  /** Those that are there from the beginning are, from now on. */
  OpenmldbFaults(ActiveFaults faults, Build old, OpenmldbModel model) {
    this.model = model;
    this.old = old;
    this.faults = faults;
    faults.argument(Fault.OP_FAILS).flatMap(OpType::of).ifPresent(model.queue()::failNext);
    faults.argument(Fault.OPS_FAIL).flatMap(OpType::of)
        .ifPresent(type -> List.of(type, type, type).forEach(model.queue()::failNext));
    faults.argument(Fault.OP_HANGS).flatMap(OpType::of).ifPresent(model.queue()::hangNext);
    faults.argument(Fault.TIGHT_MEMORY).ifPresent(name -> tablet(model.server(name)).fill());
    if (faults.has(Fault.WRITES_PAUSED)) {
      model.pauseWrites();
    }
    if (faults.has(Fault.BUSY)) {
      model.queue().load(Load.BUSY);
    }
    if (faults.has(Fault.RUNNING_JOB)) {
      model.runJob(model.now(), model.now().plus(LONG_JOB));
    }
    try {
      if (faults.has(Fault.AUTO_FAILOVER_OFF)) {
        model.calls().set("auto_failover", "false");
      }
      if (faults.has(Fault.OLD_FAILURE)) {
        var longAgo = model.now().minus(Duration.ofDays(400));
        model.remember(OLD_OP, OpType.READD, model.calls().table("demo_db", "trans"), 0, OpStatus.FAILED, longAgo,
            longAgo.plusSeconds(31));
      }
    } catch (Refused e) {
      throw new IllegalStateException(e);
    }
  }

  /** Why a process ends as soon as it is started again. */
  Optional<String> startFails(Component component, Build build) {
    return !build.equals(old) && faults.strikes(Fault.NEVER_STARTS, component.name())
        ? Optional.of("fault never-starts of the practice cluster")
        : Optional.empty();
  }

  /** The version that a component comes up with when it is started again from files of {@code build}. */
  Build buildOf(Component component, Build build) {
    return !build.equals(old) && faults.strikes(Fault.OLD_VERSION, component.name()) ? old : build;
  }

  /** Before a component starts again. */
  void restarts(Component component, Build build, boolean monitored) {
    var name = component.name();
    if (!build.equals(old) && faults.strikes(Fault.NEVER_REGISTERS, name)) {
      model.neverRegisters(name);
    }
    if (faults.strikesOnce(Fault.RETURNS_EMPTY, name)) {
      tablet(component).loseDisk();
    }
    if (faults.strikes(Fault.SLOW_LOAD, name)) {
      tablet(component).loadSlowly(LONG_LOADING);
    }
    if (faults.strikes(Fault.LAGS, name)) {
      tablet(component).lag();
    }
    if (faults.strikesOnce(Fault.MAKES_SNAPSHOTS, name)) {
      model.makeSnapshots(model.now().plus(SNAPSHOTS));
    }
    var stalling = faults.argument(Fault.STALLS).filter(other -> !other.equals(name));
    if (stalling.isPresent() && faults.strikesOnce(Fault.STALLS)) {
      tablet(model.server(stalling.get())).copies().entrySet().stream()
          .filter(copy -> !model.table(copy.getKey()).isInternal() && !copy.getValue().isLeader()).findFirst()
          .ifPresent(copy -> copy.getValue().stall(true));
    }
    if (monitored) {
      faults.strikes(Fault.MON_REVIVES, name);
    }
  }

  /** A script of this component's work directory is told to do something. */
  void scripted(String verb, String component) {
    if (verb.equals("stop")) {
      faults.strikes(Fault.STALE_PID, component);
    }
  }

  /** A component that is ended now by a fault. */
  Optional<Component> ends() {
    boolean works = model.ops().stream().anyMatch(op -> op.status() == OpStatus.DOING);
    if (works && model.leader().isPresent() && faults.strikesOnce(Fault.NAMESERVER_FAILOVER)) {
      return model.leader();
    }
    var dying = faults.argument(Fault.TABLET_DIES);
    boolean othersDown = model.of(Role.TABLET).stream().filter(one -> one.starts() > 0 && !one.running())
        .anyMatch(one -> !Optional.of(one.name()).equals(dying));
    return othersDown && faults.strikesOnce(Fault.TABLET_DIES) ? dying.map(model::server) : Optional.empty();
  }

  /** When a component that a fault has ended is started again. */
  Optional<Instant> comesBack(Component component) {
    return component.role() == Role.NAMESERVER
        ? Optional.of(model.now().plus(Duration.ofSeconds(30)))
        : Optional.empty();
  }

  /** A line for each fault that was asked for and hasn't struck, with why. */
  List<String> idle() {
    synchronized (model) {
      if (model.queue().hasStruck()) {
        List.of(Fault.OP_FAILS, Fault.OPS_FAIL, Fault.OP_HANGS).forEach(faults::strikes);
      }
      return faults.idle();
    }
  }

  private Tablet tablet(Component component) {
    return model.tablet(component.endpoint()).orElseThrow();
  }
}

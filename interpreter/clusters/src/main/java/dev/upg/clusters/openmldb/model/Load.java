package dev.upg.clusters.openmldb.model;

import java.time.Duration;

/** How fast the servers are. The times of {@link #BUSY} are from one fence of a real 0.8.5 on an overloaded machine. */
public enum Load {
  IDLE, BUSY;

  /** Returns how long a request takes. That simultaneous ones overlap is an assumption. */
  public Duration latency(String path) {
    if (this == IDLE) {
      return Duration.ZERO;
    }
    return Duration.ofMillis(switch (path) {
      case "/NameServer/ChangeLeader" -> 600;
      case "/NameServer/ShowOPStatus" -> 300;
      case "/TabletServer/GetTableStatus", "/TabletServer/ChangeRole" -> 100;
      case "/TabletServer/SetMode", "/TabletServer/GetBulkLoadInfo" -> 40;
      default -> 0;
    });
  }

  /** Returns how far an operation gets in this time. A busy leader change takes 1.5 s: one queue finished nine in 14 s. */
  Duration progress(OpType type, Duration time) {
    return this == BUSY && type == OpType.CHANGE_LEADER ? time.multipliedBy(2).dividedBy(5) : time;
  }
}

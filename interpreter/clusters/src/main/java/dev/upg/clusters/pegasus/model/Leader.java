package dev.upg.clusters.pegasus.model;

import java.time.Instant;
import java.util.List;

/** The meta server that holds the lock, with all that is lost when it loses it. */
public final class Leader {
  private final MetaServer server;
  private final PegasusConfig config;
  private MetaLevel level = MetaLevel.STEADY;
  public long assignDelayMs;
  public int addSecondaryMax;
  public boolean flowControl;
  public boolean onlyMovePrimary;
  public boolean onlyPrimaryBalancer;
  public List<Address> blackList = List.of();
  private Instant nextTick;
  private List<BalancePlan.Move> plan = List.of();

  Leader(MetaServer server, PegasusConfig config, Instant now) {
    this.server = server;
    this.config = config;
    this.assignDelayMs = config.assignDelayMs();
    this.addSecondaryMax = config.addSecondaryMax();
    this.flowControl = config.flowControl();
    this.nextTick = now.plus(config.loadBalanceInterval());
  }

  public MetaServer server() {
    return server;
  }

  /** As set; see {@link PegasusModel#effectiveLevel} for what holds. */
  public MetaLevel level() {
    return level;
  }

  void setLevel(MetaLevel value) {
    level = value;
  }

  /** What the balancer would do, as of the last tick. */
  public List<BalancePlan.Move> plan() {
    return plan;
  }

  void setPlan(List<BalancePlan.Move> value) {
    plan = value;
  }

  boolean tickIsDue(Instant now) {
    if (nextTick.isAfter(now)) {
      return false;
    }
    nextTick = nextTick.plus(config.loadBalanceInterval());
    return true;
  }
}

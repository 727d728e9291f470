package dev.upg.run.execute;

import dev.upg.transport.host.Connector;
import java.time.Duration;
import java.util.Optional;

/**
 * What a run works on.
 *
 * @param permission is asked before each change
 * @param practice the description of a practice cluster; empty for a real one
 * @param lastCheck how long health may be checked again after the run, by this machine's clock; empty: not at all
 */
public record Cluster(Connector connector, Permission permission, Optional<String> practice,
    Optional<Duration> lastCheck) {
  /** A cluster without a lock. */
  public static Cluster of(Connector connector) {
    return new Cluster(connector, Optional::empty, Optional.empty(), Optional.empty());
  }
}

package dev.upg.run.store;

import java.time.Duration;

/**
 * @param lease how long a run stays reserved for a process that has stopped renewing it
 * @param outage how long to wait for an unavailable store
 */
public record StoreTimeouts(Duration lease, Duration outage) {
  public static final StoreTimeouts DEFAULT = new StoreTimeouts(Duration.ofSeconds(30), Duration.ofMinutes(2));

  Duration renewal() {
    return lease.dividedBy(6);
  }

  /** How long a connection may stay silent. With the default lease, that leaves time to renew over another one. */
  Duration reply() {
    return Duration.ofSeconds(Math.clamp(lease.toSeconds() / 3, 5, 30));
  }
}

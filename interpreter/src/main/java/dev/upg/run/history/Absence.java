package dev.upg.run.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A time in which the cluster was short of a server: from its first drain or stop until the cluster's health check passed. If the playbook has no
 * such check, it ends with the check that found the server up.
 *
 * @param end empty if no check has passed since
 */
public record Absence(String node, Instant start, Optional<Instant> end) {
  public Optional<Duration> length() {
    return end.map(time -> Duration.between(start, time));
  }
}

package dev.upg.clusters.pegasus.shell;

import java.time.Duration;

/** The kinds of requests to the meta leader. They differ in how long they wait for one, and in their error code, as captured. */
enum Query {
  /** The cluster's name, for the banner. */
  NAME(1),
  /** Of {@code nodes}, {@code ls}, {@code app} and the node lists of remote commands. */
  LIST(22),
  /** Of {@code cluster_info}. */
  CLUSTER_INFO(11),
  /** Of the level, proposals and the like. */
  CONTROL(11);

  private final int seconds;

  Query(int seconds) {
    this.seconds = seconds;
  }

  Duration patience() {
    return Duration.ofSeconds(seconds);
  }
}

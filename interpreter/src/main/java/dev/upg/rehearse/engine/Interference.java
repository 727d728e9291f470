package dev.upg.rehearse.engine;

import dev.upg.practice.ClusterControl;
import dev.upg.rehearse.check.Monitor;
import dev.upg.rehearse.plan.Opening;
import dev.upg.rehearse.plan.Openings;
import dev.upg.rehearse.plan.Scenario;
import java.io.IOException;

/** Brings about an election or a hang at its opening. Not thread-safe. */
final class Interference {
  private final ClusterControl cluster;
  private final Monitor monitor;
  private final Story story;
  private final Scenario.BeforeStop event;
  private boolean isPending = true;
  private boolean hasStruck;

  Interference(ClusterControl cluster, Monitor monitor, Story story, Scenario.BeforeStop event) {
    this.cluster = cluster;
    this.monitor = monitor;
    this.story = story;
    this.event = event;
  }

  boolean hasStruck() {
    return hasStruck;
  }

  void at(Openings.Moment moment) throws IOException {
    if (moment.node().equals(event.opening().node()) && moment.name().equals(event.opening().name())) {
      strike(moment.text());
    }
  }

  void beforeResume() throws IOException {
    if (event.opening().name().equals(Opening.RESUME)) {
      strike("before the resume");
    }
  }

  private void strike(String when) throws IOException {
    if (!isPending) {
      return;
    }
    isPending = false;
    hasStruck = switch (event) {
      case Scenario.Election election -> cluster.elect(election.server());
      case Scenario.Freeze freeze -> freeze(freeze.server());
    };
    if (hasStruck) {
      story.struck(event.text() + " " + when);
    }
  }

  private boolean freeze(String server) throws IOException {
    // The others may fail their checks without it.
    monitor.changedExternally(cluster.nodes().keySet());
    return cluster.freeze(server);
  }

  /** Continues the server that hangs, and gives the cluster time to recover. */
  void end() throws IOException {
    if (cluster.frozen().isPresent()) {
      cluster.thaw();
      cluster.awaitHealthy();
      monitor.changedExternally(cluster.nodes().keySet());
    }
  }
}

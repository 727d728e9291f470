package dev.upg.clusters.dolphindb.model;

import dev.upg.clusters.model.ServerRole;

/** What a node is; the ordinals are those of {@code getNodeType()} and {@code getClusterPerf().mode}. */
public enum Mode implements ServerRole {
  DATANODE, AGENT, CONTROLLER, SINGLE
}

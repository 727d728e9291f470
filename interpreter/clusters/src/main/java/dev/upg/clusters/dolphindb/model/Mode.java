package dev.upg.clusters.dolphindb.model;

/** What a node is; the ordinals are those of {@code getNodeType()} and {@code getClusterPerf().mode}. */
public enum Mode {
  DATANODE, AGENT, CONTROLLER, SINGLE;

  /** As {@code -mode} and {@code cluster.nodes} write it. */
  public String word() {
    return name().toLowerCase(java.util.Locale.ROOT);
  }
}

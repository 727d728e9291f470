package dev.upg.clusters.openmldb.model;

/** Shown as {@code TID_PID} in OpenMLDB's tools. */
public record PartitionId(int tid, int pid) implements Comparable<PartitionId> {
  @Override
  public int compareTo(PartitionId other) {
    return tid == other.tid ? Integer.compare(pid, other.pid) : Integer.compare(tid, other.tid);
  }
}

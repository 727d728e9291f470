package dev.upg.clusters.openmldb.model;

import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/** A partition as a tablet has it in memory. Changed by the model only. */
public final class Copy {
  private boolean leader;
  private long offset;
  private long term;
  private long truncatedAt;
  private final Instant loadedAt;
  private boolean diverged;
  private boolean stalled;
  private boolean snapshotPaused;
  private Instant snapshotMadeAt = Instant.MIN;
  private final Set<String> followers = new TreeSet<>();

  Copy(boolean leader, long offset, long term, Instant loadedAt) {
    this.term = term;
    this.leader = leader;
    this.offset = offset;
    this.loadedAt = loadedAt;
  }

  public void lead(boolean leads) {
    leader = leads;
    followers.clear();
  }

  void offset(long newOffset) {
    offset = newOffset;
  }

  /** A follower rejects a leader whose term is lower. A loaded follower has 0 until its leader connects. */
  public long term() {
    return term;
  }

  public void raiseTerm(long seen) {
    term = Math.max(term, seen);
  }

  /** It has rows that the partition's new leader hasn't. */
  void diverge() {
    diverged = true;
  }

  public boolean isDiverged() {
    return diverged;
  }

  /** A stalled follower gets no entries although its term is right, as if its leader lacked the next one in its binlog. */
  public void stall(boolean stalls) {
    stalled = stalls;
  }

  boolean isStalled() {
    return stalled;
  }

  /** Endpoints that this leader sends its binlog to. */
  public Set<String> followers() {
    return followers;
  }

  public boolean isLeader() {
    return leader;
  }

  public long offset() {
    return offset;
  }

  /** Drops the rows and keeps the offset. */
  public void truncate() {
    truncatedAt = offset;
  }

  /** Returns the number of entries since it was last truncated. */
  public long entries() {
    return offset - truncatedAt;
  }

  public boolean isLoaded(Instant now) {
    return !loadedAt.isAfter(now);
  }

  void makeSnapshot(Instant until) {
    snapshotMadeAt = until;
  }

  /** Before it is sent to a follower; false while one is made. */
  boolean pauseSnapshot(Instant now) {
    snapshotPaused = !snapshotMadeAt.isAfter(now);
    return snapshotPaused;
  }

  void resumeSnapshot() {
    snapshotPaused = false;
  }

  public String state(Instant now) {
    if (!isLoaded(now)) {
      return "kTableLoading";
    }
    return snapshotMadeAt.isAfter(now) ? "kMakingSnapshot" : snapshotPaused ? "kSnapshotPaused" : "kTableNormal";
  }
}

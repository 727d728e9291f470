package dev.upg.clusters.openmldb.model;

import java.util.Optional;

/** A replica as the nameserver's metadata have it. Changed by the model only. */
public final class Replica {
  private final String endpoint;
  private boolean leader;
  private Optional<Boolean> alive = Optional.empty();
  private long offset;
  private boolean held = true;

  Replica(String endpoint, boolean leader, long offset) {
    this.endpoint = endpoint;
    this.leader = leader;
    this.offset = offset;
  }

  void lead(boolean leads) {
    leader = leads;
  }

  void alive(boolean marked) {
    alive = Optional.of(marked);
  }

  void offset(long polled) {
    offset = polled;
  }

  void held(boolean polled) {
    held = polled;
  }

  public String endpoint() {
    return endpoint;
  }

  public boolean isLeader() {
    return leader;
  }

  /** The nameserver's mark, no ping. Alive unless it says otherwise. */
  public boolean isAlive() {
    return alive.orElse(true);
  }

  /** The mark as it is told: a replica that was never marked has none. */
  public Optional<Boolean> aliveMark() {
    return alive;
  }

  /** As the nameserver heard it last; it asks every 2 s. */
  public long offset() {
    return offset;
  }

  /** Whether its tablet had it when the nameserver asked last. */
  public boolean isHeld() {
    return held;
  }
}

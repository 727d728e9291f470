package dev.upg.clusters.openmldb.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A partition in the nameserver's metadata, its leader first or not. Changed by the model only. */
public final class Partition {
  static final long FIRST_TERM = 1;

  private final PartitionId id;
  private final long diskUsed;
  private final List<Replica> replicas = new ArrayList<>();
  private final List<Term> terms = new ArrayList<>(List.of(new Term(FIRST_TERM, 0)));
  private long issuedTerm = FIRST_TERM;

  /** An entry of {@code term_offset}. */
  public record Term(long number, long start) {}

  /**
   * @param diskUsed bytes; it stays, as the nameserver's number is up to 10 minutes old
   * @param endpoints in the order of the metadata; a star behind one marks the leader
   */
  public Partition(PartitionId id, long offset, long diskUsed, String... endpoints) {
    this.id = id;
    this.diskUsed = diskUsed;
    Arrays.stream(endpoints).forEach(one -> replicas
        .add(new Replica(one.replace("*", ""), one.endsWith("*"), offset)));
  }

  void add(Replica replica) {
    replicas.add(replica);
  }

  void remove(Replica replica) {
    replicas.remove(replica);
  }

  /** The old leader stays marked as one, and dead, until it is recovered. */
  void lead(Replica next, long termStart) {
    if (!leader().equals(Optional.of(next))) {
      terms.add(new Term(issuedTerm, termStart));
    }
    leader().ifPresent(old -> old.alive(false));
    next.lead(true);
  }

  public PartitionId id() {
    return id;
  }

  public long diskUsed() {
    return diskUsed;
  }

  /** The terms of its leaders, the oldest first. */
  public List<Term> terms() {
    return List.copyOf(terms);
  }

  /** Each attempt at a leader change takes two terms. Returns the one for the followers; the next is the new leader's. */
  long beginElection() {
    issuedTerm += 2;
    return issuedTerm - 1;
  }

  long issuedTerm() {
    return issuedTerm;
  }

  /** Whether the nameserver keeps a loaded replica that it recovers: its term is listed, and it ends before the next. */
  boolean matches(Copy copy) {
    return terms.stream().anyMatch(term -> term.number() == copy.term())
        && terms.stream().noneMatch(term -> term.number() > copy.term() && term.start() <= copy.offset());
  }

  public List<Replica> replicas() {
    return List.copyOf(replicas);
  }

  /** The living leader: one that was replaced is still marked as leader, but dead. */
  public Optional<Replica> leader() {
    return replicas.stream().filter(one -> one.isLeader() && one.isAlive()).findFirst();
  }

  public Optional<Replica> replica(String endpoint) {
    return replicas.stream().filter(one -> one.endpoint().equals(endpoint)).findFirst();
  }

  List<Replica> liveFollowers() {
    return replicas.stream().filter(one -> !one.isLeader() && one.isAlive()).toList();
  }
}

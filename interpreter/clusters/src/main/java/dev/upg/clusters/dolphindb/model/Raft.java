package dev.upg.clusters.dolphindb.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Who leads the controllers' group {@code DFSMaster}, or a group of stream tables. A node that is alone needs no election. */
final class Raft {
  /** A follower waits for 8 to 16 s at {@code raftElectionTick=800}. */
  private static final Duration ELECTION = Duration.ofSeconds(12);

  private final List<Member> members;
  private Optional<Member> leader;
  private Optional<Instant> vacantSince = Optional.empty();
  private int elections;

  Raft(List<Member> members, Optional<Member> leader) {
    this.members = members;
    this.leader = leader;
  }

  void step(Instant now) {
    if (leader.isPresent() && (!leader.get().serves() || !hasMajority())) {
      resign(now);
    }
    if (leader.isEmpty() && hasMajority() && isAlone()) {
      leader = Optional.of(members.getFirst());
    }
    if (leader.isEmpty() && hasMajority() && !vacantSince.orElse(now).plus(ELECTION).isAfter(now)) {
      leader = members.stream().filter(Member::serves).findFirst();
      vacantSince = Optional.empty();
      elections++;
    }
    if (leader.isEmpty() && !hasMajority()) {
      vacantSince = Optional.of(now);
    }
  }

  void resign(Instant now) {
    leader = Optional.empty();
    vacantSince = Optional.of(now);
  }

  private boolean isAlone() {
    return members.size() == 1;
  }

  private boolean hasMajority() {
    return members.stream().filter(Member::serves).count() * 2 > members.size();
  }

  Optional<Member> leader() {
    return leader;
  }

  int elections() {
    return elections;
  }
}

package dev.upg.clusters.openmldb.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What operations do to the metadata and the tablets, task by task. */
final class OpWork {
  private static final Duration LOADING = Duration.ofSeconds(1);

  private final Map<String, Tablet> tablets;
  private Consumer<Partition> write = partition -> {};

  /** @param tablets by endpoint */
  OpWork(Map<String, Tablet> tablets) {
    this.tablets = tablets;
  }

  /** Sets how to send the write that is in flight during every leader change. */
  void writeWith(Consumer<Partition> client) {
    write = client;
  }

  /** The leader's copy, unless its tablet refuses writes. */
  Optional<Copy> writable(Partition partition, Instant now) {
    return leaderCopy(partition).filter(copy -> copy.isLeader() && copy.isLoaded(now))
        .filter(copy -> !tablets.get(partition.leader().orElseThrow().endpoint()).refusesWrites());
  }

  /** Whether the tablets that it needs are there. */
  boolean canGoOn(Op op) {
    return switch (op.type()) {
      case CHANGE_LEADER -> op.chosen().map(this::serves).orElse(true);
      case RELOAD_TABLE -> serves(op.endpoint());
      case DEPLOY, DEL_REPLICA, OFFLINE_REPLICA, UPDATE_STATUS -> true;
      case RECOVER_TABLE -> serves(op.endpoint())
          && (isOnly(op.partition()) || leaderCopy(op.partition()).isPresent());
      default -> serves(op.endpoint()) && leaderCopy(op.partition()).isPresent();
    };
  }

  private static boolean isOnly(Partition partition) {
    return partition.replicas().size() == 1;
  }

  private boolean serves(String endpoint) {
    return tablets.containsKey(endpoint) && tablets.get(endpoint).component().serves();
  }

  /** The copy that leads by the metadata. */
  Optional<Copy> leaderCopy(Partition partition) {
    return partition.leader().flatMap(leader -> copy(leader.endpoint(), partition));
  }

  private Optional<Copy> copy(String endpoint, Partition partition) {
    return Optional.ofNullable(tablets.get(endpoint)).flatMap(tablet -> tablet.copy(partition.id()));
  }

  /** How much longer than usual its loading takes. */
  Duration extra(Op op) {
    return Optional.ofNullable(tablets.get(op.endpoint())).map(Tablet::extraLoading).orElse(Duration.ZERO);
  }

  /** The current task begins. */
  void begins(Op op, Instant now) {
    var tablet = tablets.get(op.endpoint());
    if (op.currentTask().equals("kUpdateLeaderInfo")) {
      op.chosen().flatMap(op.partition()::replica).ifPresent(next -> updateLeaderInfo(op.partition(), next));
    } else if (op.currentTask().equals("kLoadTable") && tablet != null) {
      boolean leads = op.type() == OpType.RELOAD_TABLE;
      tablet.load(op.partition().id(), leads, OptionalLong.empty(),
          now.plus(leads ? LOADING.multipliedBy(3) : LOADING));
    }
  }

  /** A leader change that fails in {@code kSelectLeader} may have reached a follower, which rejects its leader from then on. */
  void failsAt(Op op, String task) {
    if (task.equals("kSelectLeader")) {
      long term = op.partition().beginElection();
      followerCopies(op.partition()).limit(1).forEach(copy -> copy.raiseTerm(term));
    }
  }

  private Stream<Copy> followerCopies(Partition partition) {
    return partition.liveFollowers().stream().flatMap(one -> copy(one.endpoint(), partition).stream());
  }

  /** A task is through; false: it has failed. */
  boolean ended(Op op, String task, Instant now) {
    var partition = op.partition();
    var leader = leaderCopy(partition);
    var tablet = tablets.get(op.endpoint());
    switch (task) {
      case "kSelectLeader", "kChangeLeader", "kUpdateLeaderInfo" -> {
        return changesLeader(op, task);
      }
      case "kPauseSnapshot" -> {
        return leader.filter(copy -> copy.pauseSnapshot(now)).isPresent();
      }
      case "kRecoverSnapshot" -> leader.ifPresent(Copy::resumeSnapshot);
      case "kSendSnapshot" -> {
        if (tablet.isFull() && op.type() == OpType.ADD_REPLICA) {
          return false;
        }
        tablet.save(partition.id(), leader.orElseThrow().offset());
      }
      case "kAddReplica" -> {
        leader.orElseThrow().followers().add(op.endpoint());
        copy(op.endpoint(), partition).ifPresent(copy -> {
          copy.lead(false);
          copy.stall(false);
        });
      }
      case "kDelReplica", "kRecoverTable" -> {
        leader.ifPresent(copy -> copy.followers().remove(op.endpoint()));
        if (op.type() == OpType.RECOVER_TABLE && !isOnly(partition)) {
          copy(op.endpoint(), partition).filter(Copy::isLeader).ifPresent(copy -> copy.lead(false));
        }
      }
      case "kDropTable" -> tablet.drop(partition.id());
      case "kAddTableInfo" -> partition.add(new Replica(op.endpoint(), false, 0));
      case "kDelTableInfo" -> partition.replica(op.endpoint()).ifPresent(partition::remove);
      case "kUpdatePartitionStatus" -> partition.replica(op.endpoint()).ifPresent(replica -> mark(replica, op.type()));
      default -> {
        // Loading was begun; the real one looks here whether the copy is less than 100,000 rows behind, as those here always are.
      }
    }
    return true;
  }

  private static void mark(Replica replica, OpType type) {
    switch (type) {
      case OFFLINE_REPLICA, UPDATE_STATUS -> replica.alive(false);
      case RELOAD_TABLE -> replica.alive(true);
      default -> {
        replica.lead(false);
        replica.alive(true);
      }
    }
  }

  private boolean changesLeader(Op op, String task) {
    var partition = op.partition();
    switch (task) {
      case "kSelectLeader" -> {
        var candidate = op.endpoint().isEmpty() ? furthest(partition) : Optional.of(op.endpoint());
        candidate.ifPresent(op::choose);
        write.accept(partition);
        // The worst case: the last write reaches every follower but a named candidate.
        leaderCopy(partition).ifPresent(old -> old.followers().stream()
            .filter(other -> !op.endpoint().isEmpty() && !other.equals(op.endpoint()))
            .forEach(other -> copy(other, partition).filter(one -> one.offset() == old.offset() - 1)
                .ifPresent(one -> one.offset(old.offset()))));
        // From here on the followers reject the old leader; what it still acknowledges is lost.
        long term = partition.beginElection();
        followerCopies(partition).forEach(copy -> copy.raiseTerm(term));
        return candidate.isPresent();
      }
      case "kChangeLeader" -> {
        var copy = copy(op.chosen().orElseThrow(), partition);
        copy.ifPresent(next -> next.lead(true));
        copy.ifPresent(next -> next.raiseTerm(partition.issuedTerm()));
        return copy.isPresent();
      }
      default -> {
        return partition.leader().isPresent();
      }
    }
  }

  /**
   * The table is stored before the operation's progress, so a nameserver that takes over in between repeats this. It then takes the new leader
   * for the old one, marks it dead too, and fails.
   */
  private void updateLeaderInfo(Partition partition, Replica next) {
    // The term starts after the furthest follower's offset, whichever of them leads.
    long furthest = followerCopies(partition).mapToLong(Copy::offset).max().orElse(0);
    partition.lead(next, furthest + 1);
    leaderCopy(partition).ifPresent(copy -> {
      partition.liveFollowers().forEach(one -> copy.followers().add(one.endpoint()));
      // A live follower that is ahead keeps its rows, and skips the new leader's at those offsets.
      partition.replicas().forEach(replica -> copy(replica.endpoint(), partition)
          .filter(one -> one.offset() > copy.offset()).ifPresent(Copy::diverge));
    });
  }

  private Optional<String> furthest(Partition partition) {
    return partition.liveFollowers().stream().map(Replica::endpoint)
        .filter(endpoint -> copy(endpoint, partition).isPresent())
        .max(Comparator.comparingLong(endpoint -> copy(endpoint, partition).orElseThrow().offset()));
  }

  /** Followers get what their leader had a moment ago, as fast as their tablets take it, unless they reject its term. */
  void replicate(Partition partition, Instant now) {
    leaderCopy(partition).ifPresent(leader -> leader.followers().stream().map(tablets::get)
        .filter(tablet -> tablet.accepts(partition.id(), leader))
        .forEach(tablet -> tablet.copy(partition.id()).filter(copy -> copy.isLoaded(now))
            .ifPresent(copy -> follow(copy, leader, tablet.takes(now)))));
  }

  private static void follow(Copy copy, Copy leader, long entries) {
    copy.raiseTerm(leader.term());
    if (copy.offset() < leader.offset()) {
      copy.offset(Math.min(leader.offset(), copy.offset() + entries));
    }
  }

  /** What follows on an operation that is done: how a replica comes back depends on what its tablet has of it. */
  Optional<OpType> next(Op op) {
    if (op.type() != OpType.RECOVER_TABLE) {
      return Optional.empty();
    }
    var copy = copy(op.endpoint(), op.partition());
    if (isOnly(op.partition())) {
      return Optional.of(OpType.RELOAD_TABLE);
    }
    if (copy.isPresent()) {
      boolean kept = !copy.get().isDiverged() && op.partition().matches(copy.get());
      return Optional.of(kept ? OpType.READD_SIMPLIFY : OpType.READD_WITH_DROP);
    }
    long leads = leaderCopy(op.partition()).map(Copy::offset).orElse(0L);
    boolean usable = tablets.get(op.endpoint()).onDisk(op.partition().id()).filter(offset -> offset <= leads)
        .isPresent();
    return Optional.of(usable ? OpType.READD_NO_SEND : OpType.READD);
  }
}

package dev.upg.clusters.openmldb.model;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nameserver's operations: two queues, by {@code pid % 2}, each of which runs one at a time
 * ({@code name_server_task_concurrency} of 2). What follows on an operation comes right behind it.
 */
public final class OpQueue {
  private static final int SLOTS = 2;
  private static final Duration NOTICE = Duration.ofMillis(500);

  private final List<Op> ops = new ArrayList<>();
  /** Those that follow on another one. */
  private final Set<Op> following = new HashSet<>();
  private final OpWork work;
  private int nextId;
  private volatile Load load = Load.IDLE;
  private final List<OpType> failing = new ArrayList<>();
  private Optional<OpType> hanging = Optional.empty();
  private Optional<Op> hung = Optional.empty();

  OpQueue(OpWork work, int firstId) {
    this.work = work;
    this.nextId = firstId;
  }

  Op add(OpType type, Table table, Partition partition, String endpoint, Instant now) {
    var op = new Op(nextId++, type, table, partition, endpoint, now);
    ops.add(op);
    return op;
  }

  /** One that ended before. */
  void remember(int id, OpType type, Table table, Partition partition, OpStatus status, Instant start, Instant end) {
    var op = new Op(id, type, table, partition, "", start);
    op.begin(start);
    if (status == OpStatus.FAILED) {
      // Not at its first task, which is hardly any work.
      op.step(Duration.ofDays(1), Duration.ZERO);
    }
    op.end(status, end);
    ops.add(op);
    ops.sort(Comparator.comparingInt(Op::id));
    nextId = Math.max(nextId, id + 1);
  }

  void step(Instant now, Duration step) {
    for (var op : List.copyOf(ops)) {
      if (op.status() == OpStatus.DOING) {
        run(op, now, step);
      }
    }
    var open = ops.stream().filter(op -> op.status().isOpen()).toList();
    for (var op : open) {
      if (op.status() == OpStatus.INITED && mayBegin(op, open, now)) {
        op.begin(now);
        work.begins(op, now);
        takeFault(op);
      }
    }
  }

  private boolean mayBegin(Op op, List<Op> open, Instant now) {
    boolean waits = open.stream().filter(other -> other != op && slot(other) == slot(op))
        .anyMatch(other -> other.status() == OpStatus.DOING
            || other.status() == OpStatus.INITED && following.contains(other));
    return !waits && (following.contains(op) || !op.queued().plus(NOTICE).isAfter(now));
  }

  private static int slot(Op op) {
    return op.partition().id().pid() % SLOTS;
  }

  private void takeFault(Op op) {
    if (hanging.filter(op.type()::equals).isPresent()) {
      hanging = Optional.empty();
      hung = Optional.of(op);
    }
  }

  private void run(Op op, Instant now, Duration step) {
    if (hung.filter(op::equals).isPresent()) {
      return;
    }
    if (!work.canGoOn(op)) {
      op.end(OpStatus.FAILED, now);
      return;
    }
    var task = op.currentTask();
    if (!op.step(load.progress(op.type(), step), work.extra(op))) {
      return;
    }
    boolean fails = failing.remove(op.type());
    if (fails) {
      work.failsAt(op, task);
    }
    if (fails || !work.ended(op, task, now)) {
      op.stepBack();
      op.end(OpStatus.FAILED, now);
    } else if (op.hasTasks()) {
      work.begins(op, now);
    } else {
      op.end(OpStatus.DONE, now);
      work.next(op)
          .ifPresent(type -> following.add(add(type, op.table(), op.partition(), op.endpoint(), now)));
    }
  }

  void forget(Op op) {
    ops.remove(op);
  }

  /** What another nameserver finds in ZooKeeper: failed ones, and those that weren't done, which it goes on with. */
  void takenOver() {
    ops.removeIf(op -> op.status() == OpStatus.DONE || op.status() == OpStatus.CANCELED);
    ops.forEach(Op::waitAgain);
  }

  List<Op> ops() {
    return List.copyOf(ops);
  }

  public Load load() {
    return load;
  }

  public void load(Load next) {
    load = next;
  }

  /** The next operation of this type fails at its first task. */
  public void failNext(OpType type) {
    failing.add(type);
  }

  /** The next operation of this type never ends; OpenMLDB doesn't end it either. */
  public void hangNext(OpType type) {
    hanging = Optional.of(type);
  }

  /** Whether {@link #failNext} or {@link #hangNext} has met its operation. */
  public boolean hasStruck() {
    return failing.isEmpty() && hanging.isEmpty();
  }
}

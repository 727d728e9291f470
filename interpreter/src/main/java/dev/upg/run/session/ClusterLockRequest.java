package dev.upg.run.session;

import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.Claim;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockFailure;
import dev.upg.run.lock.Takeovers;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Asks for the cluster, and tells whoever doesn't get it. */
record ClusterLockRequest(FrontEnd front, BorrowedLock borrowed, LockNodes nodes, Holder me, RunStatus doing,
    RunRequest request, Optional<StoreFencing> fencing, CopyOnNodes copy) {
  private RunStore store() {
    return request.store();
  }

  /** A read-only run takes no lock. Like any other, it doesn't start if the cluster can't be reached. */
  ClusterHold enterWithoutLock() throws Refused, InterruptedException {
    var unreachable = ClusterLock.noneReachable(nodes.ofCluster());
    if (unreachable.isPresent()) {
      front.show(HeldCluster.told(unreachable.get()));
      throw new Refused(RunResult.REFUSED);
    }
    return new ClusterHold(Optional.empty(), borrowed, nodes, request, Optional.empty(), copy);
  }

  /**
   * A person at a terminal is asked about a run that doesn't work.
   *
   * @param halfDone the runs of this folder that left some of it half done
   */
  ClusterHold enter(List<RunRecord> halfDone, Instant now) throws Refused, InterruptedException {
    requireNotTakenOver();
    var rolledBack = request.rollsBack().map(RolledBack::name);
    var named = new HashSet<>(request.takeOver());
    rolledBack.ifPresent(named::add);
    var idle = new LinkedHashSet<>(borrowed.lenders());
    for (var record : halfDone) {
      if (!named.contains(record.folder().name())) {
        front.show(List.of(HeldCluster.told(record, now, request.lockAdvice())));
        if (!agrees(record.folder().name())) {
          throw new Refused(RunResult.HELD);
        }
        idle.add(record.folder().name());
      }
    }
    var told = new LinkedHashSet<>(request.undone());
    var hold = new ClusterHold(lock(named, rolledBack, idle, told), borrowed, nodes, request, fencing, copy);
    for (var record : halfDone) {
      if (!borrowed.lenders().contains(record.folder().name())) {
        borrowed.from(LeftoverSettings.holder(record));
      }
      if (told.add(record.folder().name())) {
        LeftoverSettings.told(record).ifPresent(front::hint);
      }
    }
    return hold;
  }

  /** A run that another machine has begun to roll back is out of date here, whatever its journal says. */
  private void requireNotTakenOver() throws Refused, InterruptedException {
    var run = request.subject().filter(record -> record.rollbackPlaybook().isPresent() && !store().isShared());
    if (run.isEmpty() || request.practice().isPresent()) {
      return;
    }
    var folder = run.get().folder();
    var successor = Takeovers.find(nodes.ofCluster(), folder.name())
        .filter(held -> !request.takeOver().contains(held.holder().run()));
    if (successor.isPresent()) {
      TakenOver.say(folder, successor.get().holder());
      front.show(List.of(HeldCluster.takenOver(folder.name(), successor.get())));
      throw new Refused(RunResult.REFUSED);
    }
  }

  /**
   * Takes the lock; empty if no node keeps one.
   *
   * @param idle runs that it may be taken from unless they work
   * @param told is filled with the runs of whose remains was told
   */
  private Optional<ClusterLock> lock(Set<String> named, Optional<String> rolledBack, Set<String> idle, Set<String> told)
      throws Refused, InterruptedException {
    var targets = nodes.targets();
    if (targets.keepers().isEmpty()) {
      return Optional.empty();
    }
    Supplier<Holder> holder = () -> copy.in(me.at(doing.text()));
    var claim = new Claim(named, rolledBack, idle,
        held -> LockHolderState.isOver(held.holder(), store()) || (nodes.isOrphaned(held) && !works(held)), this::works,
        held -> taken(held, told), living -> front.hint("Waiting 30s for run " + living.run() + " (" + living.user()
            + "@" + living.host() + ") to notice the takeover…"));
    try {
      return Optional.of(fencing.isPresent()
          ? fencing.get().lock(holder, claim, why -> front.stop(RunEvent.StopAsked.LEASE_LOST + why))
          : ClusterLock.take(targets, holder, claim, Clock.system(), front::stop));
    } catch (LockFailure.Denied denied) {
      front.show(switch (denied.why()) {
        case LockFailure.Held held -> List.of(HeldCluster.told(held, request.lockAdvice()));
        case LockFailure.Unreadable unreadable -> List.of(HeldCluster.told(unreadable));
        case LockFailure.Unknown unknown -> HeldCluster.told(unknown);
      });
      if (!(denied.why() instanceof LockFailure.Held held)) {
        throw new Refused(RunResult.REFUSED);
      }
      if (works(held) || !agrees(held.holder().run())) {
        throw new Refused(RunResult.HELD);
      }
      idle.add(held.holder().run());
      return lock(named, rolledBack, idle, told);
    }
  }

  private boolean works(LockFailure.Held held) {
    return LockHolderState.of(held, store()) == LockHolderState.WORKING;
  }

  private void taken(LockFailure.Held held, Set<String> told) {
    if (told.add(held.holder().run())) {
      LeftoverSettings.told(held, store()).ifPresent(front::hint);
    }
    if (!LockHolderState.isOver(held.holder(), store()) && !nodes.isOrphaned(held)) {
      borrowed.from(held.holder());
    }
  }

  private boolean agrees(String run) throws InterruptedException {
    try {
      return front.person().confirm("Take over the cluster lock from run " + run + "?");
    } catch (Confirmation.CannotAsk e) {
      return false;
    }
  }
}

package dev.upg.run.session;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.value.Value;
import dev.upg.run.execute.Permission;
import dev.upg.run.history.RunRecord;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.Holder;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** The cluster's lock, from the beginning to the end of a run; a playbook without nodes needs none, nor does a read-only one. */
record ClusterHold(Optional<ClusterLock> lock, BorrowedLock borrowed, LockNodes nodes, RunRequest request,
    Optional<StoreFencing> fencing, CopyOnNodes copy) implements Permission {
  static Holder holder(String title, RunJournal journal, Instant now) {
    return new Holder(journal.folder().name(), System.getProperty("user.name"), ThisProcess.machine(), ProcessHandle
        .current().pid(), now.toString(), title, journal.folder().location(), false,
        "");
  }

  @Override
  public Optional<String> refusal() throws InterruptedException {
    var refusal = lock.isEmpty()
        ? Optional.<String>empty()
        : fencing.isPresent() ? fencing.get().refusal(lock.get()) : lock.get().refusal();
    if (refusal.isEmpty()) {
      borrowed.own();
    }
    return refusal;
  }

  @Override
  public boolean predecessorMayBeAlive() {
    return fencing.filter(StoreFencing::predecessorMayBeAlive).isPresent();
  }

  @Override
  public Optional<Diagnostic> refusal(Value.NodeRef node) throws InterruptedException {
    return lock.isEmpty() || !node.isInventoryNode()
        ? Optional.empty()
        : lock.get().take(nodes.of(node)).map(held -> HeldCluster.told(node.name(), held, request.lockAdvice()));
  }

  /** Ends before anything was changed. Where another run has changed the nodes that keep the lock, this one had lost it before. */
  void endUnused(RunRecord record, Set<String> changedByOthers) {
    lock.filter(held -> !borrowed.giveBack(held)).ifPresent(held -> {
      if ((record.isHalfDone() || fencing.flatMap(StoreFencing::missingEntries).isPresent())
          && !nodes.keepsOneOf(changedByOthers)) {
        held.leave(RunStatus.leftOnNodes(record), RollbackOffers.of(record));
      } else {
        held.close();
      }
    });
  }

  /** @param record the state of the run. While it is half done, the lock reports that and refuses other runs */
  void end(RunRecord record, FrontEnd front) {
    boolean isStored = fencing.map(StoreFencing::finish).orElse(true);
    boolean hasSucceeded = record.state() == RunRecord.State.SUCCEEDED;
    if (hasSucceeded && request.original().isPresent()) {
      // Even without a change: only the copy has ended, so the original would keep the lock for good.
      borrowed.own();
    }
    lock.ifPresent(held -> {
      if (borrowed.giveBack(held)) {
        copy.remove(false);
      } else if (record.isHalfDone() || (record.state().canGoOn() && !record.inherited().isEmpty())) {
        copy.complete();
        held.leave(RunStatus.leftOnNodes(record), RollbackOffers.of(record));
      } else if (!isStored) {
        held.leave("the end of its journal is not in the store yet");
      } else {
        copy.remove(hasSucceeded || (record.state() == RunRecord.State.ABORTED && record.rollsBack().isEmpty()));
        var left = held.close(nodes.of(record.reached(), record.opened().identity()), nodes.hasSameTargets());
        if (!left.isEmpty()) {
          front.hint("Couldn't release the lock on " + String.join(", ", left)
              + ". If it blocks a later run, pass `--take-over " + record.folder().name() + "`.");
        }
      }
    });
    borrowed.taken().stream().filter(holder -> !request.undone().contains(holder.run()))
        .forEach(holder -> LeftoverSettings.reminder(holder).ifPresent(front::progress));
  }
}

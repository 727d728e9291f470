package dev.upg.run.session;

import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Run;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.StoreException;
import dev.upg.run.lock.Claim;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockFailure;
import dev.upg.run.lock.LockTargets;
import dev.upg.run.lock.UnsentJournal;
import dev.upg.run.store.StoreJournal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Ties the lease of a run in a shared store to its locks on the nodes.
 *
 * <p>While the store is unavailable, the nodes decide who may restore settings. The old process saves its intent on them and then checks its lock. A
 * new one takes the lock and then loads what was saved. So either the old one sees the takeover, or the new one sees the intent.
 */
final class StoreFencing {
  private final StoreJournal journal;
  private final RunFiles run;
  private final LockTargets nodes;
  private final UnsentJournal unsent;
  private final FrontEnd front;
  private volatile Optional<ClusterLock> lock = Optional.empty();
  private volatile boolean nodesHaveEntries;
  /** What the previous process wrote in its lock. Ours repeats it until the run continues, so that a refused resume doesn't erase it. */
  private volatile long expectedEntries;
  private boolean isUnverified;
  private boolean hasStarted;

  StoreFencing(StoreJournal journal, RunFiles run, LockTargets nodes, FrontEnd front) {
    this.journal = journal;
    this.run = run;
    this.nodes = nodes;
    this.unsent = new UnsentJournal(nodes, run.name());
    this.front = front;
  }

  /**
   * Reads what earlier processes left in the locks, before this one replaces them.
   *
   * @return false if the nodes have no lock at all
   */
  boolean inspectLocks() {
    var answers = ClusterLock.holders(nodes.all());
    var holders = answers.stream().flatMap(Optional::stream).map(LockFailure.Held::holder).toList();
    holders.stream().filter(holder -> holder.run().equals(run.name()))
        .max(Comparator.comparingLong(Holder::fence).thenComparingLong(Holder::entries))
        // If this process was paused, the number may be its successor's, and the store knows.
        .filter(last -> journal.secure() == StoreJournal.Saved.IN_STORE).ifPresent(last -> {
          journal.raiseFenceAbove(last.fence());
          expectedEntries = last.entries();
        });
    return answers.isEmpty() || !holders.isEmpty();
  }

  ClusterLock lock(Supplier<Holder> me, Claim claim, Consumer<String> lost)
      throws LockFailure.Denied, InterruptedException {
    var taken = ClusterLock.take(nodes,
        () -> me.get().fenced(journal.fence(), Math.max(expectedEntries, journal.durableEntries())),
        journal::isLeased, claim, Clock.system(), lost);
    lock = Optional.of(taken);
    return taken;
  }

  /** Copies to the store what earlier processes saved on the nodes. Returns whether the journal has grown. */
  boolean recover() throws StoreException {
    var loaded = unsent.load();
    isUnverified = loaded.isEmpty() && !nodes.keepers().isEmpty();
    var saved = loaded.orElse(List.of());
    nodesHaveEntries = !saved.isEmpty();
    int entries = saved.stream().mapToInt(journal::recover).sum();
    if (journal.flush() != StoreJournal.Saved.IN_STORE) {
      throw new StoreException(
          "Can't continue run " + run.name() + ": " + journal.takeover().orElse("the store is unavailable"),
          "Nothing was changed. Check `upg show " + run.name() + run.storeOption() + "`, then try again.");
    }
    if (entries > 0) {
      front.hint("Recovered the journal entries that were saved on the nodes while the store was unavailable");
    }
    return entries > 0;
  }

  /** Says why the journal may lack entries. */
  Optional<String> missingEntries() {
    if (expectedEntries > journal.durableEntries()) {
      return Optional
          .of("it has " + journal.durableEntries() + " entries, but the lock on the nodes says that at least "
              + expectedEntries + " were written");
    }
    return Optional.of("too few nodes could be checked for entries saved during an outage")
        .filter(text -> isUnverified);
  }

  void attach(Run execution) {
    expectedEntries = 0;
    hasStarted = true;
    lock.ifPresent(held -> journal.fallBackTo(text -> {
      nodesHaveEntries = true;
      return held.confirm() && unsent.save(journal.fence(), text);
    }));
    journal.listen(new StoreJournal.Listener() {
      @Override
      public void say(String text) {
        execution.say(text);
      }

      @Override
      public void takenOver(String why) {
        front.stop(RunEvent.StopAsked.LEASE_LOST + why);
      }
    });
  }

  /** No event may follow the run's last one. */
  void detach() {
    journal.listen(front::hint);
  }

  /** Why no change may be sent now, not even a restore. */
  Optional<String> refusal(ClusterLock held) throws InterruptedException {
    var saved = journal.secure();
    journal.takeover().ifPresent(held::supersede);
    boolean isOffline = saved != StoreJournal.Saved.IN_STORE;
    // Once the lease has lapsed, another run may have taken the cluster without waiting for this one to notice.
    boolean isConfirmed = journal.takeover().isEmpty() && (isOffline || journal.hasLapsed()) && held.confirm();
    var refusal = held.refusal();
    if (refusal.isPresent() || !isOffline) {
      return refusal;
    }
    if (!isConfirmed) {
      return Optional
          .of("the store is unavailable, and the nodes don't confirm that this process still holds the lock");
    }
    return Optional.of("the store is unavailable, and the journal can't be saved on the nodes either")
        .filter(text -> saved == StoreJournal.Saved.NOWHERE);
  }

  boolean predecessorMayBeAlive() {
    return journal.predecessorMayBeAlive();
  }

  /** Saves everything before the locks are released. Returns whether the store knows all that this process changed. */
  boolean finish() {
    var saved = journal.flush();
    journal.takeover().ifPresent(why -> lock.ifPresent(held -> held.supersede(why)));
    if (saved == StoreJournal.Saved.IN_STORE && nodesHaveEntries) {
      unsent.remove();
    } else if (hasStarted && saved == StoreJournal.Saved.IN_FALLBACK) {
      front
          .error("The end of the journal is saved on the nodes, which stay locked. When the store is back, `upg resume "
              + run.name() + run.storeOption() + "` picks it up from any machine.");
    }
    return saved == StoreJournal.Saved.IN_STORE || !hasStarted;
  }
}

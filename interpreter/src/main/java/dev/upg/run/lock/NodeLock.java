package dev.upg.run.lock;

import dev.upg.run.clock.Clock;
import dev.upg.transport.host.HostFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The lock of one node: taken at the start, or else before the first change there, and renewed until the run ends. Thread-safe. */
final class NodeLock {
  /** Less often than the cluster's own lock: a run may change hundreds of nodes. */
  private static final Duration RENEWAL = ClusterLock.LEASE.dividedBy(2);

  private final LockFile file;
  private final boolean renewedByCluster;
  private final Supplier<Holder> me;
  private final Claim claim;
  private final Clock clock;
  private final Consumer<LockFailure.Held> lost;
  private final ReentrantLock asking = new ReentrantLock();
  /** When the node was last asked, whatever it answered. */
  private Optional<Instant> asked = Optional.empty();
  private boolean isOurs;
  private boolean isChanged;
  private volatile Optional<Thread> renewal = Optional.empty();

  /**
   * @param renewedByCluster whether the node is one of those that keep the cluster's lock
   * @param lost is told when another run has taken the node away
   */
  NodeLock(LockFile file, boolean renewedByCluster, Supplier<Holder> me, Claim claim, Clock clock,
      Consumer<LockFailure.Held> lost) {
    this.file = file;
    this.renewedByCluster = renewedByCluster;
    this.me = me;
    this.claim = claim;
    this.clock = clock;
    this.lost = lost;
  }

  LockFile file() {
    return file;
  }

  /**
   * Before each change on the node.
   *
   * @return the run that has it. A node that can't be asked is no reason to stop: most of the cluster's nodes say that it is this run's
   */
  Optional<LockFailure.Held> take() throws InterruptedException {
    asking.lockInterruptibly();
    try {
      boolean isKnown = isChanged && asked.isPresent()
          && (isOurs && renewedByCluster || clock.since(asked.get()).compareTo(ClusterLock.NOTICE) <= 0);
      isChanged = true;
      file.willChange();
      return isKnown ? Optional.empty() : ask();
    } finally {
      asking.unlock();
    }
  }

  private Optional<LockFailure.Held> ask() throws InterruptedException {
    var began = clock.now();
    try {
      var found = file.hold(me.get());
      if (found.isPresent() && found.get() instanceof LockFailure.Held held) {
        if (isOurs || held.holder().succeeds(me.get())) {
          lost.accept(held);
          return Optional.of(held);
        }
        if (claim.isOn(held, me.get())) {
          found = takeFrom(held);
        }
      } else if (found.isPresent()) {
        found = file.takeFromNobody(me.get());
      }
      if (found.isPresent() && found.get() instanceof LockFailure.Held held) {
        return Optional.of(held);
      }
      if (found.isEmpty()) {
        keep();
      }
    } catch (HostFailure e) {
      // The change itself tells what is wrong with the node, if it matters.
      asked = Optional.of(began);
      return Optional.empty();
    }
    asked = Optional.of(began);
    return Optional.empty();
  }

  /** Renews a lock that was just taken. */
  void keep() {
    isOurs = true;
    if (!renewedByCluster && renewal.isEmpty()) {
      renewal = Optional.of(Thread.ofVirtual().name("upg-lock-" + file.node()).start(this::renewAgainAndAgain));
    }
  }

  private Optional<LockFailure> takeFrom(LockFailure.Held held) throws HostFailure, InterruptedException {
    boolean works = claim.works().test(held);
    var found = file.takeFrom(held.holder().owner(), me.get());
    if (found.isEmpty()) {
      claim.taken().accept(held);
      if (works) {
        claim.waiting().accept(held.holder());
        clock.sleep(ClusterLock.NOTICE);
      }
    }
    return found;
  }

  private void renewAgainAndAgain() {
    try {
      // Locks that were taken together are not all renewed at the same moment.
      var pause = RENEWAL.minusMillis(ThreadLocalRandom.current().nextLong(RENEWAL.toMillis() / 2));
      boolean goesOn = true;
      while (goesOn) {
        clock.sleep(pause);
        pause = RENEWAL;
        asking.lockInterruptibly();
        try {
          goesOn = ask().isEmpty();
        } finally {
          asking.unlock();
        }
      }
    } catch (InterruptedException closed) {
      return;
    }
  }

  /** When this returns, nothing is renewed any more. */
  void stop() {
    renewal.ifPresent(Thread::interrupt);
    asking.lock();
    asking.unlock();
  }
}

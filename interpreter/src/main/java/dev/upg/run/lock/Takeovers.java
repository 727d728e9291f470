package dev.upg.run.lock;

import dev.upg.transport.host.HostFailure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** The keepers' records of runs that were taken over for a rollback from another machine. They outlast the lock, since the run's own journal doesn't know. */
public final class Takeovers {
  private Takeovers() {}

  /** Call it before the first change by {@code successor}. */
  public static void record(List<LockNode> keepers, String run, Holder successor) {
    ClusterLock.everywhere(keepers, node -> LockFile.takeoverOf(run, node).hold(successor));
  }

  /** Who has taken the run over. Most keepers have the record, so one that is down isn't waited for. */
  public static Optional<LockFailure.Held> find(List<LockNode> keepers, String run) throws InterruptedException {
    var found = new AtomicReference<Optional<LockFailure.Held>>(Optional.empty());
    var responded = new AtomicInteger();
    var ended = new AtomicInteger();
    var isKnown = new CountDownLatch(keepers.isEmpty() ? 0 : 1);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var node : keepers) {
        threads.execute(() -> {
          try {
            LockFile.takeoverOf(run, node).peek().ifPresent(held -> found.set(Optional.of(held)));
            responded.incrementAndGet();
          } catch (HostFailure | InterruptedException e) {
            // The lock reports a node that doesn't respond.
            return;
          } finally {
            if (ended.incrementAndGet() == keepers.size() || responded.get() * 2 > keepers.size()) {
              isKnown.countDown();
            }
          }
        });
      }
      try {
        isKnown.await();
      } finally {
        threads.shutdownNow();
      }
    }
    return found.get();
  }
}

package dev.upg.run.store;

import dev.upg.run.clock.Clock;
import dev.upg.run.journal.RunSummary;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** The thread that sends a backlog to the store, renews the lease, and retries during an outage. Thread-safe. */
final class Sender {
  /** How long log lines are collected before they are sent. */
  private static final Duration LINGER = Duration.ofMillis(200);

  private final Database database;
  private final String run;
  private final Lease lease;
  private final Backlog backlog;
  private final Clock clock;
  private final Semaphore wakeUp = new Semaphore(0);
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition attempted = lock.newCondition();
  private final Thread thread = Thread.ofPlatform().name("upg-store").daemon().unstarted(this::sendUntilClosed);
  private volatile StoreJournal.Listener listener;
  /** When the last successful write started. The store's lease runs from a later moment. */
  private volatile Instant renewed;
  private volatile boolean lapsed;
  private volatile boolean impatient;
  private volatile boolean closed;
  private volatile Optional<String> longOutage = Optional.empty();
  private volatile Optional<String> takeover = Optional.empty();
  private Optional<Instant> failingSince = Optional.empty();
  private volatile boolean inOutage;

  Sender(Database database, String run, Lease lease, Backlog backlog, Instant leased) {
    this.database = database;
    this.run = run;
    this.lease = lease;
    this.backlog = backlog;
    this.clock = database.clock();
    this.renewed = leased;
    this.listener = database::say;
    thread.start();
  }

  void listen(StoreJournal.Listener next) {
    listener = next;
  }

  void wakeUp() {
    wakeUp.release();
  }

  /** From now on, no outage is waited out. */
  void hurry() {
    impatient = true;
  }

  /** During an outage our own clock isn't trusted: it stands still while the machine is suspended. */
  boolean isLeased() {
    return takeover.isEmpty() && !inOutage && clock.since(renewed).compareTo(database.timeouts().lease()) < 0;
  }

  boolean hasLapsed() {
    return !isLeased() || lapsed;
  }

  Optional<String> takeover() {
    return takeover;
  }

  /** Waits until the condition holds, and otherwise returns why it won't. Like a disk write, it ignores interrupts. */
  Optional<String> await(BooleanSupplier condition) {
    lock.lock();
    try {
      while (takeover.isEmpty() && !condition.getAsBoolean()) {
        var failure = closed ? Optional.of("the journal is closed") : longOutage;
        if (failure.isPresent()) {
          return failure;
        }
        wakeUp();
        attempted.awaitUninterruptibly();
      }
      return takeover;
    } finally {
      lock.unlock();
    }
  }

  private void sendUntilClosed() {
    try {
      while (!closed && takeover.isEmpty()) {
        if (!backlog.isEmpty() || clock.since(renewed).compareTo(database.timeouts().renewal()) >= 0) {
          attempt();
          signal();
        }
        if (inOutage) {
          clock.sleep(Database.RETRY);
        } else if (!backlog.isUrgent()) {
          wakeUp.tryAcquire(LINGER.toMillis(), TimeUnit.MILLISECONDS);
          wakeUp.drainPermits();
        }
      }
      takeover.ifPresent(listener::takenOver);
    } catch (InterruptedException e) {
      // Nothing more is sent, and those who wait are told below.
    } finally {
      closed = true;
      signal();
    }
  }

  private void attempt() {
    var started = clock.now();
    var batch = backlog.next();
    try {
      if (!lease.write(batch, Optional.empty(), false)) {
        rejected(batch);
        return;
      }
      if (inOutage) {
        listener.say("The store is available again");
      }
      lapsed = hasLapsed();
      renewed = started;
      backlog.acknowledge(batch);
      failingSince = Optional.empty();
      longOutage = Optional.empty();
      inOutage = false;
    } catch (SQLException e) {
      failed(e);
    }
  }

  private void rejected(Backlog.Batch batch) throws SQLException {
    var state = database.once(Lease.State.of(run)).orElseThrow(() -> new SQLException("the run is missing from it"));
    if (batch.from() == 0 || state.fence() > lease.fence()) {
      takeover = Optional.of("it was taken over by " + state.holder());
    } else {
      listener.say(
          "The store lost recent writes, probably in a failover. Sending the journal again; the log may have a gap");
      backlog.rewind();
    }
  }

  /** One broken connection is routine, so only the second failure in a row counts as an outage. */
  private void failed(SQLException e) {
    if (failingSince.isEmpty() || closed) {
      failingSince = Optional.of(clock.now());
      return;
    }
    if (!inOutage) {
      inOutage = true;
      listener.say(database.waiting(e) + ". Running commands continue");
    }
    if (impatient || database.isTooLong(failingSince.get())) {
      longOutage = Optional.of("the store is unavailable (" + Database.reason(e) + ")");
    }
  }

  private void signal() {
    lock.lock();
    attempted.signalAll();
    lock.unlock();
  }

  /** Sends the rest and releases the lease. If the store is unavailable, the lease expires instead. */
  void close(Optional<RunSummary> ended) {
    boolean canRelease = !closed && await(backlog::isEmpty).isEmpty() && longOutage.isEmpty();
    closed = true;
    wakeUp();
    try {
      if (canRelease) {
        thread.join();
        release(ended);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void release(Optional<RunSummary> ended) {
    for (int attempts = 0; attempts < 3; attempts++) {
      try {
        if (lease.write(backlog.next(), ended, true)) {
          return;
        }
        backlog.rewind();
      } catch (SQLException e) {
        // The next attempt uses a new connection.
      }
    }
  }
}

package dev.upg.run.store;

import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.DamagedJournal;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.OpenJournal;
import dev.upg.run.journal.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** The journal of a run in PostgreSQL, open for writing under a lease. Thread-safe. */
public final class StoreJournal implements OpenJournal {
  /** How much unsent log and evidence is saved on the nodes when a run ends during an outage. */
  private static final int FALLBACK_LOG_BYTES = 4 * 1024 * 1024;

  private final StoredRun run;
  private final Lease lease;
  private final Backlog backlog;
  private final Sender sender;
  private final ReentrantLock saving = new ReentrantLock();
  /** How many entries have to be durable before the next change. */
  private final AtomicInteger required = new AtomicInteger();
  private volatile Predicate<String> fallback = text -> false;
  private volatile int inFallback;
  private volatile JournalFile.Contents known;

  /** Is called from another thread. */
  public interface Listener {
    void say(String text);

    default void takenOver(String why) {}
  }

  /** Where the entries that must be durable are. */
  public enum Saved { IN_STORE, IN_FALLBACK, NOWHERE }

  /** @param leased a moment before the lease was taken */
  StoreJournal(StoredRun run, Database database, Lease lease, List<Chunk> stored, JournalFile.Contents known,
      Instant leased) {
    this.known = known;
    this.run = run;
    this.lease = lease;
    this.backlog = new Backlog(stored, lease::fence);
    this.sender = new Sender(database, run.name(), lease, backlog, leased);
  }

  public void listen(Listener listener) {
    sender.listen(listener);
  }

  /** @param save during a long outage, saves a text for {@link #recover} in place of the previous one, and returns whether it could */
  public void fallBackTo(Predicate<String> save) {
    fallback = save;
  }

  @Override
  public void write(Entry entry) {
    if (entry instanceof Moment.Stopping) {
      // Whoever sent SIGTERM may send SIGKILL soon, and settings should be restored before that.
      sender.hurry();
    }
    backlog.add(entry);
    sender.wakeUp();
  }

  @Override
  public void keep(Entry entry) throws IOException {
    write(entry);
    int entries = required.accumulateAndGet(backlog.size(), Math::max);
    var failure = sender.await(() -> backlog.acknowledged() >= entries);
    if (failure.isPresent()) {
      saveInFallback(entries, 0);
      throw new StoreException(failure.get(), takeover().isPresent()
          ? "Follow it with `upg show " + run.name() + run.storeOption() + " --follow`."
          : "When the store is available again, run `upg resume " + run.name() + run.storeOption() + "`.");
    }
  }

  /** Call before a change. {@code IN_STORE} also means that the lease is valid. */
  public Saved secure() {
    int entries = required.get();
    return sender.await(() -> backlog.acknowledged() >= entries && sender.isLeased()).isEmpty()
        ? Saved.IN_STORE
        : saveInFallback(entries, 0);
  }

  /** Saves everything, including logs. */
  public Saved flush() {
    return sender.await(backlog::isEmpty).isEmpty()
        ? Saved.IN_STORE
        : saveInFallback(backlog.size(), FALLBACK_LOG_BYTES);
  }

  private Saved saveInFallback(int entries, int logBytes) {
    saving.lock();
    try {
      if (takeover().isEmpty() && (durableEntries() < entries || logBytes > 0)) {
        var batch = backlog.next(logBytes);
        if (fallback.test(Chunk.pack(batch.chunks()))) {
          inFallback = batch.to();
        }
      }
      return takeover().isEmpty() && durableEntries() >= entries ? Saved.IN_FALLBACK : Saved.NOWHERE;
    } finally {
      saving.unlock();
    }
  }

  /**
   * Adds what an earlier process saved in its fallback. The checksums reject lines that don't continue this journal.
   *
   * @return the number of new entries
   */
  public int recover(String saved) {
    var chunks = Chunk.unpack(saved);
    var parsed = known;
    var lines = new ArrayList<>(backlog.journal());
    int before = lines.size();
    chunks.stream().filter(chunk -> chunk.isJournal() && chunk.number() >= before).forEach(lines::add);
    try {
      run.parse(lines, parsed);
    } catch (DamagedJournal stale) {
      return 0;
    }
    // A whole file belongs to the entries that came with it. Without new ones, the store's copy may be newer.
    backlog.adopt(chunks.stream().filter(chunk -> chunk.number() > 0 || lines.size() > before).toList());
    return lines.size() - before;
  }

  /** How many entries the next process should find. */
  public int durableEntries() {
    return Math.max(backlog.acknowledged(), inFallback);
  }

  public long fence() {
    return lease.fence();
  }

  /** A node may have seen a fencing number that the store lost in a failover. */
  public void raiseFenceAbove(long seen) {
    lease.raiseAbove(seen);
  }

  public boolean isLeased() {
    return sender.isLeased();
  }

  /** Whether the lease has expired at some point, so that others may have taken this process for dead. */
  public boolean hasLapsed() {
    return sender.hasLapsed();
  }

  /** Says who has taken the run from this process. */
  public Optional<String> takeover() {
    return sender.takeover();
  }

  public boolean predecessorMayBeAlive() {
    return lease.holderLost();
  }

  void put(String file, byte[] bytes) {
    backlog.put(file, bytes);
  }

  void remove(String file) throws StoreException {
    lease.remove(file);
  }

  OutputStream append(String file) {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[]{(byte) one});
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        backlog.append(file, bytes, offset, length);
      }
    };
  }

  public JournalFile.Contents contents() throws DamagedJournal {
    // Before the lines, because another thread may know more of them by then.
    var before = known;
    var now = run.parse(backlog.journal(), before);
    known = now;
    return now;
  }

  @Override
  public List<Entry> entries() throws IOException {
    return contents().entries();
  }

  @Override
  public void close() throws IOException {
    var record = backlog.size() == 0 ? Optional.<RunRecord>empty() : Optional.of(RunRecord.of(run, entries(), false));
    sender.close(record.filter(begun -> !begun.processes().isEmpty()).map(RunRecord::summary));
  }
}

package dev.upg.run.lock;

import dev.upg.run.clock.Clock;
import dev.upg.transport.host.HostFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lock that this process holds on a cluster. It is taken on more than half of its keepers, and on each other node that responds. Half of the keepers
 * are enough to keep it, because nobody else can then get more than half.
 */
public final class ClusterLock implements AutoCloseable {
  /** How long a lock outlives a process that doesn't renew it. */
  public static final Duration LEASE = Duration.ofMinutes(2);

  /** So long after its lock was taken, a run that lives makes no change any more. */
  public static final Duration NOTICE = Duration.ofSeconds(30);

  private static final Duration RENEWAL = Duration.ofSeconds(10);

  private final Releases releases;
  /** Of the keepers. */
  private final List<LockFile> files;
  private final List<LockNode> keepers;
  private final Renewals renewals;
  private final Supplier<Holder> me;
  private final BooleanSupplier isLeased;
  private final Claim claim;
  private final Clock clock;
  /** Of the other targets, and of the nodes that this run changes. */
  private final Map<LockNode, NodeLock> nodeLocks = new ConcurrentHashMap<>();
  /** Whom each file was taken from. */
  private final Map<LockFile, LockFailure.Held> former = new LinkedHashMap<>();
  /** When a renewal began that enough nodes took. */
  private Instant renewed;
  private Optional<String> loss = Optional.empty();
  /** Whether a later process has taken over the run, and with it all of its locks. */
  private boolean superseded;
  private boolean closed;
  private Optional<Thread> renewal = Optional.empty();

  private ClusterLock(LockTargets nodes, Supplier<Holder> me, BooleanSupplier isLeased, Claim claim, Clock clock) {
    this.releases = new Releases(nodes, clock);
    this.files = nodes.keepers().stream().map(node -> new LockFile(node, isLeased, releases::has)).toList();
    this.keepers = nodes.keepers();
    this.renewals = new Renewals(files, this::isKept);
    this.me = me;
    this.isLeased = isLeased;
    this.claim = claim;
    this.clock = clock;
    this.renewed = clock.now();
  }

  /**
   * Takes the lock.
   *
   * @param me what is written, asked for at each renewal
   * @param clock of this machine
   * @param lost is told once, from another thread, when somebody has taken the lock away
   */
  public static ClusterLock take(LockTargets nodes, Supplier<Holder> me, Claim claim, Clock clock,
      Consumer<String> lost) throws LockFailure.Denied, InterruptedException {
    return take(nodes, me, () -> true, claim, clock, lost);
  }

  /** @param isLeased whether the run's lease in its store is valid; while it isn't, a lock that has disappeared is not created again */
  public static ClusterLock take(LockTargets nodes, Supplier<Holder> me, BooleanSupplier isLeased, Claim claim,
      Clock clock, Consumer<String> lost) throws LockFailure.Denied, InterruptedException {
    var lock = new ClusterLock(nodes, me, isLeased, claim, clock);
    lock.acquire(nodes.others());
    lock.renewal = Optional.of(Thread.ofVirtual().name("upg-lock").start(() -> lock.renewAgainAndAgain(lost)));
    return lock;
  }

  private void acquire(List<LockNode> others) throws LockFailure.Denied, InterruptedException {
    var locks = others.stream().map(node -> nodeLocks.computeIfAbsent(node, this::nodeLock)).toList();
    var acquisition = new Acquisition(files, locks.stream().map(NodeLock::file).toList(), me.get(), claim, releases,
        clock);
    former.putAll(acquisition.take());
    locks.stream().filter(lock -> acquisition.holds(lock.file())).forEach(NodeLock::keep);
  }

  private boolean isKept(int held) {
    return held * 2 >= files.size();
  }

  /**
   * To be asked before each change.
   *
   * @return why none may be made any more; empty: go on
   */
  public synchronized Optional<String> refusal() throws InterruptedException {
    if (loss.isEmpty() && (clock.since(renewed).compareTo(NOTICE) > 0 || clock.wokeSince(renewed))) {
      renew();
    }
    if (loss.isEmpty() && clock.since(renewed).compareTo(LEASE) > 0) {
      return Optional
          .of("can't renew the cluster lock: too few of its nodes ("
              + String.join(", ", files.stream().map(LockFile::node).toList()) + ") respond");
    }
    return loss;
  }

  /**
   * To be asked before each change on a node, after {@link #refusal()}: the node may not have been locked at the start.
   *
   * @return who has the node
   */
  public Optional<LockFailure.Held> take(LockNode node) throws InterruptedException {
    return nodeLocks.computeIfAbsent(node, this::nodeLock).take();
  }

  private NodeLock nodeLock(LockNode node) {
    var kept = files.stream().filter(file -> file.isOf(node)).findFirst();
    return new NodeLock(kept.orElseGet(() -> new LockFile(node, isLeased, releases::has)), kept.isPresent(), me,
        claim, clock,
        this::lost);
  }

  /** Which run changed each node last, where that is known; all are asked at the same time. */
  public static Map<LockNode, LockFailure.Held> lastChanges(Collection<LockNode> nodes) {
    var changes = new ConcurrentHashMap<LockNode, LockFailure.Held>();
    everywhere(nodes, node -> new LockFile(node).lastChange().ifPresent(last -> changes.put(node, last)));
    return changes;
  }

  /**
   * Removes the locks of a run that has ended, and records that for those that remain.
   *
   * @param last its last process
   * @param more further nodes that it may have locked
   * @param isComplete false if it may also have locked nodes that are no longer known
   */
  public static void release(Holder last, LockTargets nodes, Collection<LockNode> more, boolean isComplete) {
    var left = new ConcurrentSkipListSet<String>();
    everywhere(Stream.concat(nodes.all().stream(), more.stream()).distinct().map(LockFile::new).toList(),
        releasing(last, left));
    if (!left.isEmpty() || !isComplete) {
      new Releases(nodes, Clock.system()).add(last, left);
    }
  }

  /** @param left is filled with the nodes where the release fails */
  private static Last<LockFile> releasing(Holder holder, Set<String> left) {
    return file -> {
      left.add(file.node());
      file.releaseEarlier(holder);
      left.remove(file.node());
    };
  }

  /** What {@link #take} would find if none of the nodes can be reached; else empty. Changes nothing. */
  public static Optional<LockFailure.Unknown> noneReachable(List<LockNode> nodes) throws InterruptedException {
    nodes.forEach(node -> node.host().approach());
    var reasons = new LinkedHashMap<String, String>();
    var unreached = new LinkedHashMap<String, HostFailure>();
    for (var node : nodes) {
      try {
        new LockFile(node).peek();
        return Optional.empty();
      } catch (HostFailure e) {
        if (!e.isBeforehand()) {
          return Optional.empty();
        }
        reasons.put(node.name(), e.getMessage());
        unreached.put(node.name(), e);
      }
    }
    return nodes.isEmpty() ? Optional.empty() : Optional.of(new LockFailure.Unknown(reasons, unreached, nodes.size()));
  }

  /** Who has the lock on each node that responds. Changes nothing. */
  public static List<Optional<LockFailure.Held>> holders(Collection<LockNode> nodes) {
    return peek(nodes.stream().map(LockFile::new).toList());
  }

  private static List<Optional<LockFailure.Held>> peek(List<LockFile> files) {
    var found = new CopyOnWriteArrayList<Optional<LockFailure.Held>>();
    everywhere(files, file -> found.add(file.peek()));
    return found;
  }

  /** Asks the nodes whether this very process still has the lock. If another one has it, {@link #refusal()} says so from now on. */
  public boolean confirm() {
    var mine = me.get();
    int held = 0;
    for (var found : peek(files).stream().flatMap(Optional::stream).toList()) {
      if (found.holder().owner().equals(mine.owner())) {
        held++;
      } else if (!mine.succeeds(found.holder()) && !releases.has(found.holder())) {
        lost(found);
        return false;
      }
    }
    return held * 2 > files.size();
  }

  /** A later process has the run: this one makes no more changes and leaves every lock as it is. */
  public synchronized void supersede(String why) {
    superseded = true;
    loss = loss.or(() -> Optional.of(why));
  }

  private synchronized void lost(LockFailure.Held taken) {
    var other = taken.holder();
    if (other.succeeds(me.get())) {
      supersede("it was taken over by " + other.user() + "@" + other.host() + ", process " + other.pid());
    }
    loss = loss.or(() -> Optional.of("the cluster lock was taken over by run " + taken.holder().run() + " ("
        + taken.holder().user() + "@" + taken.holder().host() + "), according to `" + taken.node() + "`"));
  }

  private void renewAgainAndAgain(Consumer<String> lost) {
    try {
      while (true) {
        clock.sleep(RENEWAL);
        Optional<String> gone;
        synchronized (this) {
          if (closed) {
            return;
          }
          if (loss.isEmpty()) {
            renew();
          }
          gone = loss;
        }
        if (gone.isPresent()) {
          lost.accept(gone.get());
          return;
        }
      }
    } catch (InterruptedException closed) {
      return;
    }
  }

  /** A node that doesn't answer is asked again next time; one that names another holder ends the run. */
  private void renew() throws InterruptedException {
    var began = clock.now();
    // The rollback that has taken over a silent run may have ended, and left no lock to meet.
    if (me.get().hasCopy() && (clock.since(renewed).compareTo(LEASE) > 0 || clock.wokeSince(renewed))) {
      Takeovers.find(keepers, me.get().run()).filter(taken -> !claim.from().contains(taken.holder().run()))
          .ifPresent(this::lost);
      if (loss.isPresent()) {
        return;
      }
    }
    int held = renewals.run(me.get());
    renewals.takeover().ifPresentOrElse(this::lost,
        () -> renewed = isKept(held) || claim.isUnknownToo() ? began : renewed);
  }

  /** Ends with the lock left where it is: it tells the others of a run that ended half-way. */
  public void leave(String leftBehind) {
    leave(leftBehind, RollbackOffer.NONE);
  }

  public void leave(String leftBehind, RollbackOffer rollback) {
    end(file -> file.hold(me.get().stoppedWith(leftBehind).with(rollback)));
  }

  /**
   * Ends with each lock as it was before it was taken.
   *
   * @param isNeeded whether its holder still has a use for it
   * @param earlier whom an earlier process of this run took it from, if that process died
   */
  public void giveBack(Predicate<LockFailure.Held> isNeeded, Optional<Holder> earlier) {
    end(file -> {
      var holder = former.isEmpty()
          ? earlier
          : Optional.ofNullable(former.get(file)).filter(isNeeded).map(ClusterLock::givenBack);
      if (holder.isPresent()) {
        file.takeFrom(me.get().owner(), holder.get());
      } else {
        file.release(me.get());
      }
    });
  }

  /** Writing a lock renews it, and the rollback of a run that counts as dead must not have to wait for it again. */
  private static Holder givenBack(LockFailure.Held lock) {
    var holder = lock.holder();
    return lock.isStale() && holder.hasCopy() && !holder.stopped() ? holder.stoppedWith(holder.lastReport()) : holder;
  }

  @Override
  public void close() {
    close(Set.of(), true);
  }

  /**
   * Releases the locks. If a node doesn't respond, the others record the release, so that its lock blocks nobody later.
   *
   * @param more nodes that an earlier process of the run may have locked
   * @param isComplete false if it may also have locked nodes that are no longer known
   * @return the nodes whose lock may block the next run all the same
   */
  public Set<String> close(Collection<LockNode> more, boolean isComplete) {
    var left = new ConcurrentSkipListSet<String>();
    var release = releasing(me.get(), left);
    end(release);
    everywhere(more.stream().filter(node -> !nodeLocks.containsKey(node) && !left.contains(node.name()))
        .map(LockFile::new).toList(), release);
    if ((left.isEmpty() && isComplete) || isLost()) {
      return Set.of();
    }
    return releases.add(me.get(), left) ? Set.of() : left;
  }

  private synchronized boolean isLost() {
    return loss.isPresent();
  }

  @FunctionalInterface
  interface Last<T> { void on(T file) throws HostFailure, InterruptedException; }

  private void end(Last<LockFile> last) {
    renewal.ifPresent(Thread::interrupt);
    nodeLocks.values().forEach(NodeLock::stop);
    // Who closes may have been interrupted to end a run; the last is done all the same.
    boolean interrupted = Thread.interrupted();
    synchronized (this) {
      renewals.cancel();
      if (!closed && !superseded) {
        if (loss.isEmpty()) {
          files.forEach(file -> end(file, last));
        }
        // Of a cluster that belongs to somebody else nothing is kept.
        Last<LockFile> ending = loss.isEmpty() ? last : file -> file.release(me.get());
        var byTakeover = nodeLocks.values().stream().map(NodeLock::file).filter(file -> !files.contains(file))
            .collect(Collectors.partitioningBy(former::containsKey));
        // Two files may be the same one, so none is released while another is given back.
        everywhere(byTakeover.get(true), ending);
        everywhere(byTakeover.get(false), ending);
      }
      closed = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** One node that is down doesn't hold up the others. */
  static <T> void everywhere(Collection<T> items, Last<T> last) {
    boolean interrupted = Thread.interrupted();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      items.forEach(item -> threads.execute(() -> end(item, last)));
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static <T> void end(T item, Last<T> last) {
    try {
      last.on(item);
    } catch (HostFailure e) {
      // Its lease ends by itself.
      return;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

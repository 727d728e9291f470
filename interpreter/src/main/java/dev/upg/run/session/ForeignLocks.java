package dev.upg.run.session;

import dev.upg.inventory.Inventory;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.diagnostic.Severity;
import dev.upg.run.clock.Clock;
import dev.upg.run.clock.TimeText;
import dev.upg.run.journal.DamagedJournal;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.JournalCopy;
import dev.upg.run.lock.LockFailure;
import dev.upg.run.lock.LockNode;
import dev.upg.transport.host.Connector;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the unfinished runs of other directories and machines by their locks. Changes nothing. Nodes that don't respond are left out. */
public final class ForeignLocks {
  private static final Duration POLL = Duration.ofSeconds(3);
  private static final String WORKING = "it is still working";

  /**
   * A run's journal, as its nodes have it.
   *
   * @param localLock the name of its lock file, if its nodes are on this machine
   */
  public record Fetched(Holder holder, JournalFile.Contents journal, Optional<String> localLock) {}

  /** A run can't be rolled back from its nodes. */
  public static final class Unavailable extends Exception {
    private final transient Diagnostic diagnostic;
    private final boolean isWorking;

    private Unavailable(Diagnostic diagnostic, boolean isWorking) {
      this.diagnostic = diagnostic;
      this.isWorking = isWorking;
    }

    public Diagnostic diagnostic() {
      return diagnostic;
    }

    public boolean isWorking() {
      return isWorking;
    }
  }

  private final List<LockNode> nodes;
  private final LockAdvice advice;
  private final RunStore store;

  /** @param folder see {@link RunRequest#lockFolder} */
  public ForeignLocks(Inventory inventory, Optional<String> folder, Connector connector, LockAdvice advice) {
    this.nodes = places(inventory, folder, connector);
    this.advice = advice;
    this.store = advice.store();
  }

  /** One message for each run. */
  public List<Diagnostic> describe() throws IOException {
    // A store has the runs of many clusters, so the operator may not know its own either.
    var own = store.isShared() ? List.<String>of() : store.list("").stream().map(RunFiles::name).toList();
    return locks().values().stream()
        .filter(held -> !own.contains(held.holder().run()) && !LockHolderState.isOver(held.holder(), store))
        .map(held -> HeldCluster.told(held, advice)).toList();
  }

  /** By run, its latest lock. */
  private Map<String, LockFailure.Held> locks() {
    var runs = new TreeMap<String, LockFailure.Held>();
    ClusterLock.holders(nodes).stream().flatMap(Optional::stream).sorted(Comparator.comparing(LockFailure.Held::idle))
        .forEach(held -> runs.putIfAbsent(held.holder().run(), held));
    return runs;
  }

  /** Reads the journal of a run, once that has ended or counts as dead. Empty if it has no lock. */
  public Optional<Fetched> fetch(String run, Clock clock, Consumer<String> hint)
      throws InterruptedException, Unavailable {
    var lock = locks().get(run);
    if (lock == null || !run.matches("[\\w-]+")) {
      return Optional.empty();
    }
    if (!lock.holder().hasCopy()) {
      throw unavailable(lock, lock.holder().isInStore()
          ? "it is kept in a store"
          : "it keeps no journal on the nodes, like a rollback and any run of upg 0.4.0 or older");
    }
    if (works(lock) && LockHolderState.here(lock.holder(), store).isPresent()) {
      throw unavailable(lock, WORKING);
    }
    if (works(lock)) {
      hint.accept("Run " + run + " last reported " + TimeText.whole(lock.idle()) + " ago. Waiting "
          + TimeText.whole(LockAdvice.untilDead(lock.idle())) + " until it counts as dead…");
    }
    while (works(lock)) {
      clock.sleep(POLL);
      var later = locks().get(run);
      if (later == null) {
        return Optional.empty();
      }
      // Without a renewal, a lock ages by the whole pause, give or take a second of the node's clock.
      if (works(later) && later.idle().compareTo(lock.idle()) <= 0) {
        throw unavailable(later, WORKING);
      }
      lock = later;
    }
    return Optional.of(new Fetched(lock.holder(), journal(lock), localLock(run)));
  }

  private Optional<String> localLock(String run) {
    return nodes.stream().filter(node -> !node.key().equals(LockNodes.MACHINE))
        .filter(node -> ClusterLock.holders(List.of(node)).stream().flatMap(Optional::stream)
            .anyMatch(held -> held.holder().run().equals(run)))
        .map(LockNode::key).findFirst();
  }

  private boolean works(LockFailure.Held lock) {
    return LockHolderState.of(lock, store) == LockHolderState.WORKING;
  }

  private JournalFile.Contents journal(LockFailure.Held lock) throws Unavailable {
    var bytes = JournalCopy.load(nodes, lock.holder().run());
    if (bytes.length < lock.holder().entries()) {
      throw unavailable(lock, bytes.length == 0
          ? "its journal is not in `~/.upg/unsent` on the nodes. Log in to them as the user that it used"
          : "the nodes that responded have only a part of its journal");
    }
    try {
      return JournalFile.parse(bytes, "its journal on the nodes", "the run's log", JournalFile.Contents.NONE);
    } catch (DamagedJournal e) {
      throw unavailable(lock, String.valueOf(e.getMessage()));
    }
  }

  /** The lock's message, without the advice that has just failed. */
  private Unavailable unavailable(LockFailure.Held lock, String why) {
    var holder = lock.holder();
    var told = HeldCluster
        .told(new LockFailure.Held(lock.node(), holder.isInStore() ? holder : holder.withCopy(0), lock.idle()), advice);
    var title = "Can't roll back run " + holder.run() + " from the nodes";
    return new Unavailable(new Diagnostic(Severity.ERROR, Code.CLUSTER_HELD, title, Optional.empty(), List.of(),
        Stream.concat(Stream.of(new Note("why", why)), told.notes().stream()).toList()), works(lock));
  }

  /** A local node's own lock is named after the variables that a playbook reads. Its record leads to the inventories that have a node of its name. */
  private static List<LockNode> places(Inventory inventory, Optional<String> folder, Connector connector) {
    var places = new LinkedHashMap<Object, LockNode>();
    inventory.groups().values().stream().flatMap(group -> group.stream().limit(LockNodes.NODES_OF_A_GROUP))
        .filter(node -> node.unusable().isEmpty() && !node.address().local()).forEach(node -> places.put(node.address(),
            new LockNode(node.name(), LockNodes.MACHINE, connector.host(node.address()), Optional.empty())));
    var files = folder.map(Stream::of).orElseGet(() -> Stream.of("/var/tmp", "/tmp"))
        .flatMap(parent -> Stream.ofNullable(new File(parent, "upg-lock").list())).flatMap(Stream::of).toList();
    for (var node : inventory.nodes().stream().filter(one -> one.address().local()).toList()) {
      var suffix = LockNodes.recordSuffix(node.name());
      files.stream().filter(file -> file.endsWith(suffix))
          .map(file -> file.substring(0, file.length() - suffix.length()))
          .forEach(
              key -> places.putIfAbsent(key, new LockNode(node.name(), key, connector.host(node.address()), folder)));
    }
    return List.copyOf(places.values());
  }
}

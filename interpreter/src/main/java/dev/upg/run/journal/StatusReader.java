package dev.upg.run.journal;

import dev.upg.language.diagnostic.Names;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Health;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.journal.OpenScope.Unrestored;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the entries of a journal, as they are written or read later, and knows how the cluster is: which node has which version, what may be
 * down, what is still set. Thread-safe.
 */
public final class StatusReader {
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Map<Place, OpenScope> scopes = new LinkedHashMap<>();
  /** Settings that only a given-up node could have restored. */
  private final Set<String> abandoned = new LinkedHashSet<>();
  private final LoopsLeft loops = new LoopsLeft();
  private final Stops stops = new Stops();
  private Optional<Health> health = Optional.empty();

  /** The keys of the changes that may have reached a node, once for each attempt. */
  private final List<Place> sent = new ArrayList<>();

  /** Those that are known to have succeeded in the {@code enter} of a scope that is still open. */
  private final Set<Place> set = new HashSet<>();

  private static final class Node {
    private boolean isDone;
    /** Whether a loop changed it and came to its end. */
    private boolean wasChanged;
    private boolean isAtWork;
    private boolean isGivenUp;
    /** The changes of its work that were made or cut, by key, once for each attempt. */
    private final List<Place> changes = new ArrayList<>();
    /** The unmarked ones that may have taken it down, and that no check has followed. */
    private final List<Place> unchecked = new ArrayList<>();
    /** The disruptive ones that no health check has followed, also in loops that came to their end. */
    private final List<Place> disruptions = new ArrayList<>();
    /** Whether a change outside of loops, or in a helper loop, was made there. */
    private boolean isChanged;
    /** Whether its work has set a scope or changed another node. */
    private boolean hasSent;
    private boolean isDisruptedSinceDone;
    private Optional<String> version = Optional.empty();
    private boolean changedSince;

    private State state(boolean isRunning, boolean hasMoreToCome, boolean hasSettings, boolean isStopped) {
      if (isGivenUp) {
        return State.GIVEN_UP;
      }
      if (isDone && !hasMoreToCome
          && ((wasChanged && !isDisruptedSinceDone) || (disruptions.isEmpty() && !isStopped))) {
        return State.DONE;
      }
      if (isRunning && isAtWork) {
        return State.IN_PROGRESS;
      }
      if (!unchecked.isEmpty() || !disruptions.isEmpty() || isStopped) {
        return State.MAY_BE_DOWN;
      }
      if (!changes.isEmpty() || hasSettings) {
        return State.UNFINISHED;
      }
      return wasChanged ? State.PENDING : isChanged ? State.CHANGED : State.NOT_TOUCHED;
    }

    private boolean isWorkedOn() {
      return wasChanged || hasSent;
    }

    private void worked(Entry.Node work) {
      isAtWork = work.state() == Entry.Node.State.STARTED;
      boolean isOver = work.state() == Entry.Node.State.DONE;
      isDone = work.helper() ? isDone : isOver;
      if (isOver) {
        isDisruptedSinceDone &= work.helper();
        wasChanged |= !work.helper() && !changes.isEmpty();
        isChanged |= !changes.isEmpty();
        changes.clear();
        unchecked.clear();
      }
    }
  }

  public static StatusReader of(List<Entry> entries) {
    var reader = new StatusReader();
    entries.forEach(reader::on);
    return reader;
  }

  public synchronized void on(Entry entry) {
    loops.take(entry);
    stops.take(entry);
    if (entry instanceof Entry.Result result && result.key().isIn(Step.Part.ENTER)) {
      set.add(result.key());
    }
    switch (entry) {
      case Entry.Opened opened -> opened(opened.identity());
      case Entry.Planned planned -> planned.nodes().forEach(this::node);
      case Entry.Node work -> node(work.node()).worked(work);
      case Entry.GivenUp dead -> {
        node(dead.node()).isGivenUp = true;
        abandoned.addAll(dead.notRestored());
      }
      case Entry.Intent intent -> changed(intent);
      case Entry.Gate gate when gate.findsUp() ->
        worker(gate.place()).ifPresent(node -> node.unchecked.clear());
      case Entry.Result result when worker(result.key()).isEmpty() -> nodes.values().forEach(node -> {
        node.isChanged |= node.changes.removeIf(result.key()::equals);
        node.unchecked.removeIf(key -> key.equals(result.key()) && key.items().isEmpty());
      });
      case Entry.Dropped dropped when dropped.neverRan() -> {
        sent.remove(dropped.place());
        nodes.values().forEach(
            node -> Stream.of(node.changes, node.unchecked, node.disruptions)
                .forEach(keys -> keys.remove(dropped.place())));
      }
      case Entry.VersionSeen seen -> {
        var node = node(seen.node());
        node.version = seen.after().or(seen::before);
        node.changedSince = false;
      }
      case Entry.ScopeEntered entered -> scopes.put(entered.place(), OpenScope.of(entered));
      case Entry.ScopeLeft left when left.succeeded() -> {
        scopes.remove(left.place());
        set.removeIf(key -> key.isUnder(left.place()));
      }
      case Entry.Moment moment -> moment(moment);
      // What was said then says nothing of now.
      case Entry.Began process -> health = Optional.empty();
      default -> {
      }
    }
  }

  private void opened(Map<String, String> identity) {
    var limit = identity.getOrDefault("limit", "none");
    var wanted = Set.of(limit.split(" "));
    identity.forEach((name, value) -> {
      if (name.startsWith("group ") && !value.isEmpty()) {
        Arrays.stream(value.split(" ")).filter(node -> limit.equals("none") || wanted.contains(node)).forEach(
            this::node);
      }
    });
  }

  private void changed(Entry.Intent intent) {
    var key = intent.key();
    sent.add(key);
    key.itemNames().filter(nodes::containsKey).skip(key.isOfScope() ? 0 : 1).forEach(name -> node(name).hasSent = true);
    boolean isDisruptive = intent.meaning().equals(ChangeMeaning.DISRUPTS);
    // What a scope sets and restores takes no node down, unless it is marked.
    if (key.isOfScope() && !isDisruptive) {
      return;
    }
    // Outside of loops, the node where it is made.
    worker(key).or(() -> intent.node().map(nodes::get)).ifPresent(node -> {
      node.changes.add(key);
      if (isDisruptive) {
        var target = intent.target().map(nodes::get).orElse(node);
        target.disruptions.add(key);
        target.isDisruptedSinceDone = true;
      } else if (intent.meaning().mayTakeDown()) {
        node.unchecked.add(key);
        node.isDisruptedSinceDone |= intent.meaning().takesDown();
      }
      node.changedSince = true;
    });
  }

  /** In whose work something is done. */
  private Optional<Node> worker(Place place) {
    return place.itemNames().filter(nodes::containsKey).findFirst().map(nodes::get);
  }

  private void moment(Entry.Moment moment) {
    switch (moment.what()) {
      case Entry.Moment.UP -> {
        var node = node(moment.text());
        node.isChanged |= !node.disruptions.isEmpty();
        node.disruptions.clear();
      }
      case Entry.Moment.HEALTHY -> health = Optional.of(new Health(moment.at(), Optional.of(true), moment.text()));
      case Entry.Moment.UNHEALTHY -> health = Optional.of(new Health(moment.at(), Optional.of(false), moment.text()));
      case Entry.Moment.HEALTH_UNKNOWN ->
        health = Optional.of(new Health(moment.at(), Optional.empty(), moment.text()));
      default -> {
      }
    }
  }

  private Node node(String name) {
    return nodes.computeIfAbsent(name, key -> new Node());
  }

  /** Whether the run has changed a node, and all loops have come to its end. */
  public synchronized boolean isDone(String name) {
    return state(name, false) == State.DONE && node(name).isWorkedOn();
  }

  /** Whether a change under this place may have reached a node. */
  public synchronized boolean hasSent(Place place) {
    return sent.reversed().stream().anyMatch(key -> key.isUnder(place));
  }

  /** Whether a scope's {@code enter} has sent changes, and none is known to have succeeded. */
  public synchronized boolean isUnsure(Place scope) {
    var enter = scope.then(Step.Part.ENTER);
    return hasSent(enter) && set.stream().noneMatch(key -> key.isUnder(enter));
  }

  /** The nodes that were taken down by such a change, and haven't passed a health check since. */
  public synchronized List<String> disrupted(Predicate<Place> by) {
    return nodes.entrySet().stream()
        .filter(node -> !node.getValue().disruptions.isEmpty() && by.test(node.getValue().disruptions.getLast()))
        .map(Map.Entry::getKey).toList();
  }

  /** The same with the servers that unmarked commands have stopped, and without the nodes that were given up. */
  public synchronized List<String> down(Predicate<Place> by) {
    return Stream.concat(disrupted(by).stream().filter(name -> !isGivenUp(name)), stops.by(by, this::isGivenUp))
        .distinct().toList();
  }

  /** Whether there is one of those, or a node whose work was cut off after an unchecked change. */
  public synchronized boolean isAnyDown() {
    return !down(key -> true).isEmpty() || !mayBeDown().stream().allMatch(this::isGivenUp);
  }

  private boolean isGivenUp(String name) {
    return state(name, false) == State.GIVEN_UP;
  }

  public synchronized List<String> mayBeDown() {
    return nodes.keySet().stream()
        .filter(name -> Set.of(State.MAY_BE_DOWN, State.GIVEN_UP).contains(state(name, false))).toList();
  }

  /** Whether a loop still has to come to the end of a node. */
  synchronized boolean hasMoreToCome(String name) {
    return loops.has(name);
  }

  /** Whether no loop is known to have other nodes left; with an empty name, any. */
  public synchronized boolean isAllDoneBut(String node) {
    return loops.isEmptyBut(node);
  }

  /** The nodes that one loop has finished and a later one hasn't reached. */
  public synchronized Set<String> pending() {
    return nodes.keySet().stream().filter(name -> state(name, false) == State.PENDING).collect(Collectors.toCollection(
        LinkedHashSet::new));
  }

  private State state(String name, boolean isRunning) {
    boolean hasSettings = scopes.values().stream().anyMatch(scope -> scope.node().filter(name::equals).isPresent());
    return nodes.containsKey(name)
        ? nodes.get(name).state(isRunning, loops.has(name), hasSettings, stops.has(name))
        : State.NOT_TOUCHED;
  }

  /** @param isRunning whether a process works on the run */
  public synchronized List<ClusterStatus.Node> nodes(boolean isRunning) {

    return nodes.entrySet().stream().map(entry -> {
      var node = entry.getValue();
      var state = state(entry.getKey(), isRunning);
      boolean isIdle = state == State.DONE && !node.isWorkedOn();
      return new ClusterStatus.Node(entry.getKey(), isIdle && node.isChanged ? State.CHANGED : state, node.version,
          node.changedSince, isIdle && !node.isChanged);
    }).toList();
  }

  /** A check that passes doesn't outweigh a node that may be down. */
  private Health doubted(Health last) {
    var down = mayBeDown();
    return last.passes().orElse(false) && !down.isEmpty()
        ? new Health(last.at(), Optional.empty(), last.text() + " holds, but " + Names.of(down) + " may be down")
        : last;
  }

  /**
   * @param isRunning whether a process works on the run
   * @param notRestored why scopes couldn't be left, by place
   */
  public synchronized ClusterStatus status(boolean isRunning, Map<Place, Unrestored> notRestored) {
    return new ClusterStatus(nodes(isRunning), settings(notRestored, OpenScope::text), health.map(this::doubted),
        List.of(),
        settings(notRestored, OpenScope::brief));
  }

  private List<String> settings(Map<Place, Unrestored> notRestored, Function<OpenScope, String> shown) {
    var settings = new LinkedHashMap<Place, String>();
    scopes.forEach((place, scope) -> settings.put(place, shown.apply(scope.unsure(isUnsure(place)))));
    notRestored.forEach((place, failed) -> settings.put(place, failed.text(shown)));
    return Stream.concat(settings.values().stream(), abandoned.stream()).toList();
  }
}

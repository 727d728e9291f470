package dev.upg.run.journal;

import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Health;
import dev.upg.run.event.ClusterStatus.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  private Optional<Health> health = Optional.empty();

  private static final class Node {
    private boolean isDone;
    /** Whether a loop changed it and came to its end. */
    private boolean wasChanged;
    private boolean isAtWork;
    private boolean isGivenUp;
    /** The changes of its work that were made or cut, by key, once for each attempt. */
    private final List<Place> changes = new ArrayList<>();
    /** Whether a change outside of loops was made there. */
    private boolean isChanged;
    private boolean isChecked;
    private Optional<String> version = Optional.empty();
    private boolean changedSince;

    private State state(boolean isRunning, boolean hasMoreToCome) {
      if (isGivenUp) {
        return State.GIVEN_UP;
      }
      if (isDone && !hasMoreToCome) {
        return State.DONE;
      }
      if (isRunning && isAtWork) {
        return State.IN_PROGRESS;
      }
      if (!changes.isEmpty()) {
        return isChecked ? State.UNFINISHED : State.MAY_BE_DOWN;
      }
      return wasChanged ? State.PENDING : isChanged ? State.CHANGED : State.NOT_TOUCHED;
    }
  }

  public static StatusReader of(List<Entry> entries) {
    var reader = new StatusReader();
    entries.forEach(reader::on);
    return reader;
  }

  public synchronized void on(Entry entry) {
    loops.take(entry);
    switch (entry) {
      case Entry.Opened opened -> opened(opened.identity());
      case Entry.Planned planned -> planned.nodes().forEach(this::node);
      case Entry.Node work -> {
        var node = node(work.node());
        node.isAtWork = work.state() == Entry.Node.State.STARTED;
        node.isDone = work.state() == Entry.Node.State.DONE;
        if (node.isDone) {
          node.wasChanged |= !node.changes.isEmpty();
          node.changes.clear();
        }
      }
      case Entry.GivenUp dead -> {
        node(dead.node()).isGivenUp = true;
        abandoned.addAll(dead.notRestored());
      }
      case Entry.Intent intent -> changed(intent);
      case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.HELD && !gate.place().isOfScope() ->
        worker(gate.place()).ifPresent(node -> node.isChecked = true);
      case Entry.Result result when result.key().items().isEmpty() ->
        nodes.values().stream().filter(node -> node.changes.removeIf(result.key()::equals))
            .forEach(node -> node.isChanged = true);
      case Entry.Dropped dropped when dropped.is(Entry.Dropped.NEVER_TOLD) ->
        nodes.values().forEach(node -> node.changes.remove(dropped.place()));
      case Entry.VersionSeen seen -> {
        var node = node(seen.node());
        node.version = seen.after().or(seen::before);
        node.changedSince = false;
      }
      case Entry.ScopeEntered entered -> scopes.put(entered.place(), OpenScope.of(entered));
      case Entry.ScopeLeft left when left.succeeded() -> scopes.remove(left.place());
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
    // What a scope sets and restores takes no node down.
    if (intent.key().isOfScope()) {
      return;
    }
    // Outside of loops, the node where it is made.
    worker(intent.key()).or(() -> intent.node().map(nodes::get)).ifPresent(node -> {
      node.changes.add(intent.key());
      node.isChecked = false;
      node.changedSince = true;
    });
  }

  /** In whose work something is done. */
  private Optional<Node> worker(Place place) {
    return place.itemNames().filter(nodes::containsKey).findFirst().map(nodes::get);
  }

  private void moment(Entry.Moment moment) {
    switch (moment.what()) {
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

  /** Whether all loops that work on a node have come to its end. */
  public synchronized boolean isDone(String name) {
    return state(name, false) == State.DONE;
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
    return nodes.containsKey(name) ? nodes.get(name).state(isRunning, loops.has(name)) : State.NOT_TOUCHED;
  }

  /**
   * @param isRunning whether a process works on the run
   * @param notRestored what is told of scopes that couldn't be left, by place
   */
  public synchronized ClusterStatus status(boolean isRunning, Map<Place, String> notRestored) {
    var settings = new LinkedHashMap<Place, String>();
    scopes.forEach((place, scope) -> settings.put(place, scope.text()));
    settings.putAll(notRestored);
    return new ClusterStatus(nodes.entrySet().stream().map(entry -> new ClusterStatus.Node(entry.getKey(), state(
        entry.getKey(), isRunning), entry.getValue().version, entry.getValue().changedSince)).toList(),
        Stream.concat(settings.values().stream(), abandoned.stream()).toList(), health, List.of());
  }
}

package dev.upg.run.history;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.history.Outages.Cause;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the work on each node, and gives it its one state. */
final class Nodes {
  private static final class Work {
    final String name;
    /** All attempts in its items. */
    final List<ChangeAttempt> attempts = new ArrayList<>();
    /** Those that count as changes of the node, and those of them since its last turn ended. */
    final List<ChangeAttempt> changes = new ArrayList<>();
    final List<ChangeAttempt> current = new ArrayList<>();
    /** Its scopes, and its helper loops on other nodes. */
    final List<ChangeAttempt> indirect = new ArrayList<>();
    /** What has taken it down, except in turns that have ended. */
    final List<ChangeAttempt> takedowns = new ArrayList<>();
    Entry.Node.@Nullable State lastTurn;
    boolean isDone;
    /** A loop has changed it and finished it. */
    boolean wasUpgraded;
    /** It was changed outside of loops, or by a helper loop. */
    boolean isChanged;
    boolean isExcluded;
    boolean isGivenUp;
    Optional<String> version = Optional.empty();
    int versionIndex = PlaceState.NEVER;

    Work(String name) {
      this.name = name;
    }
  }

  private final Outages outages;
  /** In the order of the inventory. */
  private final Map<String, Work> all = new LinkedHashMap<>();
  private final Set<Work> inLoops = new LinkedHashSet<>();

  Nodes(Outages outages) {
    this.outages = outages;
  }

  private Work work(String name) {
    return all.computeIfAbsent(name, Work::new);
  }

  private Work inLoop(String name) {
    inLoops.add(work(name));
    return work(name);
  }

  /** The innermost node around a place. */
  private Optional<Work> around(Place place) {
    return place.itemNames().filter(all::containsKey).findFirst().map(all::get);
  }

  void apply(Entry entry, int index) {
    switch (entry) {
      case Entry.Opened run -> Entry.Opened.under("group ", run.identity()).keySet()
          .forEach(group -> RemainingNodes.inLimit(run, group).forEach(this::work));
      case Entry.Planned loop -> loop.nodes().forEach(name -> inLoop(name).isExcluded = false);
      case Entry.Node turn -> turn(inLoop(turn.node()), turn);
      case Entry.GivenUp node -> inLoop(node.node()).isGivenUp = true;
      case Entry.Gate gate when gate.findsUp() ->
        around(gate.place()).ifPresent(node -> outages.end(Cause.POSSIBLE, node.name));
      case Entry.VersionSeen seen -> {
        work(seen.node()).version = seen.after().or(seen::before);
        work(seen.node()).versionIndex = index;
      }
      case Moment.Up up -> {
        work(up.node()).isChanged |= outages.has(Cause.MARKED, up.node());
        outages.end(Cause.MARKED, up.node());
        outages.end(Cause.STOPPED, up.node());
      }
      case Moment.Excluded excluded -> excluded.nodes().forEach(name -> work(name).isExcluded = true);
      default -> {
      }
    }
  }

  private void turn(Work node, Entry.Node turn) {
    boolean hasEnded = turn.state() == Entry.Node.State.DONE;
    node.lastTurn = turn.state();
    node.isDone = turn.helper() ? node.isDone : hasEnded;
    if (hasEnded) {
      node.wasUpgraded |= !turn.helper() && isAnySent(node.current);
      node.isChanged |= isAnySent(node.current);
      node.current.clear();
      // A turn can't vouch for a server that was taken down outside of it.
      node.takedowns.removeIf(change -> !turn.helper() && change.key.itemNames().anyMatch(node.name::equals));
      outages.end(Cause.POSSIBLE, node.name);
    }
  }

  void began(ChangeAttempt change) {
    var key = change.key;
    var meaning = change.intent.meaning();
    boolean isMarked = meaning.equals(ChangeMeaning.DISRUPTS);
    around(key).ifPresent(node -> node.attempts.add(change));
    key.itemNames().filter(all::containsKey).skip(key.isOfScope() ? 0 : 1)
        .forEach(name -> work(name).indirect.add(change));
    // What a scope sets and restores takes no node down, unless it is marked.
    around(key).or(() -> change.intent.node().map(all::get)).filter(any -> isMarked || !key.isOfScope())
        .ifPresent(node -> {
          node.changes.add(change);
          node.current.add(change);
          var target = change.intent.target().filter(any -> isMarked).map(all::get).orElse(node);
          if (meaning.mayTakeDown()) {
            outages.add(change, isMarked ? Cause.MARKED : Cause.POSSIBLE, target.name);
          }
          if (meaning.takesDown()) {
            target.takedowns.add(change);
          }
        });
  }

  void completed(ChangeAttempt change) {
    if (around(change.key).isEmpty()) {
      change.intent.node().map(all::get)
          .ifPresent(node -> node.isChanged |= node.current.removeIf(other -> other.key.equals(change.key)));
    }
    if (change.branch.equals(Place.ROOT)) {
      outages.completedOutsideLoops(change);
    }
  }

  private static boolean isAnySent(List<ChangeAttempt> attempts) {
    return attempts.stream().anyMatch(ChangeAttempt::wasSent);
  }

  /**
   * @param remaining the nodes that a loop has yet to finish
   * @param withSettings those with a scope in force
   */
  List<NodeState> states(boolean onlyInLoops, boolean isRunning, Set<String> remaining, Set<String> withSettings) {
    return (onlyInLoops ? inLoops : all.values()).stream().map(node -> {
      var state = state(node, isRunning, remaining.contains(node.name), withSettings.contains(node.name));
      boolean isIdle = state == State.DONE && !node.wasUpgraded && !isAnySent(node.indirect);
      var changes = new LinkedHashMap<Place, Change>();
      node.attempts.stream().filter(ChangeAttempt::wasSent).forEach(one -> changes.putLast(one.key, one.change));
      return new NodeState(
          new ClusterStatus.Node(node.name, isIdle && node.isChanged ? State.CHANGED : state, node.version,
              node.changes.stream().anyMatch(change -> change.wasSent() && change.index > node.versionIndex),
              isIdle && !node.isChanged),
          state == State.DONE, Optional.ofNullable(node.lastTurn), node.isExcluded, List.copyOf(changes.values()));
    }).toList();
  }

  private State state(Work node, boolean isRunning, boolean hasMore, boolean hasSettings) {
    boolean isDown = outages.has(Cause.MARKED, node.name) || outages.has(Cause.STOPPED, node.name);
    if (node.isGivenUp) {
      return State.GIVEN_UP;
    }
    if (node.isDone && !hasMore
        && (node.wasUpgraded ? !isDown || !isAnySent(node.takedowns) : !isDown && !isAnySent(node.current))) {
      return State.DONE;
    }
    if (isRunning && node.lastTurn == Entry.Node.State.STARTED) {
      return State.IN_PROGRESS;
    }
    if (isDown || outages.has(Cause.POSSIBLE, node.name)) {
      return State.MAY_BE_DOWN;
    }
    if (isAnySent(node.current) || hasSettings) {
      return State.UNFINISHED;
    }
    return node.wasUpgraded ? State.PENDING : node.isChanged ? State.CHANGED : State.NOT_TOUCHED;
  }
}

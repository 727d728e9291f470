package dev.upg.run.history;

import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Detail;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.ServerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    /** Its last turn, not counting those in helper loops, has begun and not ended. */
    boolean isInTurn;
    /** A loop has changed it and finished it. */
    boolean wasUpgraded;
    /** It was changed outside of loops, or by a helper loop. */
    boolean isChanged;
    /** The final check has failed on it, or has even found no process. */
    boolean isFoundDown;
    boolean isKnownDown;
    boolean isResponding;
    /** The run is a rollback of it. */
    boolean isToReturn;
    boolean isExcluded;
    boolean isGivenUp;
    Optional<String> installed = Optional.empty();
    final SeenVersion version = new SeenVersion();
    final NodeServers servers;

    Work(String name, NodeServers servers) {
      this.name = name;
      this.servers = servers;
    }
  }

  private final Outages outages;
  /** In the order of the inventory. */
  private final Map<String, Work> all = new LinkedHashMap<>();
  /** Also of nodes that have no work yet. */
  private final Map<String, NodeServers> servers = new HashMap<>();
  private final Set<Work> inLoops = new LinkedHashSet<>();
  /** A playbook that has run to its end has left its servers as it meant to. */
  boolean hasSucceeded;

  Nodes(Outages outages) {
    this.outages = outages;
  }

  private Work work(String name) {
    return all.computeIfAbsent(name, any -> new Work(name, serversOf(name)));
  }

  private NodeServers serversOf(String name) {
    return servers.computeIfAbsent(name, any -> new NodeServers());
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
          .forEach(group -> RemainingNodes.inLimit(run, group)
              .forEach(name -> work(name).isToReturn = run.facts().containsKey(WayBack.ROLLS_BACK)));
      case Entry.Planned loop -> loop.nodes().forEach(name -> inLoop(name).isExcluded = false);
      case Entry.Node turn -> turn(inLoop(turn.node()), turn);
      case Entry.GivenUp node -> inLoop(node.node()).isGivenUp = true;
      case Entry.Began process -> all.values().forEach(node -> {
        // An abort starts nothing, but somebody else may have.
        node.isFoundDown &= !process.how().equals("resume");
        node.isKnownDown = false;
        node.isResponding = false;
        node.servers.forgetFindings(node.isFoundDown);
      });
      case Entry.Ended end -> hasSucceeded = end.outcome().equals("succeeded");
      case Moment.FoundDown found -> {
        work(found.node()).isFoundDown = true;
        work(found.node()).isKnownDown |= found.isCertain();
        found.server().ifPresent(id -> work(found.node()).servers.foundDown(id, found.isCertain()));
      }
      case Moment.Hosts hosts -> serversOf(hosts.node()).hosts(hosts.servers());
      case Moment.FoundResponding found -> found.server().ifPresentOrElse(work(found.node()).servers::foundResponding,
          () -> work(found.node()).isResponding = true);
      case Moment.Installed files -> work(files.node()).installed = Optional.of(files.version());
      case Moment.AllUp up -> all.values().forEach(node -> {
        node.isFoundDown = false;
        node.servers.forgetFindings(false);
      });
      case Entry.VersionSeen seen -> {
        var node = work(seen.node());
        node.version.apply(seen, index);
        seen.server().ifPresent(id -> node.servers.seen(id, seen, index));
      }
      case Moment.Up up -> {
        if (all.containsKey(up.node()) && outages.isDown(up.node())) {
          work(up.node()).isChanged = true;
        }
        outages.up(up);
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
    node.isInTurn = turn.helper() ? node.isInTurn : !hasEnded;
    if (hasEnded) {
      node.wasUpgraded |= !turn.helper() && isAnySent(node.current);
      node.isChanged |= isAnySent(node.current);
      node.current.clear();
      // A turn can't vouch for a server that was taken down outside of it.
      node.takedowns.removeIf(change -> !turn.helper() && change.key.itemNames().anyMatch(node.name::equals));
      outages.finished(node.name);
    }
  }

  void began(ChangeAttempt change) {
    var key = change.key;
    var meaning = change.intent.meaning();
    // Outside of loops, a playbook can take down a node that the limit leaves out.
    if (meaning.takesDown() && around(key).isEmpty() && !key.isOfScope()) {
      change.actsOn().ifPresent(this::work);
    }
    around(key).ifPresent(node -> node.attempts.add(change));
    key.itemNames().filter(all::containsKey).skip(key.isOfScope() ? 0 : 1)
        .forEach(name -> work(name).indirect.add(change));
    var owner = around(key).or(() -> change.actsOn().map(all::get));
    change.intent.server().ifPresent(id -> beganOn(id, change));
    serverOf(change).ifPresent(node -> outages.began(change, node));
    // What a scope sets and restores is no work on its node, unless it is marked.
    if (owner.isPresent() && (meaning.isDisrupts() || !key.isOfScope())) {
      owner.get().changes.add(change);
      owner.get().current.add(change);
      if (meaning.takesDown()) {
        change.intent.target().map(all::get).orElse(owner.get()).takedowns.add(change);
      }
    }
  }

  private void beganOn(ServerId id, ChangeAttempt change) {
    change.intent.target().or(() -> serverOf(change)).map(all::get).ifPresent(node -> {
      if (change.intent.meaning().transition().isStart() && !node.servers.wasDown(id)) {
        outages.move(node.name, id).ifPresent(former -> node.servers.moved(former, id));
      }
      node.servers.changed(id, change);
    });
  }

  /** How messages name a server of a node. */
  String title(String node, ServerId server) {
    var work = all.get(node);
    return work == null || !server.isNamed() || servers(work).isEmpty()
        ? node
        : ClusterStatus.title(node, List.of(work.servers.title(server)));
  }

  private List<ClusterStatus.Server> servers(Work node) {
    return node.servers.states(outages.on(node.name).map(Outage::server).toList(), node.changes);
  }

  /** The node of the loop around a change, or the one that its item holds, or else the one that runs it. */
  private Optional<String> serverOf(ChangeAttempt change) {
    return around(change.key).or(() -> Optional.ofNullable(all.get(change.node))).map(node -> node.name)
        .or(change::actsOn);
  }

  /** An item has ended with these changes. Unless it is part of a node's turn, it was the work on their nodes. */
  void itemEnded(Place item, Stream<ChangeAttempt> changes) {
    if (around(item).isEmpty()) {
      changes.filter(change -> change.branch.equals(item)).flatMap(change -> serverOf(change).stream()).distinct()
          .forEach(outages::finished);
    }
  }

  void completed(ChangeAttempt change) {
    if (around(change.key).isEmpty()) {
      change.actsOn().map(all::get)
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
    return (onlyInLoops ? inLoops : all.values()).stream()
        .map(node -> describe(node, isRunning, remaining.contains(node.name), withSettings.contains(node.name)))
        .toList();
  }

  private NodeState describe(Work node, boolean isRunning, boolean hasMore, boolean hasSettings) {
    boolean isFinished = !hasMore && isFinished(node);
    var state = state(node, isRunning, isFinished, hasSettings);
    boolean isOnlyPrepared = hasOnly(node, ChangeMeaning::onlyPrepares);
    boolean isIdle = state == State.DONE && !node.wasUpgraded && !isAnySent(node.indirect);
    if (isIdle && node.isChanged) {
      state = State.CHANGED;
    }
    var detail = Optional.<Detail>empty();
    if (isOnlyPrepared && !hasSettings && Set.of(State.CHANGED, State.UNFINISHED, State.PENDING).contains(state)) {
      state = state == State.CHANGED ? State.NOT_TOUCHED : state;
      detail = Optional.of(Detail.PREPARED_ONLY);
    } else if (state == State.MAY_BE_DOWN && node.isKnownDown) {
      detail = Optional.of(Detail.DOWN);
    } else if (state == State.MAY_BE_DOWN && node.isResponding && !node.isFoundDown) {
      detail = Optional.of(Detail.RESPONDING_BUT_NOT_VERIFIED);
    } else if (state == State.NOT_TOUCHED && node.isToReturn && !node.isExcluded) {
      detail = Optional.of(Detail.NOT_ROLLED_BACK);
    }
    var several = servers(node);
    var status = new ClusterStatus.Node(node.name, state, node.version.last(), node.version.isOutdatedBy(node.changes),
        isIdle && !node.isChanged, detail, several, node.installed.filter(_ -> several.isEmpty()));
    var changes = new LinkedHashMap<Place, Change>();
    node.attempts.stream().filter(ChangeAttempt::wasSent).forEach(one -> changes.putLast(one.key, one.change));
    return new NodeState(status, isFinished, Optional.ofNullable(node.lastTurn), node.isExcluded,
        List.copyOf(changes.values()), state == State.MAY_BE_DOWN && !mayServe(node, isFinished),
        hasOnly(node, ChangeMeaning::keepsServer));
  }

  /** Whether it has changes, all of this kind, and nothing has taken it down. */
  private static boolean hasOnly(Work node, Predicate<ChangeMeaning> kind) {
    return isAnySent(node.changes) && !isAnySent(node.takedowns)
        && node.changes.stream().allMatch(change -> !change.wasSent() || kind.test(change.intent.meaning()));
  }

  private boolean isFinished(Work node) {
    boolean isDown = outages.isDown(node.name);
    return node.isDone && !node.isGivenUp
        && (node.wasUpgraded ? !isDown || !isAnySent(node.takedowns) : !isDown && !isAnySent(node.current));
  }

  /** Whether the playbook has ended its work there as if its servers were up. */
  private boolean mayServe(Work node, boolean isFinished) {
    boolean isAtRest = (node.lastTurn == null || node.lastTurn == Entry.Node.State.DONE) && !isAnySent(node.current);
    return isAtRest && !node.isInTurn && !node.isFoundDown && outages.on(node.name)
        .allMatch(outage -> outage.mayServe() || (isFinished && outage.state() == Availability.DISRUPTED));
  }

  private State state(Work node, boolean isRunning, boolean isFinished, boolean hasSettings) {
    if (node.isGivenUp) {
      return State.GIVEN_UP;
    }
    if (isFinished && !node.isFoundDown && (hasSucceeded || !outages.isDown(node.name))) {
      return State.DONE;
    }
    if (isRunning && node.lastTurn == Entry.Node.State.STARTED) {
      return State.IN_PROGRESS;
    }
    if (node.isFoundDown || outages.on(node.name).findAny().isPresent()) {
      return State.MAY_BE_DOWN;
    }
    if (isAnySent(node.current) || hasSettings) {
      return State.UNFINISHED;
    }
    return node.wasUpgraded ? State.PENDING : node.isChanged ? State.CHANGED : State.NOT_TOUCHED;
  }
}

package dev.upg.run.history;

import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.meaning.Availability.Transition;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.ServerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one record of who is down. It keeps each server's changes since it was last known to be up, and derives its {@link Availability} from
 * those that were sent. A {@link Moment.Up} ends that list. The servers of one node are identified by their {@link ServerId}, and by the loop items
 * inside its turn.
 */
final class Outages {
  private record Step(ChangeAttempt change, Transition transition) {}

  private record Server(String node, ServerId id, Set<String> items, List<Step> steps) {
    Optional<Outage> outage() {
      var state = Availability.UP;
      var cause = Place.ROOT;
      var since = Place.ROOT;
      boolean mayServe = false;
      for (var step : sent().toList()) {
        var next = state.after(step.transition);
        if (!state.isOutage() || (step.transition.beginsOutage() && !step.transition.isStart())) {
          cause = step.change.key;
        }
        if (next != state || !next.isOutage() || step.transition.beginsOutage() || step.transition.isStart()) {
          since = step.change.key;
          mayServe = step.change.isPresumedOver && !(step.change.isDoubted && step.change.isUnchecked);
        }
        state = next;
      }
      return state == Availability.UP
          ? Optional.empty()
          : Optional.of(new Outage(node, id, items, state, cause, since, mayServe));
    }

    Availability state() {
      return outage().map(Outage::state).orElse(Availability.UP);
    }

    Stream<Step> sent() {
      return steps.stream().filter(step -> step.change.wasSent());
    }
  }

  private record Suspect(ChangeAttempt change, String node) {}

  /** By node. One whose servers are all up has no entry. */
  private final Map<String, List<Server>> servers = new LinkedHashMap<>();
  /** By item, the nodes whose outages began in it. */
  private final Map<Place, List<String>> begunIn = new HashMap<>();
  /** The stops and starts that have completed outside of loops. */
  private final List<ChangeAttempt> outsideLoops = new ArrayList<>();
  /** By item, its last change if that is unknown. */
  private final Map<Place, Suspect> suspects = new HashMap<>();

  static Set<String> items(Place place, String node) {
    return place.itemNames().takeWhile(name -> !name.equals(node)).collect(Collectors.toSet());
  }

  static boolean overlap(Set<String> some, Set<String> others) {
    return some.containsAll(others) || others.containsAll(some);
  }

  /** A change in the work on this node has begun. */
  void began(ChangeAttempt change, String node) {
    var transition = transition(change, node);
    if (!change.key.isOfScope()) {
      suspects.remove(change.branch);
    }
    if (transition == Transition.MAY_STOP || transition == Transition.MAY_STOP_OR_START) {
      suspects.put(change.branch, new Suspect(change, node));
    }
    if (transition.beginsOutage() && !outsideLoops.isEmpty() && !outsideLoops.getLast().server().equals(node)) {
      // Outside of loops, only the next server's stop shows that the work on one has ended.
      outsideLoops.getLast().isPresumedOver |= outsideLoops.getLast().intent.meaning().transition().isStart();
    }
    if (transition != Transition.NONE) {
      add(new Step(change, transition), subject(change, transition, node));
    }
  }

  /** A scope is about a setting, unless it is marked, or stops the server whose turn it is. What it restores begins no outage. */
  private static Transition transition(ChangeAttempt change, String node) {
    var meaning = change.intent.meaning();
    var transition = meaning.transition();
    if (!change.key.isOfScope() || meaning.isDisrupts()) {
      return transition;
    }
    if (transition.isStart()) {
      return Transition.STARTS;
    }
    boolean stopsOwn = transition == Transition.STOPS && change.node.equals(node)
        && change.actsOn().equals(Optional.of(node)) && change.hasBegun();
    return stopsOwn || transition == Transition.MAY_STOP_OR_START ? transition : Transition.NONE;
  }

  /** A start without a marked target is for a server that this item has stopped: on the node that runs it, or else on the only such node. */
  private String subject(ChangeAttempt change, Transition transition, String node) {
    if (change.intent.target().isPresent()) {
      return change.intent.target().get();
    }
    if (!change.branch.isItem() || (transition != Transition.STARTS && transition != Transition.MAY_STOP_OR_START)) {
      return node;
    }
    var stopped = begunIn.getOrDefault(change.branch, List.of()).stream().distinct().filter(this::isDown).toList();
    return change.actsOn().filter(stopped::contains)
        .orElse(stopped.size() == 1 && !isDown(node) ? stopped.getFirst() : node);
  }

  private void add(Step step, String node) {
    var key = step.change.key;
    boolean isOwnTurn = key.itemNames().anyMatch(node::equals);
    // A mark that names the node from another's turn says nothing of its items.
    var items = isOwnTurn || step.change.intent.target().isEmpty() ? items(key, node) : Set.<String>of();
    var id = step.change.serverId();
    if (id.isNamed() && step.transition.beginsOutage()) {
      // The check of this server also settles the unknown commands before its stop.
      identify(node, id, server -> !server.id.isNamed() && server.items.equals(items) && !server.state().isOutage());
    }
    var concerned = of(node).filter(server -> overlap(server.items, items) && server.id.overlaps(id)).toList();
    if (key.isOfScope() && !step.transition.beginsOutage()) {
      concerned.stream().filter(server -> server.state().isOutage()).forEach(server -> server.steps.add(step));
      return;
    }
    concerned.forEach(server -> server.steps.add(step));
    if (step.transition.beginsOutage()) {
      begunIn.computeIfAbsent(step.change.branch, item -> new ArrayList<>()).add(node);
    }
    if (concerned.isEmpty()
        || (step.transition.beginsOutage()
            && concerned.stream().noneMatch(server -> server.items.equals(items) && server.id.equals(id)))) {
      servers.computeIfAbsent(node, name -> new ArrayList<>())
          .add(new Server(node, id, items, new ArrayList<>(List.of(step))));
    }
  }

  private void identify(String node, ServerId id, Predicate<Server> isIt) {
    Optional.ofNullable(servers.get(node)).ifPresent(all -> all
        .replaceAll(server -> isIt.test(server) ? new Server(node, id, server.items, server.steps) : server));
  }

  /** Takes a server that starts for the first time for the stopped one of its name, and returns that one's former ID. */
  Optional<ServerId> move(String node, ServerId to) {
    var from = of(node).filter(server -> server.id.name().equals(to.name()) && server.state().lacksStart())
        .map(Server::id).findFirst();
    from.ifPresent(id -> identify(node, to, server -> server.id.equals(id)));
    return from;
  }

  void held(Entry.Gate gate) {
    var place = gate.place();
    if (gate.meaning() == CheckMeaning.STOPPED) {
      var suspect = suspects.remove(place.branch());
      if (suspect != null && suspect.change.key.isBefore(place) && !suspect.change.key.isOfScope()) {
        add(new Step(suspect.change, Transition.STOPS), suspect.node);
      }
    } else if (gate.findsUp()) {
      Stream.concat(place.itemNames(), begunIn.getOrDefault(place.branch(), List.of()).stream())
          .forEach(node -> {
            end(node, server -> isEndedInOlderJournal(server, place));
            of(node).flatMap(Server::sent).map(Step::change)
                .filter(change -> !place.isBefore(change.key) && !LibrarySource.contains(change.intent.where()))
                .forEach(change -> change.isPresumedOver = true);
          });
    }
  }

  /** Up to 0.3.0, only a marked outage got a {@link Moment.Up}. */
  private static boolean isEndedInOlderJournal(Server server, Place check) {
    return server.steps.stream().map(step -> step.change.intent.meaning())
        .allMatch(meaning -> meaning.onServer().isEmpty() && !meaning.isDisrupts())
        && server.outage().filter(outage -> outage.concerns(check) && outage.state().isUpAfter(Proof.WAIT)).isPresent();
  }

  void wentDown(String node) {
    of(node).filter(server -> server.state() == Availability.IN_DOUBT).flatMap(Server::sent).reduce((one, next) -> next)
        .ifPresent(last -> add(new Step(last.change, Transition.DISRUPTS), node));
  }

  void up(Moment.Up up) {
    end(up.node(), server -> up.items().map(items -> server.items.equals(Set.copyOf(items))).orElse(true)
        && up.server().map(server.id::equals).orElse(true));
  }

  /** The work on a node has ended. That settles its unknown commands, but no outage. */
  void finished(String node) {
    end(node, server -> !server.state().isOutage());
    of(node).filter(server -> server.state().isUpAfter(Proof.WAIT)).flatMap(Server::sent)
        .forEach(step -> step.change.isPresumedOver = true);
  }

  /** A change outside of loops is a work of its own. */
  void completedOutsideLoops(ChangeAttempt change) {
    change.actsOn().ifPresent(node -> end(node, server -> !server.state().isOutage()
        && server.sent().allMatch(step -> step.change.key.equals(change.key))));
    var meaning = change.intent.meaning();
    if (change.actsOn().isPresent() && (meaning.takesDown() || meaning.transition().isStart())) {
      outsideLoops.add(change);
    }
  }

  private void end(String node, Predicate<Server> isUp) {
    servers.computeIfPresent(node, (name, all) -> all.removeIf(isUp) && all.isEmpty() ? null : all);
  }

  void allUp(Moment.AllUp up) {
    List.copyOf(servers.keySet())
        .forEach(node -> end(node, server -> !up.except().contains(new Moment.AllUp.Unasked(node, server.id))));
  }

  private Stream<Server> of(String node) {
    return servers.getOrDefault(node, List.of()).stream();
  }

  Stream<Outage> on(String node) {
    return of(node).flatMap(server -> server.outage().stream());
  }

  boolean isDown(String node) {
    return on(node).anyMatch(outage -> outage.state().isOutage());
  }

  /** Whether a server that this change is for may be running, although it isn't known to be up. */
  boolean mayServe(ChangeAttempt change) {
    return on(change.server()).anyMatch(
        outage -> outage.mayServe() && outage.concerns(change.key) && outage.server().overlaps(change.serverId()));
  }

  Stream<Outage> all() {
    return servers.keySet().stream().flatMap(this::on);
  }

  /** The changes since which a server may be down, also because a check has failed on them. */
  Stream<ChangeAttempt> changes() {
    return Stream.concat(servers.keySet().stream().flatMap(this::of).flatMap(Server::sent).map(Step::change)
        .sorted(Comparator.comparingInt(change -> change.index)),
        outsideLoops.stream().filter(change -> change.isDoubted && change.isUnchecked));
  }
}

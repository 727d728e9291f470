package dev.upg.run.history;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The places that a journal has mentioned. Not thread-safe. */
final class PlaceTree {
  private final PlaceState root = new PlaceState(Place.ROOT);

  /** Adds the place if it is new. */
  PlaceState at(Place place) {
    var state = root;
    for (var step : place.steps()) {
      state = state.enter(step);
    }
    return state;
  }

  /** The known places on the way to one, from the root to itself. */
  List<PlaceState> path(Place place) {
    var path = new ArrayList<>(List.of(root));
    for (var step : place.steps()) {
      var child = path.getLast().child(step);
      if (child.isEmpty()) {
        break;
      }
      path.add(child.get());
    }
    return path;
  }

  Optional<PlaceState> find(Place place) {
    return Optional.of(path(place).getLast()).filter(state -> state.place.depth() == place.depth());
  }

  boolean is(Place place, Predicate<PlaceState> test) {
    return find(place).filter(test).isPresent();
  }

  /** A place and all inside it. */
  List<PlaceState> under(Place place) {
    return find(place).map(PlaceState::all).orElse(List.of());
  }

  /** The attempts at a place and inside it. */
  Stream<ChangeAttempt> attempts(Place place) {
    return under(place).stream().flatMap(state -> state.attempts.stream());
  }

  List<PlaceState> all() {
    return root.all();
  }

  /** Takes over what another tree has under a place. */
  void replace(Place place, PlaceTree other) {
    var parent = root;
    for (var step : place.parent().steps()) {
      if (parent.child(step).isEmpty()) {
        parent.put(new PlaceState(parent.place.then(step)));
      }
      parent = parent.enter(step);
    }
    parent.put(other.find(place).orElseGet(() -> new PlaceState(place)));
  }

  /** A resume no longer replays what is under a place. Saved values stay until their scope is restored, and so do the lists that lead to it. */
  void forget(Place place) {
    for (var state : under(place)) {
      if (state.answer != null && !isSavedValue(state.place)) {
        state.answer = null;
      }
      state.doneAt = PlaceState.NEVER;
      state.rescue = null;
      if (state.list != null && state.all().stream().allMatch(inner -> inner.scope == null)) {
        state.list = null;
      }
    }
  }

  boolean isSavedValue(Place key) {
    return path(key).stream().anyMatch(state -> state.scope != null && !key.after(state.place.depth()).isOfScope());
  }

  /** Whether a place, or anything around it, has completed. */
  boolean isFinished(Place place) {
    return path(place).stream().anyMatch(PlaceState::isDone);
  }

  /** The item of the innermost loop over nodes, or else the outermost that holds one; the root outside of those. */
  Place work(Place place) {
    var path = path(place);
    return path.reversed().stream()
        .filter(loop -> loop.planned != null && loop.place.depth() < place.depth()
            && place.steps().get(loop.place.depth()) instanceof Step.Item)
        .findFirst().map(loop -> place.first(loop.place.depth() + 1))
        .or(() -> path.stream().filter(item -> item.holder != null).findFirst().map(item -> item.place))
        .orElse(Place.ROOT);
  }

  /** The node of that work; may be empty. */
  String node(Place place) {
    var work = work(place);
    return find(work).map(item -> item.holder).or(work::itemName).orElse("");
  }

  /** The changes that rely on a check. Those that a later check makes in order to pass rely only on a stopped server. */
  Stream<PlaceState> relyingOn(Place check) {
    boolean isOfStop = is(check, state -> state.check != null && state.check.gate().meaning() == CheckMeaning.STOPPED);
    return path(check.parent()).stream().flatMap(block -> block.children().stream())
        .filter(statement -> check.isBefore(statement.place)).flatMap(statement -> statement.all().stream())
        .filter(state -> state.change().filter(change -> check.isSameBranch(state.place) && !state.place.isOfScope()
            && (isOfStop || change.intent.within().filter(wait -> !check.isUnder(wait)).isEmpty())).isPresent());
  }

  /** Whether one of those has completed. */
  boolean isActedOn(Place check) {
    return relyingOn(check).anyMatch(change -> change.answer != null);
  }

  /** Whether a check waits for a server to be gone: by its own meaning, or because it directly follows a stop and isn't about health. */
  boolean provesStopped(Entry.Gate gate) {
    var branch = gate.place().branch();
    return gate.meaning() == CheckMeaning.STOPPED || (gate.meaning() != CheckMeaning.HEALTHY && changes(under(branch))
        .filter(change -> change.key().branch().equals(branch)
            && (change.key().isBefore(gate.place()) || change.key().isUnder(gate.place())))
        .reduce((earlier, later) -> later)
        .filter(change -> change.meaning().kind() == ChangeMeaning.Kind.STOPS && !change.meaning().isMarked())
        .isPresent());
  }

  /** The scopes that a {@code with} has ever entered, in the order in which it first reached them. */
  List<Place> scopesOf(Place with) {
    return find(with).stream().flatMap(state -> state.children().stream()).filter(scope -> scope.wasEntered)
        .map(scope -> scope.place).toList();
  }

  /** The blocks around a place whose {@code with} has entered a scope, the outermost first. Any other is a plain block. */
  List<Place> scopedBlocks(Place place) {
    return place.around(Step.Part.BODY::equals).stream().filter(body -> !scopesOf(body.parent()).isEmpty()).toList();
  }

  /** The innermost of those around a check that has lapsed. An edit may have removed its scopes since. */
  Place lapsedBlock(Place gate) {
    var blocks = scopedBlocks(gate);
    return (blocks.isEmpty() ? gate.around(Step.Part.BODY::equals) : blocks).getLast();
  }

  /** Whether a scope around a check has been left since its verdict, after its block had completed. */
  boolean isLeftAfter(Place gate) {
    return find(gate).map(state -> state.check)
        .filter(check -> path(gate).stream().anyMatch(block -> block.leftAt > check.index())).isPresent();
  }

  /** In the order of their last attempts. */
  static Stream<Entry.Intent> changes(Collection<PlaceState> places) {
    return places.stream().flatMap(state -> state.change().stream()).sorted(Comparator.comparingInt(one -> one.index))
        .map(attempt -> attempt.intent);
  }
}

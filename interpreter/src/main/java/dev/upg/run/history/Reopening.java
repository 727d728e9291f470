package dev.upg.run.history;

import dev.upg.run.history.PlaceState.Check;
import dev.upg.run.history.PlaceState.Leaving;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.Step;
import dev.upg.run.journal.Step.Part;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The only rules by which something completed runs again.
 *
 * <ul>
 * <li>A change that is to run again reopens the statements around it, and voids the probes and checks after it.
 * <li>A scope that was left before the end of its block is entered again, and the checks that no change has relied on are repeated.
 * <li>Work that was rolled back starts over, with its values from before its first change.
 * </ul>
 */
record Reopening(PlaceTree tree) {
  void dropped(Entry.Dropped dropped, int index) {
    var place = dropped.place();
    var why = dropped.why();
    var inside = tree.under(place);
    if (why == Reason.ROLLED_BACK) {
      rolledBack(place, index);
    } else {
      tree.forget(place);
      if (place.endsWith(Step.Scope.class::isInstance)) {
        tree.at(body(place)).doneAt = PlaceState.NEVER;
      }
      apply(why, tree.at(place));
      handlersEnded(place, why);
    }
    for (var state : inside) {
      state.isUndone |= state.isOpen() && (why == Reason.UNDONE || why == Reason.ROLLED_BACK);
      for (var attempt : state.attempts) {
        attempt.isVoid = true;
        attempt.droppedAt = index;
        // A command that was rolled back may still be running.
        if (attempt.outcome == Change.Outcome.UNKNOWN && why != Reason.UNDONE && why != Reason.ROLLED_BACK) {
          attempt.end(Change.Outcome.FAILED, dropped.at(), why.word(), index);
        }
      }
    }
  }

  private void apply(Reason why, PlaceState state) {
    switch (why) {
      case NOT_SENT, NOT_STARTED -> {
      }
      case LAST_CHECK -> {
        state.isAskedAgain |= tree.isLeftAfter(state.place);
        state.check = null;
        returnTo(state.place);
      }
      case SCOPES_FIRST -> {
        state.isAskedAgain = false;
        reopen(state.place);
      }
      case OTHERS_FIRST -> returnTo(state.place);
      case MOVED -> state.lastAttempt().ifPresent(attempt -> attempt.isSuperseded = true);
      default -> repeat(state.place, why == Reason.UNDONE);
    }
  }

  private void handlersEnded(Place place, Reason why) {
    var attempt = place.endsWith(Part.ALWAYS::equals) ? place.parent() : place;
    if ((!attempt.equals(place) || why == Reason.UNDONE)
        && tree.under(attempt.then(Part.ALWAYS)).stream().noneMatch(PlaceState::isIncomplete)) {
      tree.at(attempt).isCleanedUp = true;
    }
    if (place.endsWith(step -> step == Part.ALWAYS || step == Part.RESCUE)) {
      tree.under(place).forEach(item -> item.isUnfinished = false);
    }
  }

  static Place body(Place scope) {
    return scope.parent().then(Part.BODY);
  }

  /** A scope was restored before the end of its block. */
  void withdraw(Place scope) {
    for (var state : tree.under(scope)) {
      state.attempts.forEach(attempt -> attempt.isWithdrawn = true);
      dropResults(state);
    }
    tree.forget(scope);
    var body = body(scope);
    for (var state : tree.under(body)) {
      if (state.check != null && !tree.isActedOn(state.place) && tree.path(state.place).stream()
          .noneMatch(item -> item.place.isItem() && item.place.isUnder(body) && item.isDone())) {
        checkAgain(state.place);
      }
    }
  }

  /** A scope whose {@code leave} didn't end after a failure is entered and left again. */
  void stopLeaving(PlaceState scope) {
    if (scope.leaving == Leaving.AFTER_FAILURE) {
      tree.forget(scope.place.then(Part.ENTER));
      tree.forget(scope.place.then(Part.LEAVE));
    }
    scope.leaving = Leaving.NO;
  }

  void checkAgain(Place gate) {
    returnTo(gate);
    for (var state : tree.under(gate)) {
      var probe = state.probe;
      if (probe != null && !probe.isPinned && probe.isCheck() && probe.owner().equals(gate)) {
        state.answer = null;
      }
    }
  }

  private static void dropResults(PlaceState state) {
    state.firstResult = PlaceState.NEVER;
    state.lastResult = PlaceState.NEVER;
  }

  private OptionalInt firstResult(Place place) {
    return tree.under(place).stream().mapToInt(state -> state.firstResult).filter(at -> at != PlaceState.NEVER).min();
  }

  /** The initial checks run again too. Scopes that are in force stay. */
  private void rolledBack(Place item, int index) {
    int first = firstResult(item).orElse(index);
    for (var state : tree.under(item)) {
      var path = tree.path(state.place);
      var probe = state.probe;
      boolean isInitialValue = probe != null && !probe.isPinned && probe.index < first
          && path.stream().allMatch(around -> around.check == null);
      if (!isInitialValue && path.stream().allMatch(around -> around.scope == null)) {
        state.answer = null;
      }
      if (probe != null) {
        probe.isPinned |= state.answer == null;
      }
    }
    for (var state : tree.under(item)) {
      // Inner items that the rollback touched were reopened by the entries before this one.
      if (!state.place.isItem() || state.place.equals(item) || firstResult(state.place).isEmpty()) {
        state.doneAt = PlaceState.NEVER;
      }
      state.rescue = null;
      state.check = null;
      state.isPendingRepeat = false;
    }
    reopen(item);
  }

  /** The changes under a place run again, and so do the checks after them, unless a change that stays has followed and they didn't confirm them. */
  private void repeat(Place place, boolean isRollback) {
    var first = firstResult(place);
    for (var state : tree.under(place)) {
      boolean hasBegun = state.attempts.stream().anyMatch(ChangeAttempt::hasBegun);
      state.isRepeated |= hasBegun;
      // After a rollback the earlier probes stay, because the node may be half rolled back.
      if (!isRollback) {
        state.isPendingRepeat |= hasBegun && !state.place.isIn(Part.ALWAYS) && !state.place.isIn(Part.RESCUE);
        dropResults(state);
      }
    }
    if (first.isPresent()) {
      voidAfter(place, first.getAsInt());
      reopen(place);
      if (place.endsWith(Step.Scope.class::isInstance)) {
        lapse(body(place), place);
      }
    }
  }

  private void voidAfter(Place place, int index) {
    var all = tree.all();
    // A server that is started again needs its health check again, whatever has followed.
    var health = tree.attempts(place).map(attempt -> attempt.confirmedBy)
        .filter(check -> check != null && tree.is(check, state -> state.check != null && state.check.gate().findsUp()))
        .collect(Collectors.toSet());
    Predicate<Place> isClosed = check -> !health.contains(check) && tree.isActedOn(check);
    for (var state : all) {
      var probe = state.probe;
      if (probe != null && !probe.isPinned && probe.index > index && dependsOn(probe.owner(), place)) {
        if (!probe.isCheck()) {
          probe.isOutdated = true;
        } else if (!isClosed.test(probe.owner())) {
          probe.isPinned = true;
          state.answer = null;
        }
      }
    }
    for (var state : all) {
      var check = state.check;
      if (check != null && check.index() > index && dependsOn(state.place, place)
          && !(check.held() && isClosed.test(state.place))) {
        state.doneAt = PlaceState.NEVER;
        if (check.held()) {
          state.check = null;
          if (!state.place.isIn(Part.LEAVE)) {
            reopen(state.place);
          }
        }
      }
    }
  }

  /** Whether a later entry belongs to the work on the same node, or to a block around the place. */
  private boolean dependsOn(Place later, Place place) {
    var work = tree.work(place);
    return later.isUnder(place) || place.isUnder(later.branch()) || (work.isItem() && work.equals(tree.work(later)));
  }

  /** The statements around a place are no longer complete. */
  void returnTo(Place place) {
    for (var state : tree.path(place)) {
      state.doneAt = PlaceState.NEVER;
      tree.find(state.place.outcome()).ifPresent(outcome -> outcome.answer = null);
    }
  }

  /** The run has to reach a place again, with the scopes around it in force, and with what was checked in them. */
  void reopen(Place place) {
    returnTo(place);
    for (var body : tree.scopedBlocks(place.parent())) {
      var scopes = tree.at(body.parent()).children().stream()
          .filter(scope -> scope.place.endsWith(Step.Scope.class::isInstance)).flatMap(scope -> scope.all().stream())
          .toList();
      boolean isRestored = scopes.stream().allMatch(state -> state.scope == null);
      for (var state : scopes) {
        state.leaving = state.leaving == Leaving.NO ? Leaving.NO : Leaving.AFTER_FAILURE;
        if (isRestored) {
          state.answer = null;
          state.doneAt = PlaceState.NEVER;
          state.rescue = null;
        }
      }
      if (isRestored || scopes.stream().anyMatch(state -> state.leaving != Leaving.NO)) {
        lapse(body, place);
      }
    }
  }

  /** A finished scope is entered again: its last checks are repeated, and those before the place that make their own changes, such as a drain. */
  private void lapse(Place body, Place place) {
    for (var state : tree.under(body)) {
      var check = state.check;
      var gate = state.place;
      if (check != null && check.held() && place.isUnder(gate.branch()) && !place.isUnder(gate)
          && !gate.after(body.depth()).isOfScope()
          && (!tree.isActedOn(gate) || (!tree.provesStopped(check.gate()) && !place.isBefore(gate)
              && PlaceTree.changes(state.all()).findAny().isPresent()))) {
        checkAgain(gate);
        state.check = new Check(check.gate().revised(check.gate().at(), Entry.Gate.Verdict.LAPSED), check.index());
      }
    }
  }
}

package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides which recorded probes a resume answers from the journal. A value is kept once a change has begun that can use it, or while a scope
 * that can use it is in force. A check is kept only once a later change has completed.
 */
final class KeptProbes {
  private final PlaceTree tree;
  private final boolean probesAgain;
  private final Map<Place, List<PlaceState>> changes = new HashMap<>();
  private final Map<Place, Integer> lastResults = new HashMap<>();
  private final Map<Place, List<PlaceState>> repeats = new HashMap<>();

  /** @param probesAgain whether values are probed again that only a failed change depended on */
  KeptProbes(PlaceTree tree, boolean probesAgain) {
    this.tree = tree;
    this.probesAgain = probesAgain;
  }

  /** Call after the last entry. */
  void forgetOthers() {
    for (var state : tree.all()) {
      if (state.probe != null && !state.probe.isPinned && !isKept(state.probe)) {
        state.answer = null;
      }
    }
  }

  /** The changes and skipped statements under a place. */
  private Stream<PlaceState> changesUnder(Place place) {
    return changes.computeIfAbsent(place, absent -> tree.under(place).stream()
        .filter(state -> !state.attempts.isEmpty() || state.lastResult != PlaceState.NEVER).toList()).stream();
  }

  private int lastResult(Place place) {
    return lastResults.computeIfAbsent(place,
        absent -> changesUnder(place).mapToInt(change -> change.lastResult).max().orElse(PlaceState.NEVER));
  }

  private boolean isKept(PlaceState.Probe probe) {
    var look = probe.look;
    var block = probe.owner();
    // Only the changes of its own function can use a value that a repeat there gets afresh, even if a `let` of the caller takes the result.
    var function = repeats
        .computeIfAbsent(block, absent -> changesUnder(block).filter(change -> change.isRepeated).toList())
        .stream().filter(change -> !probe.isCheck() && isProbedAgain(look, change))
        .flatMap(change -> change.place.around(Step.Call.class::isInstance).reversed().stream().limit(1))
        .min(Comparator.comparingInt(Place::depth));
    var owner = function.filter(call -> call.isUnder(block)).orElse(block);
    var branch = function.isPresent() ? owner : followingBranch(owner.branch());
    if (!probe.isOutdated && ((probe.isClosed && function.isEmpty())
        || lastResult(branch) > probe.index)) {
      return true;
    }
    // A check that failed without probing has rejected a variable.
    if (probe.isCheck() || (probe.isOutdated && (look.is(Entry.Look.Use.VARIABLE) || look.is(Entry.Look.Use.DECISION))
        && tree.under(owner).stream().anyMatch(state -> state.check != null
            && state.check.gate().verdict() == Entry.Gate.Verdict.FAILED && state.check.gate().probes().isEmpty()))) {
      return false;
    }
    var users = changesUnder(owner)
        .filter(change -> change.attempts.stream().anyMatch(one -> one.hasBegun() && one.index > probe.index)
            && (change.isOpen() || !isProbedAgain(look, change)))
        .toList();
    users.forEach(change -> change.keepsValues |= change.isIncomplete());
    return !users.isEmpty() || isSavedByScope(probe, owner);
  }

  /** A scope keeps its arguments until it is restored, even if its {@code enter} has sent nothing. Its block must get the same values. */
  private boolean isSavedByScope(PlaceState.Probe probe, Place owner) {
    return tree.under(owner).stream().anyMatch(state -> state.scope != null && state.scope.index() > probe.index);
  }

  /** The item itself, or the branch around its loop if {@code return} ended that loop. A resume enters such an item again for its value. */
  private Place followingBranch(Place item) {
    return item.depth() > 0 && tree.is(item.parent(), PlaceState::isDone)
        ? followingBranch(item.parent().branch())
        : item;
  }

  /** A change that is safe to repeat, or that the operator wants repeated, gets fresh values in its own function: a process ID, say. An interrupted one stays in its branch. */
  private boolean isProbedAgain(Entry.Look look, PlaceState change) {
    var calls = change.place.around(Step.Call.class::isInstance);
    boolean hasFailed = change.isIncomplete() && !change.isRepeated;
    boolean isRepeat = change.isRepeated
        || (hasFailed && change.change().filter(attempt -> attempt.intent.onResume().equals("rerun")).isPresent());
    boolean isInOwnFunction = !calls.isEmpty() && look.key().isUnder(calls.getLast());
    boolean keepsBranch = (change.isIncomplete() && !hasFailed && change.place.isInBlockOf(look.key()))
        || (isRepeat && isInOwnFunction && leadsToFailedCheck(look, calls.getLast()));
    return (isRepeat && isInOwnFunction && !keepsBranch && !look.is(Entry.Look.Use.NODE)) || (probesAgain && hasFailed);
  }

  /** Another branch might miss a health check that has failed, and leave the server down. */
  private boolean leadsToFailedCheck(Entry.Look look, Place function) {
    return look.is(Entry.Look.Use.DECISION) && tree.under(function).stream()
        .anyMatch(state -> state.check != null && state.check.gate().verdict() == Entry.Gate.Verdict.FAILED
            && state.check.gate().meaning().suggestsUp() && look.key().isSameBranch(state.place));
  }
}

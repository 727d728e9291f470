package dev.upg.run.journal;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Decides which recorded probes a resume answers from the journal. A value is kept once a change has begun that can use it. A check is kept only
 * once a later change has completed.
 */
final class KeptProbes {
  /** The index of each probe's entry, unless its answer is kept in any case. */
  final Map<Place, Integer> probedAt = new HashMap<>();
  /** Values from after a change that is to run again: only work that has begun with them keeps them. */
  final Set<Place> outdated = new HashSet<>();
  /** Values in a completed block. Its scope may already be restored, so they are not probed again. */
  final Set<Place> closed = new HashSet<>();
  private final History history;
  private final Attempts attempts;
  private final boolean probesAgain;

  KeptProbes(History history, Attempts attempts, boolean probesAgain) {
    this.history = history;
    this.attempts = attempts;
    this.probesAgain = probesAgain;
  }

  void probed(Entry.Look look, int index) {
    outdated.remove(look.key());
    closed.remove(look.key());
    if (!look.key().endsWith(Step.Global.class::isInstance)) {
      probedAt.put(look.key(), index);
    }
  }

  /** Call after the last entry. */
  void forgetOthers() {
    probedAt.forEach((key, index) -> {
      if (!isKept(Objects.requireNonNull(history.probes.get(key)), index)) {
        history.answers.remove(key);
      }
    });
  }

  private boolean isKept(Entry.Look look, int index) {
    var block = look.owner().orElse(look.key());
    // Only the changes of its own function can use a value that a repeat there gets afresh, even if a `let` of the caller takes the result.
    var functions = attempts.repeated.stream()
        .filter(key -> !look.is(Entry.Look.Use.CHECK) && key.isUnder(block) && isProbedAgain(look, key))
        .map(key -> key.around(Step.Call.class::isInstance).getLast()).toList();
    boolean isFresh = !functions.isEmpty();
    var owner = functions.stream().min(Comparator.comparingInt(Place::depth)).filter(call -> call.isUnder(block))
        .orElse(block);
    var branch = isFresh ? owner : followingBranch(owner.branch());
    if (!outdated.contains(look.key()) && ((closed.contains(look.key()) && !isFresh)
        || attempts.changes.stream()
            .anyMatch(change -> change.getValue() > index && change.getKey().isUnder(branch)))) {
      return true;
    }
    // A check that failed without probing has rejected a variable.
    if (outdated.contains(look.key()) && look.is(Entry.Look.Use.VARIABLE)
        && history.gates.values().stream().map(History.Judged::gate)
            .anyMatch(gate -> gate.verdict() == Entry.Gate.Verdict.FAILED && gate.probes().isEmpty()
                && gate.place().isUnder(owner))) {
      return false;
    }
    var users = attempts.begun.stream().filter(attempt -> attempt.getValue() > index).map(Map.Entry::getKey)
        .filter(key -> !look.is(Entry.Look.Use.CHECK) && key.isUnder(owner)
            && (history.open.containsKey(key) || !isProbedAgain(look, key)))
        .toList();
    users.stream().filter(attempts.incomplete::contains).forEach(history.keepingValues::add);
    return !users.isEmpty();
  }

  /** The item itself, or the branch around its loop if {@code return} ended that loop. A resume enters such an item again for its value. */
  private Place followingBranch(Place item) {
    return item.depth() > 0 && history.isDone(item.parent()) ? followingBranch(item.parent().branch()) : item;
  }

  /** A change that is safe to repeat, or that the operator wants repeated, gets fresh values in its own function: a process ID, say. An interrupted one stays in its branch. */
  private boolean isProbedAgain(Entry.Look look, Place change) {
    var calls = change.around(Step.Call.class::isInstance);
    boolean hasFailed = attempts.incomplete.contains(change) && !attempts.repeated.contains(change);
    boolean isRepeat = attempts.repeated.contains(change)
        || (hasFailed && history.intent(change).filter(intent -> intent.onResume().equals("rerun")).isPresent());
    boolean keepsBranch = attempts.incomplete.contains(change) && !hasFailed && change.isInBlockOf(look.key());
    boolean isInOwnFunction = !calls.isEmpty() && look.key().isUnder(calls.getLast());
    return (isRepeat && isInOwnFunction && !keepsBranch && !look.is(Entry.Look.Use.NODE)) || (probesAgain && hasFailed);
  }
}

package dev.upg.run.journal;

import dev.upg.run.journal.Entry.Intent;
import dev.upg.run.journal.Step.Part;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a journal into a {@link History}.
 *
 * <ul>
 * <li>A completed change is answered from the journal.
 * <li>{@link KeptProbes} decides about probes.
 * <li>A scope that was left before the end of its block is entered again. Until it is restored, its saved values are kept.
 * <li>A change that is to run again reopens the statements around it, and voids the probes and checks after it.
 * </ul>
 */
final class HistoryReader {
  private final History history;
  private final Attempts attempts = new Attempts();
  private final KeptProbes kept;
  /** The index of the current entry. */
  private int at = -1;
  /** Scopes that are being left, and whether their blocks completed. */
  private final Map<Place, Boolean> leaving = new LinkedHashMap<>();
  /** Changes with an unknown result that were rolled back: whatever became of them, they run again. */
  private final Set<Place> undone = new HashSet<>();

  HistoryReader(History history, boolean probesAgain) {
    this.history = history;
    this.kept = new KeptProbes(history, attempts, probesAgain);
  }

  void read(List<Entry> entries) {
    entries.forEach(this::take);
    List.copyOf(leaving.keySet()).forEach(this::stopLeaving);
    kept.forgetOthers();
  }

  /** A scope that was being left after a failure is entered and left again. */
  private void stopLeaving(Place scope) {
    if (Boolean.FALSE.equals(leaving.remove(scope))) {
      history.drop(scope.then(Part.ENTER));
      history.drop(scope.then(Part.LEAVE));
    }
  }

  private void take(Entry entry) {
    at++;
    switch (entry) {
      case Intent intent -> began(intent);
      case Entry.Result result -> completed(result.key(), result.answer());
      case Entry.Skipped skipped -> {
        completed(skipped.key(), new Answer.OfCommand(0, "", "", false));
        history.open.keySet().removeIf(key -> key.isUnder(skipped.key()));
        ended(skipped.key());
      }
      case Entry.Failed failed -> history.open.remove(failed.key());
      case Entry.Started job -> history.begunJobs.add(job.job());
      case Entry.Forgotten job -> history.jobs.remove(job.job());
      case Entry.Look look -> {
        history.answers.put(look.key(), look.answer());
        history.probes.put(look.key(), look);
        history.intents.remove(look.key());
        kept.probed(look, at);
      }
      case Entry.Listed list -> {
        history.lists.put(list.place(), list);
        history.earlier.remove(list.place());
      }
      case Entry.Done done -> {
        history.done.add(done.place());
        ended(done.place());
      }
      case Entry.Rescued rescued -> {
        history.rescues.put(rescued.place(), rescued.text());
        ended(rescued.place().parent());
      }
      case Entry.Dropped dropped -> dropped(dropped);
      case Entry.ScopeEntered scope -> {
        // From here on the cluster may hold the scope's own value.
        kept.probedAt.keySet().removeIf(key -> key.isUnder(scope.place()));
        history.scopes.put(scope.place(), scope);
        stopLeaving(scope.place());
        comeBackTo(scope.place());
      }
      case Entry.ScopeLeaving scope -> {
        leaving.put(scope.place(), scope.completed());
        if (scope.completed()) {
          var body = scope.place().parent().then(Part.BODY);
          kept.probedAt.keySet().stream()
              .filter(key -> key.isUnder(body) && !history.probes.get(key).is(Entry.Look.Use.CHECK))
              .forEach(kept.closed::add);
        }
        if (scope.over()) {
          history.done.add(scope.place().parent().then(Part.BODY));
        }
      }
      case Entry.ScopeLeft scope when scope.succeeded() -> left(scope);
      case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.UNSURE -> history.unsure.put(gate.place(), gate);
      case Entry.Gate gate -> {
        history.unsure.remove(gate.place());
        history.gates.put(gate.place(), new History.Judged(gate, at));
        history.askedAgain.remove(gate.place());
        if (gate.verdict() == Entry.Gate.Verdict.LAPSED) {
          checkAgain(gate.place());
        } else if (gate.verdict() == Entry.Gate.Verdict.HELD) {
          ended(gate.place());
        }
      }
      case Entry.Revised revised -> {
        history.isRevised = true;
        // The way to a repeated check may now lead through new commands, which need its scopes.
        history.askedAgain.forEach(this::reopen);
        history.askedAgain.clear();
        history.earlier.addAll(history.intents.keySet());
        history.earlier.addAll(history.lists.keySet());
        history.files.values().removeAll(revised.replacedFiles());
      }
      case Entry.Edited edit when edit.choice() != Entry.Edited.Choice.RERUN -> history.edited.put(edit.key(), edit);
      case Entry.FileRead file -> history.files.put(file.file(), file.sha256());
      case Entry.GivenUp node -> history.givenUp.put(node.node(), node);
      case Entry.Planned loop -> history.planned.put(loop.place(), loop.nodes());
      case Entry.Node node -> history.nodes.put(node.node(), node.state());
      default -> {
      }
    }
  }

  private void began(Intent intent) {
    var key = intent.key();
    Stream.of(undone, attempts.repeated, history.earlier, history.answers.keySet(), history.edited.keySet(),
        history.intents.keySet(), kept.probedAt.keySet()).forEach(keys -> keys.remove(key));
    history.open.put(key, intent);
    history.intents.put(key, intent);
    attempts.incomplete.add(key);
    if (!key.isIn(Part.LEAVE)) {
      history.lastChange = at;
      attempts.begun.add(Map.entry(key, at));
    }
    intent.job().ifPresent(job -> history.jobs.put(job, intent));
    key.items().forEach(item -> history.started.merge(item, 1, Integer::sum));
    // Work that a check, or restoring, repeats as needed can't be left half done.
    key.items().stream().filter(item -> !item.isOfScope() && !key.after(item.depth()).isIn(Part.LEAVE)
        && intent.within().filter(item::isUnder).isEmpty()).forEach(history.unfinished::add);
    history.cleanedUp.removeIf(key::isUnder);
    history.unsure.keySet().removeIf(gate -> !key.isOfScope() && key.isUnder(gate.around(Part.BODY::equals).getLast()));
    // A scope that is entered again has to be left again.
    key.around(Part.ENTER::equals).stream().reduce((outer, inner) -> inner)
        .ifPresent(enter -> history.drop(enter.parent().then(Part.LEAVE)));
  }

  private void completed(Place key, Answer answer) {
    history.open.remove(key);
    attempts.incomplete.remove(key);
    history.pendingRepeats.remove(key);
    if (!undone.remove(key)) {
      history.answers.put(key, answer);
      attempts.changes.add(Map.entry(key, at));
    }
  }

  private void ended(Place place) {
    history.unfinished.removeIf(item -> item.isUnder(place));
  }

  private void left(Entry.ScopeLeft left) {
    var scope = left.place();
    // An interrupted change of `enter` may take effect after `leave`.
    if (!left.completed() && history.open().stream().anyMatch(change -> change.key().isUnder(scope.then(Part.ENTER)))) {
      return;
    }
    leaving.remove(scope);
    history.scopes.remove(scope);
    if (!left.completed()) {
      attempts.changes.removeIf(change -> change.getKey().isUnder(scope));
      attempts.begun.removeIf(attempt -> attempt.getKey().isUnder(scope));
      history.drop(scope);
      var body = scope.parent().then(Part.BODY);
      history.gates.keySet().stream()
          .filter(gate -> gate.isUnder(body)
              && gate.items().stream().noneMatch(item -> item.isUnder(body) && history.isDone(item))
              && !history.isActedOn(gate))
          .forEach(this::checkAgain);
    }
  }

  private void checkAgain(Place gate) {
    comeBackTo(gate);
    kept.probedAt.keySet().stream().filter(key -> key.isUnder(gate) && history.probes.get(key).is(Entry.Look.Use.CHECK)
        && history.probes.get(key).owner().equals(Optional.of(gate))).forEach(history.answers::remove);
  }

  private void dropped(Entry.Dropped dropped) {
    var place = dropped.place();
    if (dropped.is(Entry.Dropped.ROLLED_BACK)) {
      rolledBack(place);
      return;
    }
    history.drop(place);
    if (place.endsWith(Step.Scope.class::isInstance)) {
      history.done.remove(place.parent().then(Part.BODY));
    }
    switch (dropped.why()) {
      case Entry.Dropped.ASKED_AGAIN -> {
        if (history.gates.containsKey(place) && history.isLeftAfter(place)) {
          history.askedAgain.add(place);
        }
        history.gates.remove(place);
        comeBackTo(place);
      }
      case Entry.Dropped.SCOPES_FIRST -> {
        history.askedAgain.remove(place);
        reopen(place);
      }
      case Entry.Dropped.OTHERS_FIRST -> comeBackTo(place);
      case Entry.Dropped.MOVED -> history.intents.remove(place);
      case Entry.Dropped.NEVER_TOLD, Entry.Dropped.NEVER_STARTED -> {
        attempts.begun.reversed().stream().filter(attempt -> attempt.getKey().equals(place)).findFirst()
            .ifPresent(attempts.begun::remove);
        place.items()
            .forEach(item -> history.started.computeIfPresent(item, (same, count) -> count == 1 ? null : count - 1));
        history.unfinished.retainAll(history.started.keySet());
      }
      default -> undo(dropped);
    }
    var attempt = place.endsWith(Part.ALWAYS::equals) ? place.parent() : place;
    if ((!attempt.equals(place) || dropped.is(Entry.Dropped.UNDONE))
        && attempts.incomplete.stream().noneMatch(key -> key.isUnder(attempt.then(Part.ALWAYS)))) {
      history.cleanedUp.add(attempt);
    }
    if (place.endsWith(step -> step == Part.ALWAYS || step == Part.RESCUE)) {
      ended(place);
    }
    if (dropped.is(Entry.Dropped.UNDONE)) {
      history.open.keySet().stream().filter(key -> key.isUnder(place)).forEach(undone::add);
    } else {
      history.open.keySet().removeIf(key -> key.isUnder(place));
    }
  }

  private Optional<Integer> firstChange(Place place) {
    return attempts.changes.stream().filter(change -> change.getKey().isUnder(place)).findFirst()
        .map(Map.Entry::getValue);
  }

  /** The work on a node starts over, with its initial checks. Its values from before, and its scopes that are in force, are kept. */
  private void rolledBack(Place item) {
    int first = firstChange(item).orElse(at);
    history.answers.keySet()
        .removeIf(key -> key.isUnder(item)
            && !(kept.probedAt.getOrDefault(key, at) < first && history.gates.keySet().stream().noneMatch(key::isUnder))
            && history.scopes.keySet().stream().noneMatch(key::isUnder));
    // Inner items that the rollback touched were reopened by the entries before this one.
    var finished = attempts.changes.stream().flatMap(change -> change.getKey().items().stream())
        .filter(inner -> !inner.equals(item)).collect(Collectors.toSet());
    history.done.removeIf(place -> place.isUnder(item) && !finished.contains(place));
    history.rescues.keySet().removeIf(place -> place.isUnder(item));
    kept.probedAt.keySet().removeIf(key -> key.isUnder(item) && !history.answers.containsKey(key));
    history.gates.keySet().removeIf(gate -> gate.isUnder(item));
    history.pendingRepeats.removeIf(key -> key.isUnder(item));
    history.open.keySet().stream().filter(key -> key.isUnder(item)).forEach(undone::add);
    reopen(item);
  }

  /** The changes under a place run again, and so do the checks after them, unless a change that stays has followed. */
  private void undo(Entry.Dropped dropped) {
    var place = dropped.place();
    var first = firstChange(place);
    var again = attempts.begun.stream().map(Map.Entry::getKey).filter(key -> key.isUnder(place)).toList();
    attempts.repeated.addAll(again);
    if (!dropped.is(Entry.Dropped.UNDONE)) {
      again.stream().filter(key -> !key.isIn(Part.ALWAYS) && !key.isIn(Part.RESCUE))
          .forEach(history.pendingRepeats::add);
      // After a rollback the earlier probes stay: the node may be half rolled back.
      attempts.changes.removeIf(change -> change.getKey().isUnder(place));
    }
    if (first.isEmpty()) {
      return;
    }
    for (var key : List.copyOf(kept.probedAt.keySet())) {
      var look = history.probes.get(key);
      var owner = look.owner().orElse(key);
      if (kept.probedAt.get(key) > first.get() && dependsOn(owner, place)) {
        if (!look.is(Entry.Look.Use.CHECK)) {
          kept.outdated.add(key);
        } else if (!history.isActedOn(owner)) {
          kept.probedAt.remove(key);
          history.answers.remove(key);
        }
      }
    }
    for (var judged : List.copyOf(history.gates.values())) {
      var gate = judged.gate().place();
      if (judged.at() > first.get() && dependsOn(gate, place) && !(judged.held() && history.isActedOn(gate))) {
        history.done.remove(gate);
        if (judged.held() && history.gates.remove(gate, judged) && !gate.isIn(Part.LEAVE)) {
          reopen(gate);
        }
      }
    }
    reopen(place);
    if (place.endsWith(Step.Scope.class::isInstance)) {
      lapse(place.parent().then(Part.BODY), place);
    }
  }

  /** Whether a later entry belongs to the work on the same node, or to a block around the place. */
  private boolean dependsOn(Place later, Place place) {
    return later.isUnder(place) || place.isUnder(later.branch())
        || nodeItem(place).isPresent() && nodeItem(place).equals(nodeItem(later));
  }

  private Optional<Place> nodeItem(Place place) {
    return place.items().reversed().stream().filter(item -> history.planned.containsKey(item.parent())).findFirst();
  }

  private void comeBackTo(Place place) {
    history.done.removeIf(place::isUnder);
    place.around(Step.Statement.class::isInstance).forEach(statement -> history.answers.remove(statement.outcome()));
  }

  /** The run has to reach a place again, with the scopes around it in force, and with what was checked in them. */
  private void reopen(Place place) {
    comeBackTo(place);
    for (var body : place.parent().around(Part.BODY::equals)) {
      Predicate<Place> isOfScopes = key -> key.isUnder(body.parent()) && key.depth() >= body.depth()
          && key.steps().get(body.depth() - 1) instanceof Step.Scope;
      leaving.replaceAll((scope, completed) -> completed && !isOfScopes.test(scope));
      if (history.scopes.keySet().stream().noneMatch(isOfScopes)) {
        Stream.of(history.answers.keySet(), history.done, history.rescues.keySet())
            .forEach(keys -> keys.removeIf(isOfScopes));
      }
      if (leaving.keySet().stream().anyMatch(isOfScopes) || history.scopes.keySet().stream().noneMatch(isOfScopes)) {
        lapse(body, place);
      }
    }
  }

  /** A finished scope is entered again: its last checks are repeated, and those before the place that make their own changes, such as a drain. */
  private void lapse(Place body, Place place) {
    history.gates.replaceAll((gate, judged) -> {
      boolean isConcerned = judged.held() && gate.isUnder(body) && place.isUnder(gate.branch()) && !place.isUnder(gate)
          && !gate.after(body.depth()).isOfScope();
      return isConcerned && (!history.isActedOn(gate)
          || !history.provesStopped(judged.gate()) && !place.isBefore(gate)
              && history.intents.keySet().stream().anyMatch(key -> key.isUnder(gate)))
                  ? lapsed(judged)
                  : judged;
    });
  }

  private History.Judged lapsed(History.Judged judged) {
    var gate = judged.gate();
    checkAgain(gate.place());
    return new History.Judged(gate.revised(gate.at(), Entry.Gate.Verdict.LAPSED), judged.at());
  }
}

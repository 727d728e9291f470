package dev.upg.run.journal;

import dev.upg.run.journal.Entry.Intent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Goes through a journal in its order, and leaves in the {@link History} what counts of it. */
final class HistoryReader {
  /** The part of a {@code with} that its scopes are around. */
  private static final String BODY = "/body/";

  private final History history;
  /** How many entries were before. */
  private int count;
  /** What was looked up, and what was changed, with how many entries were before it. */
  private final Map<String, Integer> looks = new TreeMap<>();
  private final List<Map.Entry<String, Integer>> changes = new ArrayList<>();
  /** Scopes that are being left, and whether their blocks came to their end. */
  private final Map<String, Boolean> leaving = new LinkedHashMap<>();
  /** Changes with an unknown end whose {@code try} was undone: whatever became of them, they are made again. */
  private final Set<String> undone = new HashSet<>();

  HistoryReader(History history) {
    this.history = history;
  }

  void take(Entry entry) {
    int at = count++;
    switch (entry) {
      case Intent intent -> {
        undone.remove(intent.key());
        history.open.put(intent.key(), intent);
        history.lastChange = History.isLeaving(intent.key()) ? history.lastChange : at;
        history.made.put(intent.key(), intent);
        enteredAnew(intent.key());
        history.earlier.remove(intent.key());
        history.answers.remove(intent.key());
        intent.job().ifPresent(job -> history.jobs.put(job, intent));
        History.items(intent.key()).forEach(item -> history.started.merge(item, 1, Integer::sum));
      }
      case Entry.Result(var time, var key, var answer) -> {
        history.open.remove(key);
        if (!undone.remove(key)) {
          history.answers.put(key, answer);
          looks.remove(key);
          changes.add(Map.entry(key, at));
        }
      }
      case Entry.Revised revised -> {
        history.earlier.putAll(history.made);
        history.unsure.addAll(revised.unsure());
      }
      case Entry.Started begun -> history.begunJobs.add(begun.job());
      case Entry.Forgotten forgotten -> history.jobs.remove(forgotten.job());
      case Entry.Failed failed -> history.open.remove(failed.key());
      case Entry.Skipped(var time, var key, var what, var why) -> {
        history.open.keySet().removeIf(cut -> History.isUnder(cut, key));
        if (!undone.remove(key)) {
          history.answers.put(key, new Answer.OfCommand(0, "", "", false));
          changes.add(Map.entry(key, at));
        }
        history.skipped.add((Entry.Skipped) entry);
      }
      case Entry.Look(var time, var key, var answer) -> {
        history.answers.put(key, answer);
        if (!key.startsWith(Entry.Look.HOME)) {
          looks.put(key, at);
        }
      }
      case Entry.Done done -> history.places.put(done.place(), History.DONE);
      case Entry.Rescued rescued -> history.places.put(rescued.place(), History.RESCUED + rescued.text());
      case Entry.Dropped dropped when dropped.isRolledBack() -> rolledBack(dropped.place());
      case Entry.Dropped dropped -> {
        history.drop(dropped.place());
        if (dropped.isAskedAgain()) {
          // Scopes around it that were left are gone through, and do nothing.
          if (history.gates.containsKey(dropped.place()) && history.isLeftAfter(dropped.place())) {
            history.askedAgain.add(dropped.place());
          }
          history.gates.remove(dropped.place());
          comeBackTo(dropped.place());
        } else if (dropped.isScopesFirst()) {
          history.askedAgain.remove(dropped.place());
          reopen(dropped.place());
        } else if (dropped.isOthersFirst()) {
          comeBackTo(dropped.place());
        } else if (!dropped.isMoved()) {
          undo(dropped);
        }
        if (dropped.isUndone()) {
          history.open.keySet().stream().filter(key -> History.isUnder(key, dropped.place())).forEach(undone::add);
        } else {
          history.open.keySet().removeIf(key -> History.isUnder(key, dropped.place()));
        }
        if (dropped.isNeverTold()) {
          History.items(dropped.place())
              .forEach(item -> history.started.computeIfPresent(item, (same, count) -> count == 1
                  ? null
                  : count - 1));
        }
      }
      case Entry.ScopeEntered scope -> {
        // From here on the cluster may hold the scope's own value.
        looks.keySet().removeIf(key -> History.isUnder(key, scope.place()));
        history.shownScopes.put(scope.place(), scope.shown());
        leaving.remove(scope.place());
        comeBackTo(scope.place());
      }
      case Entry.ScopeLeaving scope -> leaving.put(scope.place(), scope.completed());
      case Entry.ScopeLeft scope -> {
        // A change of the entering that was cut may come into force after the leaving: then that counts as cut, too.
        boolean isSure = scope.completed()
            || history.open.keySet().stream().noneMatch(key -> History.isUnder(key, scope.place() + "/enter"));
        if (scope.succeeded() && isSure) {
          leaving.remove(scope.place());
          history.shownScopes.remove(scope.place());
          if (!scope.completed()) {
            // What was looked up before it is as it was, and may have changed since like anything else.
            changes.removeIf(change -> History.isUnder(change.getKey(), scope.place()));
            history.drop(scope.place());
            askAgainInside(scope.place());
          }
        }
      }
      case Entry.Gate gate -> {
        history.gates.put(gate.place(), new History.Judged(gate.verdict(), at));
        history.askedAgain.remove(gate.place());
      }
      case Entry.VersionSeen seen -> history.versions.add(seen);
      case Entry.Opened ignored -> {
      }
      case Entry.Began ignored -> {
      }
      case Entry.Planned loop -> history.planned.put(loop.place(), loop.nodes());
      case Entry.Node node -> history.nodes.put(node.node(), node.state());
      case Entry.Moment ignored -> {
      }
      case Entry.Ended ignored -> {
      }
    }
  }

  /** What was waited for in a scope, such as that no client is connected, may not be so when it is entered once more. Nodes that are done need no check. */
  private void askAgainInside(String scope) {
    var body = scope.substring(0, scope.lastIndexOf("/scope")) + "/body";
    history.gates.forEach((gate, judged) -> {
      boolean isOver = History.items(gate).stream()
          .anyMatch(item -> History.isUnder(item, body) && history.isDone(item));
      if (!isOver && History.isUnder(gate, body) && changes.stream().noneMatch(change -> change.getValue() > judged.at()
          && !History.isLeaving(change.getKey()) && History.isSameBranch(change.getKey(), gate))) {
        history.places.remove(gate);
        comeBackTo(gate);
      }
    });
  }

  /** Where a scope is entered once more, its leaving is still to come. */
  private void enteredAnew(String change) {
    int enter = change.lastIndexOf("/enter/");
    if (enter > 0) {
      history.drop(change.substring(0, enter) + "/leave");
    }
  }

  /** The work on a node begins anew, with the checks that came first. Its scopes that are in force stay so. */
  private void rolledBack(String item) {
    int first = changes.stream().filter(change -> History.isUnder(change.getKey(), item)).mapToInt(Map.Entry::getValue)
        .findFirst().orElse(count);
    var kept = new HashMap<>(history.answers);
    kept.keySet().removeIf(key -> !History.isUnder(key, item) || !isFromBefore(key, first) && history.shownScopes
        .keySet().stream().noneMatch(scope -> History.isUnder(key, scope)));
    // What the rollback didn't concern of loops inside stays done. What it did has lost that by the entries before this one.
    var done = changes.stream().flatMap(change -> History.items(change.getKey()).stream())
        .filter(inner -> !inner.equals(item) && History.isUnder(inner, item) && history.isDone(inner)).toList();
    history.drop(item);
    history.answers.putAll(kept);
    done.forEach(inner -> history.places.put(inner, History.DONE));
    looks.keySet().removeIf(key -> History.isUnder(key, item) && !kept.containsKey(key));
    history.gates.keySet().removeIf(gate -> History.isUnder(gate, item));
    history.open.keySet().stream().filter(key -> History.isUnder(key, item)).forEach(undone::add);
    reopen(item);
  }

  /** Whether a value was looked up before the first change, and not for a check. */
  private boolean isFromBefore(String key, int first) {
    return looks.getOrDefault(key, count) < first && history.gates.keySet().stream().noneMatch(gate -> History.isUnder(
        key, gate));
  }

  /** What was made under a place is to be made again, so whatever was found good after it has to show that again. */
  private void undo(Entry.Dropped dropped) {
    var place = dropped.place();
    var first = changes.stream().filter(change -> History.isUnder(change.getKey(), place)).findFirst()
        .map(Map.Entry::getValue);
    if (!dropped.isUndone()) {
      // Else what was looked up before the `try` is how its node was before it: by now it may be half rolled back.
      changes.removeIf(change -> History.isUnder(change.getKey(), place));
    }
    if (first.isEmpty()) {
      return;
    }
    var seenSince = looks.entrySet().stream()
        .filter(look -> look.getValue() > first.get() && dependsOn(look.getKey(), place))
        .map(Map.Entry::getKey).toList();
    seenSince.forEach(look -> {
      looks.remove(look);
      history.answers.remove(look);
    });
    var later = history.gates.entrySet().stream().filter(gate -> gate.getValue().at() > first.get()
        && gate.getValue().verdict() == Entry.Gate.Verdict.HELD && dependsOn(gate.getKey(), place))
        .map(Map.Entry::getKey).toList();
    // One that had failed, and whose `else` let the run go on, is asked again, too.
    history.gates.forEach((gate, judged) -> {
      if (judged.at() > first.get() && judged.verdict() == Entry.Gate.Verdict.FAILED && dependsOn(gate, place)) {
        history.places.remove(gate);
      }
    });
    later.forEach(gate -> {
      history.gates.remove(gate);
      history.places.remove(gate);
      if (!History.isLeaving(gate)) {
        reopen(gate);
      }
    });
    reopen(place);
  }

  /** Whether a later entry belongs to the work on the same node, or to a block around the place. Other nodes' work is not affected. */
  private boolean dependsOn(String later, String place) {
    return History.isUnder(later, place) || History.isUnder(History.branch(place), History.branch(later))
        || nodeItem(place).isPresent() && nodeItem(place).equals(nodeItem(later));
  }

  /** The item of the innermost loop over nodes around a place. */
  private Optional<String> nodeItem(String place) {
    return History.items(place).reversed().stream()
        .filter(item -> history.planned.containsKey(item.substring(0, item.lastIndexOf('[')))).findFirst();
  }

  private void comeBackTo(String place) {
    history.places.entrySet()
        .removeIf(around -> around.getValue().equals(History.DONE) && History.isUnder(place, around.getKey()));
  }

  /** The run has to come to a place again, with the scopes around it in force. */
  private void reopen(String place) {
    comeBackTo(place);
    // A scope around it that was left has to be entered anew.
    for (int body = place.indexOf(BODY); body >= 0; body = place.indexOf(BODY, body + 1)) {
      var scopes = place.substring(0, body) + "/scope";
      leaving.replaceAll((scope, completed) -> completed && !scope.startsWith(scopes));
      if (history.shownScopes.keySet().stream().noneMatch(entered -> entered.startsWith(scopes))) {
        history.answers.keySet().removeIf(key -> key.startsWith(scopes));
        history.places.keySet().removeIf(key -> key.startsWith(scopes));
      }
    }
  }

  /** After the last entry. */
  void end() {
    leaving.forEach((place, completed) -> {
      if (!completed) {
        history.drop(place + "/enter");
        history.drop(place + "/leave");
      }
    });
    looks.forEach((key, at) -> {
      var branch = History.branch(key);
      if (changes.stream().noneMatch(change -> change.getValue() > at && History.isUnder(change.getKey(), branch))) {
        history.answers.remove(key);
      }
    });
  }
}

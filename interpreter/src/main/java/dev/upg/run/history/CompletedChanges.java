package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes that had completed and still counted at one moment, in that order. It finds those that may have to run again. */
public final class CompletedChanges {
  private final RunState run;
  private final List<Change> all;
  /** By key, the check that has confirmed a change. */
  private final Map<Place, Place> confirmed = new HashMap<>();

  private final Map<Place, Integer> began = new HashMap<>();

  CompletedChanges(RunState run, List<ChangeAttempt> attempts) {
    var completed = attempts.stream().filter(ChangeAttempt::isCompleted)
        .sorted(Comparator.comparingInt(attempt -> attempt.endIndex)).toList();
    this.run = run;
    this.all = completed.stream().map(attempt -> attempt.change).toList();
    for (var attempt : completed) {
      began.put(attempt.key, attempt.index);
      if (attempt.confirmedBy != null) {
        confirmed.put(attempt.key, attempt.confirmedBy);
      }
    }
  }

  public List<Change> all() {
    return all;
  }

  /** Whether a check in the same item, or like it outside of loops, has confirmed a change. */
  public boolean isConfirmedInPlace(Place change) {
    var check = confirmed.get(change);
    return check != null && check.branch().equals(change.branch()) && !check.isOfScope();
  }

  /** What is in doubt when a check fails: in the work on its node, or everywhere if it has none. */
  public List<Change> unconfirmed(Place check) {
    var work = run.work(check);
    return candidates(check).filter(change -> !confirmed.containsKey(change.key()) && change.key().isUnder(work))
        .toList();
  }

  /**
   * The same with what was confirmed, since somebody may have reverted that: all that was done on the check's node, and what came after that
   * outside of loops. For a check outside of loops, all that was done there, and on the nodes that it names.
   */
  public List<Change> repeatable(Place check, Set<String> named) {
    var node = run.node(check);
    return node.isEmpty()
        ? candidates(check).filter(change -> node(change).isEmpty() || named.contains(node(change))
            || !confirmed.containsKey(change.key())).toList()
        : candidates(check).dropWhile(change -> !node(change).equals(node))
            .filter(change -> node(change).isEmpty() || node(change).equals(node)).toList();
  }

  /**
   * What a rollback may have undone: all that was done on the machines where it changed something, except for the work on other nodes that it
   * didn't concern. After a failed check also what was unconfirmed, unless it belongs to another item.
   *
   * @param check it, or the {@code try} whose {@code rescue} the rollback is
   */
  public List<Change> rolledBack(Place check, Place rollback) {
    var changes = run.begun(rollback);
    var machines = changes.stream().map(Entry.Intent::node).collect(Collectors.toSet());
    var nodes = Stream.concat(Stream.of("", run.node(check)), changes.stream().map(intent -> run.node(intent.key())))
        .collect(Collectors.toSet());
    var unconfirmed = rollback.equals(check.then(Step.Part.RESCUE)) ? List.<Change>of() : unconfirmed(check);
    int end = run.lastResult(rollback);
    // What another item of the batch has begun since can't have been undone.
    return candidates(check)
        .filter(change -> change.key().isSameBranch(check) || began.getOrDefault(change.key(), 0) < end)
        .filter(change -> (machines.contains(change.intent().node()) && nodes.contains(node(change)))
            || (unconfirmed.contains(change) && change.key().isSameBranch(check)))
        .toList();
  }

  /** The changes that gave these places their values: the last one of each, or all if another has followed, such as a rollback. */
  public List<Change> origins(Collection<Place> places) {
    var found = new LinkedHashSet<Change>();
    for (var place : places) {
      var there = all.stream().filter(change -> change.key().isUnder(place)).toList();
      if (!there.isEmpty()) {
        found.addAll(isFollowed(there.getLast(), places) ? there : List.of(there.getLast()));
      }
    }
    return List.copyOf(found);
  }

  private boolean isFollowed(Change change, Collection<Place> places) {
    return all.stream().skip(all.indexOf(change) + 1L).map(Change::key)
        .anyMatch(later -> later.isSameBranch(change.key()) && places.stream().noneMatch(later::isUnder));
  }

  private Stream<Change> candidates(Place check) {
    return all.stream().filter(change -> Confirmations.canBeDoubted(change.key(), check));
  }

  private String node(Change change) {
    return run.node(change.key());
  }
}

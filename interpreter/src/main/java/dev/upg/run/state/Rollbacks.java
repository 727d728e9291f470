package dev.upg.run.state;

import dev.upg.run.history.Change;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Rollbacks: what a playbook changes because a check failed, in the {@code else} of a {@code wait until} or in an {@code if} that ends in
 * {@code fail}. The old version may be back after that, and the check may hold on it, so the node's work begins anew. Thread-safe.
 */
public final class Rollbacks {
  private final Ledger ledger;
  /** By the check that failed: the changes that may have been rolled back. */
  private final Map<Place, List<Place>> rolledBack = new ConcurrentSkipListMap<>();
  /** Each {@code try} with a {@code rescue} that is at work. */
  private final Set<Place> attempts = ConcurrentHashMap.newKeySet();
  /** Rollbacks in those, by the check that failed: the {@code rescue} may go on with what they left. */
  private final Map<Position, Position> undecided = new ConcurrentHashMap<>();

  Rollbacks(Ledger ledger) {
    this.ledger = ledger;
  }

  /** A {@code try} with a {@code rescue} begins. */
  public void attempt(Position attempt) {
    if (attempt.recorded()) {
      attempts.add(attempt.place());
    }
  }

  /** It came to its end. */
  public void attempted(Position attempt, boolean failed) {
    if (!attempt.recorded() || !attempts.remove(attempt.place())) {
      return;
    }
    // A copy, since one that an outer `try` still decides comes back here.
    for (var check : List.copyOf(undecided.keySet())) {
      if (check.place().isUnder(attempt.place())) {
        var branch = undecided.remove(check);
        if (failed) {
          ended(check, branch);
        }
      }
    }
  }

  /**
   * A rollback came to its end, and the run doesn't go on from there.
   *
   * @param branch the block that ran because of the check
   */
  public void ended(Position check, Position branch) {
    if (attempts.stream().anyMatch(attempt -> check.place().isUnder(attempt))) {
      undecided.put(check, branch);
    } else {
      rolledBack(check, branch);
    }
  }

  /** The same where no {@code rescue} goes on from there. */
  public void rolledBack(Position check, Position branch) {
    if (check.recorded() && ledger.hasRolledBack(branch)) {
      ledger.keep(entries(check, branch));
    }
  }

  /** What the journal has to record for that. */
  List<Entry> entries(Position check, Position branch) {
    var changes = ledger.state().completed().rolledBack(check.place(), branch.place()).stream().map(Change::again)
        .distinct().toList();
    if (!changes.isEmpty()) {
      rolledBack.put(check.place(), changes);
    }
    var work = ledger.state().work(check.place());
    var entries = new ArrayList<>(ledger.drops(changes, Reason.UNDONE));
    entries.addAll(work.equals(Place.ROOT)
        ? ledger.drops(List.of(branch.place()), Reason.UNDONE)
        : ledger.drops(List.of(work), Reason.ROLLED_BACK));
    return entries;
  }

  public boolean has(Position check) {
    return rolledBack.containsKey(check.place());
  }

  /**
   * Call this before a statement is tried again.
   *
   * @throws Rerun if changes that a rollback in it may have undone are to be repeated first
   */
  public void before(Position statement) {
    rolledBack.keySet().stream().filter(statement::contains).findFirst().map(rolledBack::remove).ifPresent(changes -> {
      throw new Rerun(changes);
    });
  }
}

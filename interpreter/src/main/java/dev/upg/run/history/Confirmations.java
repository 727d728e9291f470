package dev.upg.run.history;

import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Follows which changes a check has confirmed. The others are in doubt as soon as one fails. */
final class Confirmations {
  private final PlaceTree tree;
  /** The attempts about which a check has something to say. */
  private final Set<ChangeAttempt> waiting = new LinkedHashSet<>();

  Confirmations(PlaceTree tree) {
    this.tree = tree;
  }

  /** An attempt has begun or completed. */
  void await(ChangeAttempt attempt) {
    waiting.add(attempt);
  }

  void held(Place gate) {
    var branch = gate.branch();
    var node = tree.node(gate);
    waiting.removeIf(attempt -> {
      // In the work on a node, a check also speaks for what an earlier loop did there.
      boolean isConcerned = (attempt.key.isUnder(branch) || gate.isUnder(attempt.branch)
          || (!node.isEmpty() && node.equals(attempt.node))) && !gate.isBefore(attempt.key)
          && (!attempt.isDoubted || isBeside(gate, attempt.key));
      if (isConcerned && attempt.isCompleted() && attempt.confirmedBy == null) {
        attempt.confirmedBy = gate;
        attempt.everConfirmedBy.add(gate);
      }
      attempt.isUnchecked &= !isConcerned;
      return isConcerned;
    });
  }

  void failed(Place gate, List<ChangeAttempt> all) {
    all.stream().filter(attempt -> attempt.everConfirmedBy.contains(gate)).forEach(attempt -> {
      attempt.isUnchecked = true;
      waiting.add(attempt);
    });
    doubt(gate);
  }

  /** What it confirmed inside its scope may undo itself. */
  void lapsed(Place gate) {
    withdraw(gate, gate.around(Step.Part.BODY::equals).getLast());
    doubt(gate);
  }

  /** A check no longer confirms the changes in a block. */
  void withdraw(Place gate, Place block) {
    tree.under(block).stream().flatMap(state -> state.attempts.stream())
        .filter(attempt -> gate.equals(attempt.confirmedBy)).forEach(attempt -> {
          attempt.confirmedBy = null;
          waiting.add(attempt);
        });
  }

  private void doubt(Place gate) {
    var work = tree.work(gate);
    waiting.forEach(attempt -> attempt.isDoubted |= attempt.isCompleted() && attempt.confirmedBy == null
        && attempt.key.isUnder(work) && canBeDoubted(attempt.key, gate));
  }

  /** A scope's own changes are never in doubt outside of it, because it is entered again. */
  static boolean canBeDoubted(Place change, Place gate) {
    return !change.isRemoved() && !change.isUnder(gate) && isBeside(change, gate);
  }

  /** Whether a place is outside of {@code enter} and {@code leave}, or in the same one as the other. */
  private static boolean isBeside(Place place, Place other) {
    return place.around(step -> step == Step.Part.ENTER || step == Step.Part.LEAVE).stream().allMatch(other::isUnder);
  }
}

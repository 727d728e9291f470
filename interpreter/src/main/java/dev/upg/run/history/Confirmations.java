package dev.upg.run.history;

import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows which changes a check has confirmed. The others are in doubt as soon as one fails. */
final class Confirmations {
  private final PlaceTree tree;
  /** The attempts about which a check has something to say. Each is on several lists, so that a check needn't look at all. */
  private final Map<Key, Set<ChangeAttempt>> waiting = new HashMap<>();
  /** By check, what it has confirmed, also if it has failed since. */
  private final Map<Place, List<ChangeAttempt>> everConfirmed = new HashMap<>();

  private sealed interface Key {}

  /** At any depth of an item, or of the root. */
  private record Under(Place branch) implements Key {}

  /** In an item or the root, outside of its loops. */
  private record In(Place branch) implements Key {}

  private record OfNode(String node) implements Key {}

  Confirmations(PlaceTree tree) {
    this.tree = tree;
  }

  /** An attempt has begun or completed. */
  void await(ChangeAttempt attempt) {
    keys(attempt).forEach(key -> waiting.computeIfAbsent(key, absent -> new HashSet<>()).add(attempt));
  }

  private static List<Key> keys(ChangeAttempt attempt) {
    var keys = new ArrayList<Key>(List.of(new In(attempt.branch), new OfNode(attempt.node), new Under(Place.ROOT)));
    attempt.key.items().forEach(item -> keys.add(new Under(item)));
    return keys;
  }

  void held(Place gate) {
    var concerned = new HashSet<>(waiting(new Under(gate.branch())));
    concerned.addAll(waiting(new In(Place.ROOT)));
    gate.items().forEach(item -> concerned.addAll(waiting(new In(item))));
    // In the work on a node, a check also speaks for what an earlier loop did there.
    var node = tree.node(gate);
    if (!node.isEmpty()) {
      concerned.addAll(waiting(new OfNode(node)));
    }
    concerned.removeIf(attempt -> gate.isBefore(attempt.key) || gate.isInPreludeOf(attempt.key)
        || isRestoredAfter(attempt.key, gate)
        || (attempt.isDoubted && !isBeside(gate, attempt.key)));
    for (var attempt : concerned) {
      if (attempt.isCompleted() && attempt.confirmedBy == null) {
        attempt.confirmedBy = gate;
        everConfirmed.computeIfAbsent(gate, absent -> new ArrayList<>()).add(attempt);
      }
      attempt.isUnchecked = false;
      keys(attempt).forEach(
          key -> waiting.computeIfPresent(key, (same, list) -> list.remove(attempt) && list.isEmpty() ? null : list));
    }
  }

  /** A {@code leave} runs after its block, although its place comes first. A resume may repeat a check in the block on its way there. */
  private static boolean isRestoredAfter(Place change, Place gate) {
    return change.around(Step.Part.LEAVE::equals).stream()
        .anyMatch(leave -> gate.isUnder(Reopening.body(leave.parent())));
  }

  private Set<ChangeAttempt> waiting(Key key) {
    return waiting.getOrDefault(key, Set.of());
  }

  void failed(Place gate) {
    for (var attempt : everConfirmed.getOrDefault(gate, List.of())) {
      attempt.isUnchecked = true;
      await(attempt);
    }
    doubt(gate);
  }

  /** What it confirmed inside its scope may undo itself. */
  void lapsed(Place gate) {
    withdraw(gate, tree.lapsedBlock(gate));
    doubt(gate);
  }

  /** A check no longer confirms the changes in a block. */
  void withdraw(Place gate, Place block) {
    tree.attempts(block).filter(attempt -> gate.equals(attempt.confirmedBy)).forEach(attempt -> {
      attempt.confirmedBy = null;
      await(attempt);
    });
  }

  private void doubt(Place gate) {
    waiting(new Under(tree.work(gate))).forEach(attempt -> attempt.isDoubted |= attempt.isCompleted()
        && attempt.confirmedBy == null && canBeDoubted(attempt.key, gate));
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

package dev.upg.run.journal;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes that were made, and which of them a gate ({@code wait until}, {@code require}, {@code ensure}) has confirmed since. What a
 * gate has confirmed is done; what none has confirmed is in doubt as soon as one fails.
 */
public final class Unconfirmed {
  private static final Pattern PART_OF_SCOPE = Pattern.compile("/scope\\d+/(enter|leave)(?=/|#|$)");
  /** What was begun and counts still, whether it came to its end or not. */
  private final Map<String, Entry.Intent> intents = new LinkedHashMap<>();
  private final Map<String, Change> made = new LinkedHashMap<>();
  /** The gates that confirmed changes, by key. */
  private final Map<String, String> confirmed = new HashMap<>();
  /** What each gate has confirmed, also if it failed later. */
  private final Map<String, Set<String>> heldOnce = new HashMap<>();
  /** What was begun since the last gate that held, whether it came to its end or not. */
  private final Set<String> begun = new HashSet<>();
  /** Changes that were unconfirmed when a gate failed. The gates with which a scope checks its own setting don't confirm them. */
  private final Set<String> doubted = new HashSet<>();
  private final Set<String> nodeLoops = new HashSet<>();
  private final Set<String> rescued = new HashSet<>();

  /**
   * A change that was made.
   *
   * @param again the place that is to be dropped to make it again: its own, or that of the {@code try} whose {@code rescue} came after it
   */
  public record Change(Entry.Intent intent, Instant ended, Answer answer, String again) {}

  private Unconfirmed() {}

  public static Unconfirmed of(List<Entry> entries) {
    var changes = new Unconfirmed();
    for (var entry : entries) {
      switch (entry) {
        case Entry.Intent intent -> {
          changes.intents.put(intent.key(), intent);
          changes.begun.add(intent.key());
        }
        case Entry.Result result when changes.intents.containsKey(result.key()) -> changes.made(changes.intents.get(
            result.key()), result);
        case Entry.Failed failed -> changes.made.remove(failed.key());
        case Entry.Skipped skipped -> changes.drop(skipped.key());
        case Entry.Dropped dropped -> {
          changes.drop(dropped.place());
          if (dropped.isAskedAgain()) {
            changes.confirmed.values().removeIf(dropped.place()::equals);
          }
          if (dropped.isNeverTold()) {
            changes.begun.remove(dropped.place());
          }
        }
        case Entry.ScopeLeft scope when scope.succeeded() -> changes.left(scope);
        case Entry.Rescued rescue -> changes.rescued.add(rescue.place().substring(0, rescue.place().lastIndexOf('/')));
        case Entry.Planned loop -> changes.nodeLoops.add(loop.place());
        case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.HELD -> changes.held(gate.place());
        case Entry.Gate gate -> changes.failed(gate.place());
        default -> {
        }
      }
    }
    return changes;
  }

  private void made(Entry.Intent intent, Entry.Result result) {
    // The order is that in which they were made last.
    made.remove(intent.key());
    confirmed.remove(intent.key());
    doubted.remove(intent.key());
    var around = rescued.stream().filter(attempt -> History.isUnder(intent.key(), attempt)).min(String::compareTo);
    made.put(intent.key(), new Change(intent, result.at(), result.answer(), around.orElse(intent.key())));
  }

  private void drop(String place) {
    intents.keySet().removeIf(key -> History.isUnder(key, place));
    made.keySet().removeIf(key -> History.isUnder(key, place));
    rescued.removeIf(attempt -> History.isUnder(attempt, place));
  }

  private void failed(String gate) {
    begun.addAll(heldOnce.getOrDefault(gate, Set.of()));
    before(gate).forEach(change -> doubted.add(change.intent().key()));
  }

  private void held(String gate) {
    made.keySet().stream().filter(key -> !confirmed.containsKey(key) && concerns(gate, key)).toList().forEach(
        key -> {
          confirmed.put(key, gate);
          heldOnce.computeIfAbsent(gate, first -> new HashSet<>()).add(key);
        });
    begun.removeIf(key -> concerns(gate, key));
  }

  /** Whether a gate speaks for a change: in the work on a node it does for what an earlier loop did there, too. */
  private boolean concerns(String gate, String key) {
    if (doubted.contains(key) && !isBeside(gate, key)) {
      return false;
    }
    return History.isSameBranch(gate, key) || !work(gate).isEmpty() && node(gate).equals(node(key));
  }

  /** The node that a loop is at work on; empty outside of loops over nodes. */
  public String node(String place) {
    return History.item(work(place)).orElse("");
  }

  /** One that was left before its end is entered anew. */
  private void left(Entry.ScopeLeft scope) {
    begun.removeIf(key -> History.isUnder(key, scope.place()));
    if (!scope.completed()) {
      made.keySet().removeIf(key -> History.isUnder(key, scope.place()));
    }
  }

  /** Whether a change was begun under a place, whatever became of it, and no gate has held since. */
  public boolean isAnyBegun(String place) {
    return begun.stream().anyMatch(key -> History.isUnder(key, place));
  }

  /** Of all changes, confirmed or not. */
  public Set<String> keys() {
    return Set.copyOf(made.keySet());
  }

  /**
   * What is in doubt when a gate fails: in the work on its node, or, for a gate outside of loops over nodes, everywhere. What scopes have
   * set isn't: they are entered anew.
   */
  public List<Change> before(String gate) {
    var work = work(gate);
    return beside(gate)
        .filter(change -> !confirmed.containsKey(change.intent().key()) && History.isUnder(change.intent().key(), work))
        .toList();
  }

  /**
   * The same with what was confirmed, since somebody may have taken that back: all that was done on the gate's node, and what came after that
   * outside of loops. For a gate outside of loops, all that was done there, and on the nodes that it names.
   */
  public List<Change> allBefore(String gate, Set<String> named) {
    var node = node(gate);
    var nodes = new HashSet<>(node.isEmpty() ? named : Set.of(node));
    nodes.add("");
    return node.isEmpty()
        ? beside(gate)
            .filter(
                change -> nodes.contains(node(change.intent().key())) || !confirmed.containsKey(change.intent().key()))
            .toList()
        : beside(gate).dropWhile(change -> !node(change.intent().key()).equals(node))
            .filter(change -> nodes.contains(node(change
                .intent().key())))
            .toList();
  }

  /** Whether anything that was begun under a place counts still. */
  public boolean isBegunUnder(String place) {
    return intents.keySet().stream().anyMatch(key -> History.isUnder(key, place));
  }

  /**
   * What a rollback may have undone: all that was done on the machines where it changed something, but for the work on other nodes that it didn't
   * concern. After a failed gate also what nothing had confirmed.
   *
   * @param gate it, or the {@code try} whose {@code rescue} the rollback is
   */
  public List<Change> rolledBack(String gate, String branch) {
    var rollback = intents.values().stream().filter(intent -> History.isUnder(intent.key(), branch)).toList();
    var machines = rollback.stream().map(Entry.Intent::node).collect(Collectors.toSet());
    var nodes = rollback.stream().map(intent -> node(intent.key())).collect(Collectors.toSet());
    nodes.add("");
    nodes.add(node(gate));
    var unconfirmed = branch.equals(gate + "/rescue") ? Set.<Change>of() : Set.copyOf(before(gate));
    return beside(gate).filter(change -> machines.contains(change.intent().node()) && nodes.contains(node(change
        .intent().key())) || unconfirmed.contains(change)).toList();
  }

  private Stream<Change> beside(String gate) {
    return made.values().stream()
        .filter(change -> !Renumbering.isGone(change.intent().key()) && !History.isUnder(change.intent()
            .key(), gate) && isBeside(change.intent().key(), gate));
  }

  /**
   * What each of these places' values was made of: the last change there. Where others came after it, such as a rollback, all changes there.
   */
  public List<Change> madeOf(Collection<String> places) {
    var found = new LinkedHashSet<Change>();
    for (var place : places) {
      var there = made.values().stream().filter(change -> History.isUnder(change.intent().key(), place)).toList();
      if (!there.isEmpty()) {
        found.addAll(isFollowed(there.getLast(), places) ? there : List.of(there.getLast()));
      }
    }
    return List.copyOf(found);
  }

  private boolean isFollowed(Change change, Collection<String> places) {
    var key = change.intent().key();
    return made.values().stream().dropWhile(other -> other != change).skip(1).map(other -> other.intent().key())
        .anyMatch(
            later -> History.isSameBranch(later, key)
                && places.stream().noneMatch(place -> History.isUnder(later, place)));
  }

  /** The item of the innermost loop over nodes; empty outside of those. */
  public String work(String gate) {
    for (int end = gate.lastIndexOf(']'); end > 0; end = gate.lastIndexOf(']', end - 1)) {
      if (nodeLoops.contains(gate.substring(0, gate.lastIndexOf('[', end)))) {
        return gate.substring(0, end + 1);
      }
    }
    return "";
  }

  /** Whether a change isn't a scope's own, or the gate stands in the same part of that scope. */
  private static boolean isBeside(String key, String gate) {
    var part = PART_OF_SCOPE.matcher(key);
    while (part.find()) {
      if (!History.isUnder(gate, key.substring(0, part.end()))) {
        return false;
      }
    }
    return true;
  }
}

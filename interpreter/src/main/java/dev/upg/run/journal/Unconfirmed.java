package dev.upg.run.journal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes that were made, and which of them a gate ({@code wait until}, {@code require}, {@code ensure}) has confirmed since. What a
 * gate has confirmed is done; what none has confirmed is in doubt as soon as one fails.
 */
public final class Unconfirmed {
  /** What was begun and counts still, whether it came to its end or not. */
  private final Map<Place, Entry.Intent> intents = new LinkedHashMap<>();
  private final Map<Place, Change> made = new LinkedHashMap<>();
  /** The gates that confirmed changes, by key. */
  private final Map<Place, Place> confirmed = new HashMap<>();
  /** What each gate has confirmed, also if it failed later. */
  private final Map<Place, Set<Place>> heldOnce = new HashMap<>();
  /** What was begun since the last gate that held, whether it came to its end or not. */
  private final List<Place> begun = new ArrayList<>();
  /** Changes that were unconfirmed when a gate failed. The gates with which a scope checks its own setting don't confirm them. */
  private final Set<Place> doubted = new HashSet<>();
  private final Set<Place> nodeLoops = new HashSet<>();
  /** The items that aren't nodes, but hold one. */
  private final Map<Place, String> holders = new HashMap<>();
  private final Set<Place> rescued = new HashSet<>();

  /**
   * A change that was made.
   *
   * @param again the place that is to be dropped to make it again: its own, or that of the {@code try} whose {@code rescue} came after it
   */
  public record Change(Entry.Intent intent, Instant ended, Answer answer, Place again) {}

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
          if (dropped.is(Entry.Dropped.ASKED_AGAIN)) {
            changes.confirmed.values().removeIf(dropped.place()::equals);
          }
          if (dropped.is(Entry.Dropped.NEVER_TOLD)) {
            changes.begun.remove(dropped.place());
          }
        }
        case Entry.ScopeLeft scope when scope.succeeded() -> changes.left(scope);
        case Entry.Rescued rescue -> changes.rescued.add(rescue.place().parent());
        case Entry.Listed list ->
          list.nodes().forEach((step, node) -> changes.holders.put(list.place().then(Place.parse(step)), node));
        case Entry.Planned loop -> changes.nodeLoops.add(loop.place());
        case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.HELD -> changes.held(gate.place());
        case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.LAPSED -> changes.lapsed(gate.place());
        case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.FAILED -> changes.failed(gate.place());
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
    var around = rescued.stream().filter(attempt -> intent.key().isUnder(attempt))
        .min(Comparator.comparing(Place::depth));
    made.put(intent.key(), new Change(intent, result.at(), result.answer(), around.orElse(intent.key())));
  }

  private void drop(Place place) {
    intents.keySet().removeIf(key -> key.isUnder(place));
    made.keySet().removeIf(key -> key.isUnder(place));
    rescued.removeIf(attempt -> attempt.isUnder(place));
  }

  private void failed(Place gate) {
    begun.addAll(heldOnce.getOrDefault(gate, Set.of()));
    before(gate).forEach(change -> doubted.add(change.intent().key()));
  }

  /** What it confirmed inside its scope may undo itself. */
  private void lapsed(Place gate) {
    var body = gate.around(Step.Part.BODY::equals).getLast();
    confirmed.entrySet().removeIf(change -> change.getValue().equals(gate) && change.getKey().isUnder(body));
    before(gate).forEach(change -> doubted.add(change.intent().key()));
  }

  private void held(Place gate) {
    made.keySet().stream().filter(key -> !confirmed.containsKey(key) && concerns(gate, key)).toList().forEach(
        key -> {
          confirmed.put(key, gate);
          heldOnce.computeIfAbsent(gate, first -> new HashSet<>()).add(key);
        });
    begun.removeIf(key -> concerns(gate, key));
  }

  /** Whether a gate speaks for a change: in the work on a node it does for what an earlier loop did there, too. */
  private boolean concerns(Place gate, Place key) {
    if (gate.isBefore(key) || doubted.contains(key) && !isBeside(gate, key)) {
      return false;
    }
    return gate.isSameBranch(key) || !work(gate).equals(Place.ROOT) && node(gate).equals(node(key));
  }

  /** The node that a loop is at work on; empty outside of loops over nodes. */
  public String node(Place place) {
    var work = work(place);
    return holders.getOrDefault(work, work.itemName().orElse(""));
  }

  /** One that was left before its end is entered anew. */
  private void left(Entry.ScopeLeft scope) {
    begun.removeIf(key -> key.isUnder(scope.place()));
    if (!scope.completed()) {
      made.keySet().removeIf(key -> key.isUnder(scope.place()));
    }
  }

  /** Whether a change was begun under a place, whatever became of it, and no gate has held since. */
  public boolean isAnyBegun(Place place) {
    return begun.stream().anyMatch(key -> key.isUnder(place));
  }

  /** Whether a check in the same item, or like it outside of loops, has confirmed a change. */
  public boolean isConfirmedInPlace(Place change) {
    return confirmed.containsKey(change) && confirmed.get(change).branch().equals(change.branch())
        && !confirmed.get(change).isOfScope();
  }

  /** The completed changes, in their order. */
  public List<Change> all() {
    return List.copyOf(made.values());
  }

  /** Of all changes, confirmed or not. */
  public Set<Place> keys() {
    return Set.copyOf(made.keySet());
  }

  /**
   * What is in doubt when a gate fails: in the work on its node, or, for a gate outside of loops over nodes, everywhere. What scopes have
   * set isn't: they are entered anew.
   */
  public List<Change> before(Place gate) {
    var work = work(gate);
    return beside(gate)
        .filter(change -> !confirmed.containsKey(change.intent().key()) && change.intent().key().isUnder(work))
        .toList();
  }

  /**
   * The same with what was confirmed, since somebody may have taken that back: all that was done on the gate's node, and what came after that
   * outside of loops. For a gate outside of loops, all that was done there, and on the nodes that it names.
   */
  public List<Change> allBefore(Place gate, Set<String> named) {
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
  public boolean isBegunUnder(Place place) {
    return intents.keySet().stream().anyMatch(key -> key.isUnder(place));
  }

  /**
   * What a rollback may have undone: all that was done on the machines where it changed something, but for the work on other nodes that it didn't
   * concern. After a failed gate also what nothing had confirmed.
   *
   * @param gate it, or the {@code try} whose {@code rescue} the rollback is
   */
  public List<Change> rolledBack(Place gate, Place branch) {
    var rollback = intents.values().stream().filter(intent -> intent.key().isUnder(branch)).toList();
    var machines = rollback.stream().map(Entry.Intent::node).collect(Collectors.toSet());
    var nodes = rollback.stream().map(intent -> node(intent.key())).collect(Collectors.toSet());
    nodes.add("");
    nodes.add(node(gate));
    var unconfirmed = branch.equals(gate.then(Step.Part.RESCUE)) ? Set.<Change>of() : Set.copyOf(before(gate));
    return beside(gate).filter(change -> machines.contains(change.intent().node()) && nodes.contains(node(change
        .intent().key())) || unconfirmed.contains(change)).toList();
  }

  private Stream<Change> beside(Place gate) {
    return made.values().stream()
        .filter(change -> !change.intent().key().isRemoved() && !change.intent()
            .key().isUnder(gate) && isBeside(change.intent().key(), gate));
  }

  /**
   * What each of these places' values was made of: the last change there. Where others came after it, such as a rollback, all changes there.
   */
  public List<Change> madeOf(Collection<Place> places) {
    var found = new LinkedHashSet<Change>();
    for (var place : places) {
      var there = made.values().stream().filter(change -> change.intent().key().isUnder(place)).toList();
      if (!there.isEmpty()) {
        found.addAll(isFollowed(there.getLast(), places) ? there : List.of(there.getLast()));
      }
    }
    return List.copyOf(found);
  }

  private boolean isFollowed(Change change, Collection<Place> places) {
    var key = change.intent().key();
    return made.values().stream().dropWhile(other -> other != change).skip(1).map(other -> other.intent().key())
        .anyMatch(
            later -> later.isSameBranch(key)
                && places.stream().noneMatch(place -> later.isUnder(place)));
  }

  /** The item of the innermost loop over nodes, or else the outermost that holds one; the root outside of those. */
  public Place work(Place gate) {
    return gate.items().reversed().stream().filter(item -> nodeLoops.contains(item.parent())).findFirst()
        .or(() -> gate.items().stream().filter(holders::containsKey).findFirst()).orElse(Place.ROOT);
  }

  /** Whether a change isn't a scope's own, or the gate stands in the same part of that scope. */
  private static boolean isBeside(Place key, Place gate) {
    return key.around(step -> step == Step.Part.ENTER || step == Step.Part.LEAVE).stream().allMatch(gate::isUnder);
  }
}

package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes that a loop has yet to finish. One that an earlier loop has finished may have a later one ahead. */
public final class RemainingNodes {
  /** Among the facts of a run, before the place of a loop that takes a whole group. The value is the group's name. */
  public static final String FACT = "loop ";
  /** After the name of the group, if the loop has a {@code where}. */
  public static final String FILTERED = " where";

  /** @param mayExclude whether it hasn't begun, and has a {@code where} */
  private record Loop(List<String> nodes, boolean hasBegun, boolean mayExclude) {}

  private final PlaceTree tree;
  private final Map<Place, Loop> loops = new HashMap<>();

  RemainingNodes(PlaceTree tree) {
    this.tree = tree;
  }

  /** The nodes of a group that are within the run's limit. */
  static List<String> inLimit(Entry.Opened run, String group) {
    var limit = run.identity().getOrDefault("limit", "none");
    var wanted = Set.copyOf(List.of(limit.split(" ")));
    return Stream.of(run.identity().getOrDefault("group " + group, "").split(" "))
        .filter(node -> !node.isEmpty() && (limit.equals("none") || wanted.contains(node))).toList();
  }

  void opened(Entry.Opened run) {
    Entry.Opened.under(FACT, run.facts()).forEach((place, group) -> loops.put(Place.parse(place),
        new Loop(inLimit(run, group.replace(FILTERED, "")), false, group.endsWith(FILTERED))));
  }

  /** A loop in a condition has no place, and one in a scope is about its setting. */
  void planned(Entry.Planned loop) {
    var place = loop.place();
    if (!place.equals(Place.ROOT) && !place.isOfScope() && !place.isRemoved()) {
      loops.put(place, new Loop(Stream.concat(finished(place), loop.nodes().stream()).toList(), true, false));
    }
  }

  /** A handler may never run again. */
  void dropped(Place place) {
    loops.keySet().removeIf(loop -> loop.isUnder(place) && Stream.of(Step.Part.RESCUE, Step.Part.ALWAYS)
        .anyMatch(handler -> loop.after(Math.max(0, place.depth() - 1)).isIn(handler)));
  }

  /** The edited playbook may have the later loops elsewhere. */
  void revised() {
    loops.values().removeIf(loop -> !loop.hasBegun());
  }

  void clear() {
    loops.clear();
  }

  /** @param isCertain whether to ignore the later loops whose {@code where} may exclude a node */
  Set<String> nodes(boolean isCertain) {
    var remaining = new HashSet<String>();
    loops.forEach((place, loop) -> {
      if (!(isCertain && loop.mayExclude()) && !isOver(place)) {
        // A list may have a node twice.
        var turns = finished(place).collect(Collectors.toMap(node -> node, node -> 1, Integer::sum));
        loop.nodes().stream().filter(node -> turns.merge(node, -1, Integer::sum) < 0).forEach(remaining::add);
      }
    });
    return remaining;
  }

  private Stream<String> finished(Place loop) {
    return tree.find(loop).stream().flatMap(state -> state.children().stream())
        .filter(item -> item.isDone() && item.place.isItem()).flatMap(item -> item.place.itemName().stream());
  }

  /** Whether a statement around a loop has completed, was skipped, or continues in its {@code rescue}. */
  private boolean isOver(Place loop) {
    return tree.path(loop).stream().anyMatch(around -> around.isDone() || around.answer != null
        || (around.child(Step.Part.RESCUE).filter(handler -> handler.rescue != null).isPresent()
            && loop.steps().get(around.place.depth()) instanceof Step.Statement));
  }
}

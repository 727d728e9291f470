package dev.upg.run.journal;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which nodes the loops of a run haven't come to the end of: one that an earlier loop finished may have a later one before it.
 */
public final class LoopsLeft {
  /** Before the place of a loop that takes a whole group, among the facts of a run; the group's name belongs to it. */
  public static final String FACT = "loop ";

  /** After the name of the group, if the loop has a {@code where}. */
  public static final String FILTERED = " where";
  private static final String NO_LIMIT = "none";

  /** By the place of each loop that was begun, or is sure to come, and wasn't left. */
  private final Map<Place, Set<String>> nodes = new LinkedHashMap<>();
  /** All that these loops had, also those that came to their end. */
  private final Map<Place, Set<String>> all = new HashMap<>();
  /** The places of those that weren't begun, and whether each may leave nodes out. */
  private final Map<Place, Boolean> toCome = new HashMap<>();

  void take(Entry entry) {
    switch (entry) {
      case Entry.Opened opened -> opened.facts().forEach((name, group) -> {
        if (name.startsWith(FACT)) {
          planned(Place.parse(name.substring(FACT.length())), inLimit(opened.identity(), group.replace(FILTERED, "")));
          toCome.put(Place.parse(name.substring(FACT.length())), group.endsWith(FILTERED));
        }
      });
      case Entry.Planned loop -> {
        planned(loop.place(), loop.nodes());
        toCome.remove(loop.place());
      }
      // The changed playbook may have them elsewhere.
      case Entry.Revised revised -> nodes.keySet().removeAll(toCome.keySet());
      case Entry.GivenUp node -> nodes.values().forEach(left -> left.remove(node.node()));
      case Entry.Done done -> done(done.place());
      case Entry.Dropped dropped when !dropped.is(Entry.Dropped.NEVER_TOLD) && !dropped.is(Entry.Dropped.ASKED_AGAIN)
          && !dropped.is(Entry.Dropped.MOVED) ->
        again(dropped.place());
      case Entry.Skipped skipped -> end(skipped.key());
      case Entry.Rescued rescued -> end(rescued.place().parent());
      case Entry.Ended ended when ended.outcome().equals("succeeded") || ended.outcome().equals("aborted") ->
        nodes.clear();
      default -> {
      }
    }
  }

  private static List<String> inLimit(Map<String, String> identity, String group) {
    var limit = identity.getOrDefault("limit", NO_LIMIT);
    var limited = List.of(limit.split(" "));
    return Stream.of(identity.getOrDefault("group " + group, "").split(" ")).filter(node -> limit.equals(NO_LIMIT)
        || limited.contains(node)).toList();
  }

  /** A loop where nothing is journaled, in a condition say, has no place. */
  private void planned(Place loop, List<String> names) {
    if (!loop.equals(Place.ROOT)) {
      nodes.put(loop, new HashSet<>(names));
      all.computeIfAbsent(loop, begun -> new HashSet<>()).addAll(names);
    }
  }

  private void done(Place place) {
    end(place);
    if (place.isItem() && nodes.containsKey(place.parent())) {
      place.itemName().ifPresent(nodes.get(place.parent())::remove);
    }
  }

  /** What was done at a place is to be done again. */
  private void again(Place place) {
    all.forEach((loop, names) -> {
      if (loop.isUnder(place) && !loop.isUnder(place.then(Step.Part.RESCUE))
          && !loop.isUnder(place.then(Step.Part.ALWAYS))) {
        nodes.put(loop, new HashSet<>(names));
      } else if (place.isUnder(loop) && place.depth() > loop.depth()
          && place.steps().get(loop.depth()) instanceof Step.Item item) {
        nodes.computeIfAbsent(loop, ended -> new HashSet<>()).add(item.name());
      }
    });
  }

  private void end(Place place) {
    nodes.keySet().removeIf(loop -> loop.isUnder(place));
  }

  /** Whether every loop that was begun, or is sure to come, has come to the end of all its nodes but one. */
  boolean isEmptyBut(String node) {
    return nodes.entrySet().stream().filter(loop -> !toCome.getOrDefault(loop.getKey(), false))
        .flatMap(loop -> loop.getValue().stream()).allMatch(node::equals);
  }

  /** Whether a loop still has to come to the end of this node. */
  boolean has(String node) {
    return nodes.values().stream().anyMatch(left -> left.contains(node));
  }
}

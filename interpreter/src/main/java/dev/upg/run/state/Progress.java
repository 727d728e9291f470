package dev.upg.run.state;

import dev.upg.run.journal.OpenScope;
import dev.upg.run.journal.OpenScope.Unrestored;
import dev.upg.run.journal.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Which nodes are done, at work, or left, and which scopes were put back: the facts of a failure. Thread-safe. */
public final class Progress {
  /** All that loops went through, in the order of the loops: nodes of a batch end in any order. */
  private final Set<String> planned = new LinkedHashSet<>();
  private final Set<String> done = new LinkedHashSet<>();
  private final Set<String> failed = new LinkedHashSet<>();
  /** Their loop went on without them: they stay failed whatever comes later. */
  private final Set<String> tolerated = new LinkedHashSet<>();
  private final Set<String> skipped = new LinkedHashSet<>();
  private final Set<String> left = new LinkedHashSet<>();
  /** Earlier processes changed something there, and didn't finish. */
  private final Set<String> begun = new LinkedHashSet<>();
  private final List<String> putBack = new ArrayList<>();
  /** By place: what could be put back after all isn't among them any more. */
  private final Map<Place, Unrestored> notPutBack = new LinkedHashMap<>();
  /** By place: scopes that remain on purpose after their blocks failed. */
  private final Map<Place, String> staying = new LinkedHashMap<>();

  /** Places that were left out because they need a node that is gone, and that node. */
  private final Map<Place, String> leftOut = new LinkedHashMap<>();

  public synchronized void leftOut(Place place, String node) {
    leftOut.put(place, node);
  }

  /** The nodes for which something under a place was left out. */
  public synchronized List<String> leftOut(Place around) {
    return leftOut.keySet().stream().filter(place -> place.isUnder(around)).map(leftOut::get).distinct().toList();
  }

  public synchronized boolean isLeftOut(Place place) {
    return leftOut.keySet().stream().anyMatch(place::isUnder);
  }

  /** The nodes of a loop, before its first one. */
  public synchronized void planned(List<String> nodes, List<String> notWanted) {
    planned.addAll(nodes);
    left.addAll(nodes);
    // A node that was done with in one loop is to be worked on again.
    done.removeAll(nodes);
    skipped.removeAll(nodes);
    skipped.addAll(notWanted);
    begun.removeAll(notWanted);
  }

  /** What earlier processes came to. */
  public synchronized void earlier(List<String> doneBefore, List<String> begunBefore) {
    planned.addAll(doneBefore);
    planned.addAll(begunBefore);
    done.addAll(doneBefore);
    begun.addAll(begunBefore);

  }

  public synchronized void tolerated(String node) {
    tolerated.add(node);
  }

  public synchronized void ended(String node, boolean succeeded) {

    boolean isDone = succeeded && !tolerated.contains(node);
    left.remove(node);
    begun.remove(node);
    (isDone ? done : failed).add(node);
    (isDone ? failed : done).remove(node);
  }

  /** @param restored the scope; empty if it was given up with its node */
  public synchronized void left(Place place, Optional<String> restored) {
    restored.ifPresent(putBack::add);
    notPutBack.remove(place);
    staying.remove(place);
  }

  /** @param scope with its node and its old values */
  public synchronized void stays(Place place, String scope) {
    staying.put(place, scope);
  }

  public synchronized List<String> staying() {
    return List.copyOf(staying.values());
  }

  public synchronized void notPutBack(Place place, OpenScope scope, String why) {
    notPutBack.put(place, new Unrestored(scope, why));
  }

  public synchronized List<String> done() {
    return planned.stream().filter(done::contains).toList();
  }

  public synchronized List<String> failed() {
    return planned.stream().filter(node -> failed.contains(node) || begun.contains(node)).toList();
  }

  /** Nodes that a loop's {@code where} left out. */
  public synchronized List<String> skipped() {
    return List.copyOf(skipped);
  }

  public synchronized List<String> left() {
    return List.copyOf(left);
  }

  /** Each scope once, with how often when that is more. */
  public synchronized List<String> putBack() {
    return putBack.stream().distinct().map(scope -> {
      int times = Collections.frequency(putBack, scope);
      return times == 1 ? scope : scope + " (" + times + " times)";
    }).toList();
  }

  public synchronized Map<Place, Unrestored> notPutBackByPlace() {
    return new LinkedHashMap<>(notPutBack);
  }

  public synchronized List<String> notPutBack() {
    return notPutBack.values().stream().map(failed -> failed.text(OpenScope::text)).toList();
  }

  /** It is neither done, nor failed, nor left. */
  public synchronized void passedOver(String node) {
    Stream.of(done, failed, tolerated, left, begun).forEach(nodes -> nodes.remove(node));
    skipped.add(node);
  }
}

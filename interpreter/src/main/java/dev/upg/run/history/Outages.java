package dev.upg.run.history;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The one definition of "down": the servers that a change has taken down, or may have, and that aren't known to be back. */
final class Outages {
  enum Cause {
    /** A {@code @disrupts} function. A health check ends it. */
    MARKED,
    /** An unmarked stop. A start ends it, and so does a check after another change: one that follows directly may only wait for the stop. */
    STOPPED,
    /** Any other change that isn't known to be harmless. The next check ends it, and so does the end of the work. */
    POSSIBLE
  }

  private static final class Outage {
    final ChangeAttempt change;
    final Cause cause;
    /** Its node, or for a stop the names of all items around it. */
    final Set<String> subject;
    boolean mayBeBack;

    Outage(ChangeAttempt change, Cause cause, Set<String> subject) {
      this.change = change;
      this.cause = cause;
      this.subject = subject;
      this.mayBeBack = change.intent.meaning().kind() == ChangeMeaning.Kind.REBOOTS;
    }

    boolean isStopOf(Set<String> other) {
      return !other.isEmpty() && (subject.containsAll(other) || other.containsAll(subject));
    }

    String name() {
      return change.key.itemName().filter(any -> cause == Cause.STOPPED).orElseGet(() -> subject.iterator().next());
    }
  }

  private final Map<Cause, List<Outage>> outages = new EnumMap<>(Cause.class);
  /** The stops and starts that have completed outside of loops. */
  private final List<ChangeAttempt> outsideLoops = new ArrayList<>();
  /** By item, its last change if nothing says that it leaves the server up. */
  private final Map<Place, ChangeAttempt> suspects = new HashMap<>();

  void add(ChangeAttempt change, Cause cause, String node) {
    all(cause).add(new Outage(change, cause, Set.of(node)));
  }

  private List<Outage> all(Cause cause) {
    return outages.computeIfAbsent(cause, absent -> new ArrayList<>());
  }

  /** Follows the stops and starts. */
  void began(ChangeAttempt change) {
    var subject = subject(change);
    var meaning = change.intent.meaning();
    var stops = all(Cause.STOPPED);
    stops.forEach(outage -> outage.mayBeBack |= outage.isStopOf(subject));
    suspects.remove(change.branch);
    switch (meaning.kind()) {
      case STARTS, RESTARTS -> stops.removeIf(outage -> outage.isStopOf(subject));
      case STOPS, REBOOTS -> {
        if (!meaning.isMarked()) {
          stops.add(new Outage(change, Cause.STOPPED, subject));
        }
      }
      default -> {
        if (meaning.mayTakeDown()) {
          suspects.put(change.branch, change);
        }
      }
    }
  }

  void held(Entry.Gate gate) {
    var place = gate.place();
    if (gate.findsUp()) {
      var names = names(place);
      all(Cause.STOPPED).removeIf(outage -> outage.mayBeBack
          && (outage.isStopOf(names) || place.branch().equals(outage.change.branch)));
    } else if (gate.meaning() == CheckMeaning.STOPPED) {
      Optional.ofNullable(suspects.remove(place.branch())).filter(change -> change.key.isBefore(place))
          .ifPresent(change -> all(Cause.STOPPED).add(new Outage(change, Cause.STOPPED, subject(change))));
    }
  }

  void end(Cause cause, String node) {
    all(cause).removeIf(outage -> outage.subject.contains(node));
  }

  void clear() {
    outages.clear();
  }

  /** A change outside of loops has no work that could end. */
  void completedOutsideLoops(ChangeAttempt change) {
    all(Cause.POSSIBLE).removeIf(outage -> outage.change.key.equals(change.key));
    if (change.intent.meaning().takesDown() || change.intent.meaning().kind() == ChangeMeaning.Kind.STARTS) {
      outsideLoops.add(change);
    }
  }

  private static Set<String> names(Place place) {
    return place.itemNames().collect(Collectors.toSet());
  }

  private static Set<String> subject(ChangeAttempt change) {
    return change.key.itemName().isPresent() ? names(change.key) : Set.of(change.intent.node().orElse(""));
  }

  /** The changes since which a server may be down: for any cause, or because a check has failed on them. */
  Stream<ChangeAttempt> changes() {
    return Stream.concat(Stream.of(Cause.values()).flatMap(this::with).map(outage -> outage.change)
        .sorted(Comparator.comparingInt(change -> change.index)),
        outsideLoops.stream().filter(change -> change.isDoubted && change.isUnchecked));
  }

  private Stream<Outage> with(Cause cause) {
    return all(cause).stream().filter(outage -> outage.change.wasSent());
  }

  boolean has(Cause cause, String node) {
    return with(cause).anyMatch(outage -> outage.subject.contains(node));
  }

  /** The nodes whose last marked outage began at such a place. */
  Stream<String> marked(Predicate<Place> by) {
    var last = new LinkedHashMap<String, Place>();
    with(Cause.MARKED).forEach(outage -> last.put(outage.name(), outage.change.key));
    return last.entrySet().stream().filter(node -> by.test(node.getValue())).map(Map.Entry::getKey);
  }

  /** The same with the servers that were stopped there, except on those nodes. */
  Stream<String> down(Predicate<Place> by, Predicate<String> except) {
    return Stream.concat(marked(by).filter(except.negate()), with(Cause.STOPPED)
        .filter(outage -> by.test(outage.change.key) && outage.subject.stream().noneMatch(except)).map(Outage::name))
        .distinct();
  }
}

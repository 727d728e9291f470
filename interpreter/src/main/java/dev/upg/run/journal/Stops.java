package dev.upg.run.journal;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.CheckMeaning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers that unmarked commands have stopped, and that the run has yet to bring back. A start does that. So does a check, but only after
 * another change: one that follows the stop directly may only wait for the server to be gone.
 */
final class Stops {
  /** @param subject the names of the items around it, or else its node */
  private record Stop(Place key, Set<String> subject, boolean mayBeBack) {
    boolean concerns(Set<String> other) {
      return !other.isEmpty() && (subject.containsAll(other) || other.containsAll(subject));
    }
  }

  private final List<Stop> stops = new ArrayList<>();
  /** By item, its last change if nothing says that it leaves the server up. */
  private final Map<Place, Entry.Intent> suspects = new HashMap<>();

  void take(Entry entry) {
    switch (entry) {
      case Entry.Intent change when !change.key().isOfScope() -> changed(change);
      case Entry.Gate gate when gate.findsUp() -> stops.removeIf(stop -> stop.mayBeBack()
          && (stop.concerns(names(gate.place())) || gate.place().branch().equals(stop.key().branch())));
      case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.HELD && gate.meaning() == CheckMeaning.STOPPED ->
        Optional.ofNullable(suspects.remove(gate.place().branch()))
            .filter(change -> change.key().isBefore(gate.place()))
            .ifPresent(change -> stops.add(new Stop(change.key(), subject(change), false)));
      case Entry.Dropped dropped when dropped.neverRan() -> stops.reversed().stream()
          .filter(stop -> stop.key().equals(dropped.place())).findFirst().ifPresent(stops::remove);
      case Entry.Moment moment when moment.what().equals(Entry.Moment.UP) ->
        stops.removeIf(stop -> stop.subject().contains(moment.text()));
      default -> {
      }
    }
  }

  private void changed(Entry.Intent change) {
    var subject = subject(change);
    var meaning = change.meaning();
    stops.replaceAll(stop -> stop.concerns(subject) ? new Stop(stop.key(), stop.subject(), true) : stop);
    suspects.remove(change.key().branch());
    switch (meaning.kind()) {
      case STARTS, RESTARTS -> stops.removeIf(stop -> stop.concerns(subject));
      case STOPS, REBOOTS -> {
        if (!meaning.isMarked()) {
          stops.add(new Stop(change.key(), subject, meaning.kind() == ChangeMeaning.Kind.REBOOTS));
        }
      }
      default -> {
        if (meaning.mayTakeDown()) {
          suspects.put(change.key().branch(), change);
        }
      }
    }
  }

  private static Set<String> names(Place place) {
    return place.itemNames().collect(Collectors.toSet());
  }

  private static Set<String> subject(Entry.Intent change) {
    return change.key().itemName().isPresent() ? names(change.key()) : Set.of(change.node().orElse(""));
  }

  boolean has(String node) {
    return stops.stream().anyMatch(stop -> stop.subject().contains(node));
  }

  /** What these changes have stopped, except on those nodes: each by the name of its innermost item. */
  Stream<String> by(Predicate<Place> changes, Predicate<String> except) {
    return stops.stream().filter(stop -> changes.test(stop.key()) && stop.subject().stream().noneMatch(except))
        .map(stop -> stop.key().itemName().orElseGet(() -> stop.subject().iterator().next()));
  }
}

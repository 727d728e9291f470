package dev.upg.run.journal;

import dev.upg.language.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Where the places of a journal are in edited sources. All places here are {@link Place#pattern patterns}.
 *
 * @param places new ones by old ones; the longest that leads to a place decides
 * @param again what was probed here, and that a statement here completed, no longer counts
 * @param unsure below these, the statements can't be matched: a change counts only for an equal request
 */
public record Renumbering(Map<Place, Place> places, Collection<Place> again, Collection<Place> unsure) {
  /** The entries as if all had been written under the latest sources. */
  static List<Entry> current(List<Entry> entries) {
    List<Entry> current = new ArrayList<>();
    for (var entry : entries) {
      if (entry instanceof Entry.Revised revised) {
        current = revised(current, revised);
      } else {
        current.add(entry);
      }
    }
    return current;
  }

  /** The same after one more edit, with its entry at the end. */
  public static List<Entry> revised(List<Entry> current, Entry.Revised revised) {
    var places = new HashMap<Place, Place>();
    revised.places().forEach((old, now) -> places.put(Place.parse(old), Place.parse(now)));
    var all = new Renumbering(places, new HashSet<>(revised.again()), revised.unsure()).apply(current, revised.at());
    all.removeIf(entry -> entry instanceof Entry.Look look && look.answer() instanceof Answer.OfValue(Value.Str sum)
        && revised.replacedFiles().contains(sum.value()));
    all.add(revised);
    return all;
  }

  /** The form of {@link #places} in {@link Entry.Revised}. */
  public Map<String, String> written() {
    var written = new TreeMap<String, String>();
    places.forEach((old, now) -> written.put(old.toString(), now.toString()));
    return written;
  }

  /** All that the entries refer to. */
  public static Set<Place> places(Collection<? extends Entry> entries) {
    var places = new HashSet<Place>();
    entries.forEach(entry -> moved(entry, place -> {
      places.add(place);
      return place;
    }));
    return places;
  }

  public static Set<Place> patterns(Collection<? extends Entry> entries) {
    return places(entries).stream().map(Place::pattern).collect(Collectors.toSet());
  }

  private List<Entry> apply(List<Entry> entries, Instant at) {
    var current = new ArrayList<Entry>();
    var finished = new HashSet<Place>();
    var dropped = new LinkedHashSet<Place>();
    entries.stream().filter(Entry.Done.class::isInstance).map(done -> ((Entry.Done) done).place()).filter(Place::isItem)
        .forEach(finished::add);
    for (var entry : entries) {
      switch (entry) {
        case Entry.Look look when isAgain(look.key()) -> {
        }
        case Entry.Skipped skipped when skipped.what().isPresent() && isAgain(skipped.key()) -> {
        }
        case Entry.Done done when !done.place().isItem() && isAgain(done.place()) -> {
        }
        case Entry.Rescued rescued when isAgain(rescued.place())
            && rescued.place().items().stream().noneMatch(finished::contains) ->
          dropped.add(rescued.place());
        default -> current.add(moved(entry, this::place));
      }
    }
    // What is new in a finished `with` runs with its scopes in force.
    entries.stream()
        .filter(
            entry -> entry instanceof Entry.ScopeLeaving scope && scope.completed() && isAgain(scope.place().parent()))
        .forEach(scope -> dropped.add(((Entry.ScopeLeaving) scope).place()));
    dropped.removeIf(place -> place.items().stream().anyMatch(finished::contains));
    dropped.forEach(place -> current.add(new Entry.Dropped(at, place(place), Reason.SOURCES_CHANGED)));
    return current;
  }

  /** What a scope saved has to be restored, whatever the sources say now. */
  private boolean isAgain(Place place) {
    boolean isSaved = place.around(Step.Scope.class::isInstance).stream()
        .anyMatch(scope -> place.depth() > scope.depth() && place.steps().get(scope.depth()) instanceof Step.Statement);
    return again.contains(place.pattern()) || !isSaved && unsure.stream().anyMatch(place.pattern()::isUnder);
  }

  private Place place(Place place) {
    var moved = moved(place.pattern());
    if (moved.equals(place.pattern())) {
      return place;
    }
    // A removed place has its items twice: in what is still around it, and in its whole old place.
    var old = place.after(place.around(Step.Removed.class::isInstance).stream().mapToInt(Place::depth).max().orElse(0));
    var withItems = old.steps().stream().filter(step -> step instanceof Step.Item || step instanceof Step.Scope)
        .toList();
    var steps = new ArrayList<Step>();
    int next = 0;
    for (var step : moved.steps()) {
      next = step instanceof Step.Removed ? 0 : next;
      steps.add(switch (step) {
        case Step.Item any -> withItems.get(next++);
        case Step.Scope scope -> new Step.Scope(scope.index(), ((Step.Scope) withItems.get(next++)).item());
        default -> step;
      });
    }
    place.steps().stream().filter(Step.Effect.class::isInstance).forEach(steps::add);
    return new Place(steps);
  }

  public Place moved(Place pattern) {
    for (int depth = pattern.depth(); depth > 0; depth--) {
      var found = places.get(pattern.first(depth));
      if (found != null) {
        return found.then(pattern.after(depth));
      }
    }
    return pattern;
  }

  private static Entry moved(Entry entry, UnaryOperator<Place> to) {
    return switch (entry) {
      case Entry.Intent e -> e.moved(to.apply(e.key()), e.within().map(to));
      case Entry.Result e -> new Entry.Result(e.at(), to.apply(e.key()), e.answer());
      case Entry.Failed e -> new Entry.Failed(e.at(), to.apply(e.key()), e.why());
      case Entry.Skipped e -> new Entry.Skipped(e.at(), to.apply(e.key()), e.what(), e.why());
      case Entry.Look e ->
        new Entry.Look(e.at(), to.apply(e.key()), e.answer(), e.request(), e.owner().map(to), e.use());
      case Entry.Listed e -> new Entry.Listed(e.at(), to.apply(e.place()), e.source(), e.items(), e.nodes());
      case Entry.Numbered e -> new Entry.Numbered(e.at(), to.apply(e.item()), e.position());
      case Entry.Edited e ->
        new Entry.Edited(e.at(), to.apply(e.key()), e.node(), e.where(), e.was(), e.now(), e.choice());
      case Entry.Done e -> new Entry.Done(e.at(), to.apply(e.place()));
      case Entry.ScopeEntered e ->
        new Entry.ScopeEntered(e.at(), to.apply(e.place()), e.node(), e.shown(), e.before(), e.saved(), e.enterText(),
            e.leaveText(), e.harmful(), e.restoresNothing());
      case Entry.ScopeLeaving e -> new Entry.ScopeLeaving(e.at(), to.apply(e.place()), e.completed(), e.over());
      case Entry.ScopeLeft e ->
        new Entry.ScopeLeft(e.at(), to.apply(e.place()), e.shown(), e.completed(), e.succeeded(), e.why());
      case Entry.Rescued e -> new Entry.Rescued(e.at(), to.apply(e.place()), e.text());
      case Entry.Dropped e -> new Entry.Dropped(e.at(), to.apply(e.place()), e.why());
      case Entry.Gate e ->
        new Entry.Gate(e.at(), to.apply(e.place()), e.condition(), e.meaning(), e.verdict(), e.probes());
      case Entry.Planned e -> new Entry.Planned(e.at(), to.apply(e.place()), e.nodes());
      case Entry.Revised e -> new Entry.Revised(e.at(), e.identity(), e.secrets(), e.places(), e.again(),
          e.unsure().stream().map(to).toList(), e.replacedFiles(), e.facts());
      default -> entry;
    };
  }
}

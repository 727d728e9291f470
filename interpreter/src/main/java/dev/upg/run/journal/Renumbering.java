package dev.upg.run.journal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where things are in changed sources that were done under the old ones. It speaks of patterns: places without the names of loop items,
 * as {@code 0[]/2}.
 *
 * @param places new patterns by old ones; the longest one that leads to a place decides
 * @param again what was read here, and that a statement here was completed, no longer counts
 * @param unsure below these nobody knows which statement is which: a change counts only for one with the same text
 */
public record Renumbering(Map<String, String> places, Collection<String> again, Collection<String> unsure) {
  /** A part of the place of what the changed sources don't have; the revision's number follows, and the whole old place. */
  public static final String GONE = "gone-";

  private static final Pattern IS_GONE = Pattern.compile("(?:.*/)?" + GONE + "(\\d+)/(.*)");
  private static final Pattern ITEM = Pattern.compile("\\[[^\\]]*\\]");
  /** What a scope reads before it is entered: it has to be restored, whatever the sources say now. */
  private static final Pattern READ_BY_SCOPE = Pattern.compile(".*/scope\\d+/\\d.*");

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

  /**
   * The same when the sources change once more.
   *
   * @return with the new entry at its end
   */
  public static List<Entry> revised(List<Entry> current, Entry.Revised revised) {
    var all = new Renumbering(revised.places(), new HashSet<>(revised.again()), revised.unsure()).apply(current,
        revised.at());
    all.add(revised);
    return all;
  }

  /** Whether the sources have nothing any more where this was done. */
  public static boolean isGone(String place) {
    return gone(place).isPresent();
  }

  /** What is gone: since which revision, and where it was before that. */
  public record Gone(int revision, String place) {}

  public static Optional<Gone> gone(String place) {
    var found = IS_GONE.matcher(place);
    return found.matches()
        ? Optional.of(new Gone(Integer.parseInt(found.group(1)), found.group(2)))
        : Optional.empty();
  }

  /** All that entries speak of, without what follows a {@code #}. */
  public static Set<String> patterns(Collection<? extends Entry> entries) {
    var patterns = new TreeSet<String>();
    entries.forEach(entry -> moved(entry, place -> {
      patterns.add(pattern(place));
      return place;
    }));
    return patterns;
  }

  static String pattern(String place) {
    return ITEM.matcher(place.replaceFirst("#.*", "")).replaceAll("[]");
  }

  private List<Entry> apply(List<Entry> entries, Instant at) {
    var current = new ArrayList<Entry>();
    var reopened = new HashSet<String>();
    var dropped = new ArrayList<String>();
    for (var entry : entries) {
      switch (entry) {
        case Entry.Look look when isAgain(look.key()) -> {
        }
        case Entry.Skipped skipped when skipped.what().isPresent() && isAgain(skipped.key()) -> {
        }
        case Entry.Done done when !done.place().endsWith("]") && isAgain(done.place()) -> reopened.add(done.place());
        case Entry.Rescued rescued when isAgain(rescued.place()) -> dropped.add(rescued.place());
        default -> current.add(moved(entry, this::place));
      }
    }
    // What is new in a finished `with` is done with its scopes in force: they are entered again.
    entries.stream().filter(Entry.ScopeEntered.class::isInstance).map(entry -> ((Entry.ScopeEntered) entry).place())
        .filter(scope -> reopened.contains(scope.replaceFirst("/scope\\d+$", ""))).distinct().forEach(dropped::add);
    dropped.forEach(place -> current.add(new Entry.Dropped(at, place(place), "the sources changed")));
    return current;
  }

  private boolean isAgain(String place) {
    return again.contains(pattern(place)) || isUnsure(place, unsure) && !READ_BY_SCOPE.matcher(place).matches();
  }

  static boolean isUnsure(String place, Collection<String> unsure) {
    var pattern = pattern(place);
    return unsure.stream().anyMatch(below -> History.isUnder(pattern, below));
  }

  String place(String place) {
    var pattern = ITEM.matcher(place).replaceAll("[]");
    var moved = moved(pattern);
    if (moved.equals(pattern)) {
      return place;
    }
    var items = ITEM.matcher(place.substring(old(place))).results().map(MatchResult::group).toList();
    return filled(moved.substring(0, old(moved)), items) + filled(moved.substring(old(moved)), items);
  }

  /** Where the old place begins of what is gone; 0 for what isn't. */
  private static int old(String place) {
    return Math.max(0, place.lastIndexOf(GONE));
  }

  private static String filled(String pattern, List<String> items) {
    var left = items.iterator();
    return Pattern.compile("\\[]").matcher(pattern).replaceAll(empty -> Matcher.quoteReplacement(left.next()));
  }

  /** The same for a pattern. */
  public String moved(String pattern) {
    for (int end = pattern.length(); end > 0; end = previous(pattern, end)) {
      var found = places.get(pattern.substring(0, end));
      if (found != null) {
        return found + pattern.substring(end);
      }
    }
    return pattern;
  }

  private static int previous(String pattern, int end) {
    int at = end - 1;
    while (at > 0 && "/[#".indexOf(pattern.charAt(at)) < 0) {
      at--;
    }
    return at;
  }

  private static Entry moved(Entry entry, UnaryOperator<String> to) {
    return switch (entry) {
      case Entry.Intent e -> new Entry.Intent(e.at(), to.apply(e.key()), e.node(), e.what(), e.where(), e.job(),
          e.accept(), e.timeoutMillis(), e.onResume(), e.within().map(to), e.comment());
      case Entry.Result e -> new Entry.Result(e.at(), to.apply(e.key()), e.answer());
      case Entry.Failed e -> new Entry.Failed(e.at(), to.apply(e.key()), e.why());
      case Entry.Skipped e -> new Entry.Skipped(e.at(), to.apply(e.key()), e.what(), e.why());
      case Entry.Look e -> new Entry.Look(e.at(), to.apply(e.key()), e.answer());
      case Entry.Done e -> new Entry.Done(e.at(), to.apply(e.place()));
      case Entry.ScopeEntered e ->
        new Entry.ScopeEntered(e.at(), to.apply(e.place()), e.node(), e.shown(), e.before());
      case Entry.ScopeLeaving e -> new Entry.ScopeLeaving(e.at(), to.apply(e.place()), e.completed());
      case Entry.ScopeLeft e ->
        new Entry.ScopeLeft(e.at(), to.apply(e.place()), e.shown(), e.completed(), e.succeeded());
      case Entry.Rescued e -> new Entry.Rescued(e.at(), to.apply(e.place()), e.text());
      case Entry.Dropped e -> new Entry.Dropped(e.at(), to.apply(e.place()), e.why());
      case Entry.Gate e -> new Entry.Gate(e.at(), to.apply(e.place()), e.condition(), e.verdict());
      case Entry.Planned e -> new Entry.Planned(e.at(), to.apply(e.place()), e.nodes());
      case Entry.Revised e -> new Entry.Revised(e.at(), e.identity(), e.secrets(), e.places(), e.again(),
          e.unsure().stream().map(to).toList());
      case Entry.Opened e -> e;
      case Entry.Began e -> e;
      case Entry.Started e -> e;
      case Entry.Forgotten e -> e;
      case Entry.Node e -> e;
      case Entry.Moment e -> e;
      case Entry.VersionSeen e -> e;
      case Entry.Ended e -> e;
    };
  }
}

package dev.upg.run.revision;

import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.run.journal.Place;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Which statements of one list are which of another: first those that say the same, in order; then those that only moved; then those that
 * were edited where they stand. What isn't certain is no match.
 */
final class Matching {
  private static final int ACTS = 100;
  private static final int HOLDS = 50;
  private static final int SHARED = 40;

  private final List<Part> before;
  private final List<Part> now;
  /** By the path of a part before. */
  private final Map<Place, Match> matches = new HashMap<>();
  private final Map<Place, List<Part>> candidates = new HashMap<>();
  /** The paths of the present parts that have a match. */
  private final Set<Place> taken = new HashSet<>();

  /** @param withEdits whether a statement that says something else can be a match */
  Matching(List<Statement> before, List<Statement> now, boolean withEdits) {
    this.before = Part.of(before);
    this.now = Part.of(now);
    matchInOrder();
    var inOrder = matches();
    matchMoved();
    if (withEdits) {
      matchEdited(inOrder);
    }
  }

  /** A part before, and what it is now. */
  record Match(Part before, Part now, boolean isEdited) {}

  /** The innermost part that a path leads to, from the list before. */
  Optional<Part> before(Place path) {
    return before.stream().filter(part -> path.isUnder(part.path()))
        .max(Comparator.comparing(part -> part.path().depth()));
  }

  Optional<Match> match(Part part) {
    return Optional.ofNullable(matches.get(part.path()));
  }

  /** The new statements that may be the edited form of one without a match. */
  List<Part> candidates(Part part) {
    return added(candidates.getOrDefault(part.path(), List.of()));
  }

  void edited(Part old, Part present) {
    pair(old, present, true);
  }

  List<Match> matches() {
    return before.stream().map(this::match).flatMap(Optional::stream).toList();
  }

  List<Part> gone() {
    return gone(before);
  }

  private List<Part> gone(List<Part> old) {
    return old.stream().filter(part -> match(part).isEmpty()).toList();
  }

  List<Part> added() {
    return added(now);
  }

  private List<Part> added(List<Part> present) {
    return present.stream().filter(part -> !taken.contains(part.path())).toList();
  }

  private void pair(Part old, Part present, boolean isEdited) {
    matches.put(old.path(), new Match(old, present, isEdited));
    taken.add(present.path());
  }

  private void matchInOrder() {
    int[][] best = new int[before.size() + 1][now.size() + 1];
    for (int i = before.size() - 1; i >= 0; i--) {
      for (int j = now.size() - 1; j >= 0; j--) {
        int paired = weight(before.get(i), now.get(j)) + best[i + 1][j + 1];
        best[i][j] = Math.max(Math.max(best[i + 1][j], best[i][j + 1]), paired);
      }
    }
    int i = 0;
    int j = 0;
    while (i < before.size() && j < now.size()) {
      int weight = weight(before.get(i), now.get(j));
      if (weight > 0 && best[i][j] == weight + best[i + 1][j + 1]) {
        pair(before.get(i++), now.get(j++), false);
      } else if (best[i][j] == best[i + 1][j]) {
        i++;
      } else {
        j++;
      }
    }
  }

  /**
   * What does something counts more than what is only around it; of several that say the same, the one that holds the same and stands in
   * the same. A loop that shares nothing with another is another one.
   */
  private static int weight(Part was, Part is) {
    if (!was.isLike(is)) {
      return 0;
    }
    int shared = (int) was.holds().stream().filter(is.holds()::contains).count();
    if (was.node() instanceof Foreach && shared == 0) {
      return 0;
    }
    return (was.acts() || was.isScope() ? ACTS : HOLDS) + (was.around().equals(is.around()) ? 1 : 0)
        + (shared == 0 ? 0 : SHARED * shared / Math.max(was.holds().size(), is.holds().size()));
  }

  /** Of equally good candidates, the first is taken. */
  private void matchMoved() {
    for (var old : gone()) {
      added().stream().filter(present -> weight(old, present) > 0)
          .max(Comparator.comparingInt(present -> weight(old, present)))
          .ifPresent(present -> pair(old, present, false));
    }
  }

  /** What stands between the same two unchanged statements as before counts as edited. */
  private void matchEdited(List<Match> inOrder) {
    int i = 0;
    int j = 0;
    for (var unchanged : inOrder) {
      int last = before.indexOf(unchanged.before());
      int until = now.indexOf(unchanged.now());
      matchEdited(before.subList(i, last), now.subList(j, until));
      i = last + 1;
      j = until + 1;
    }
    matchEdited(before.subList(i, before.size()), now.subList(j, now.size()));
  }

  private void matchEdited(List<Part> old, List<Part> present) {
    pairInOrder(gone(old), added(present), Part::effect);
    pairInOrder(gone(old), added(present), Part::kind);
    gone(old).forEach(part -> candidates.put(part.path(), like(part, added(present), Part::kind)));
  }

  /** Statements with the same key, if there are as many as before. */
  private void pairInOrder(List<Part> old, List<Part> present, Function<Part, String> key) {
    for (var one : old) {
      var were = like(one, old, key);
      var are = like(one, present, key);
      if (were.contains(one) && were.size() == are.size()) {
        edited(one, are.get(were.indexOf(one)));
      }
    }
  }

  private static List<Part> like(Part part, List<Part> among, Function<Part, String> key) {
    var wanted = key.apply(part);
    return among.stream().filter(other -> !other.isScope() && key.apply(other).equals(wanted)).toList();
  }
}

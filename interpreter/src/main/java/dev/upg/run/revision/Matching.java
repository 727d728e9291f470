package dev.upg.run.revision;

import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.run.journal.Place;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Which statements of one list are which of another: first those that say the same, in order; then those that only moved; then those that
 * were edited where they stand. What isn't certain is no match.
 */
final class Matching {
  private static final int NONE = -1;
  private static final int ACTS = 100;
  private static final int HOLDS = 50;
  private static final int SHARED = 40;

  private final List<Part> before;
  private final List<Part> now;
  /** For each part before: which it is now. */
  private final int[] found;
  private final int[] origin;
  private final BitSet edited = new BitSet();
  private final Map<Integer, List<Integer>> candidates = new HashMap<>();

  /** @param withEdits whether a statement that says something else can be a match */
  Matching(List<Statement> before, List<Statement> now, boolean withEdits) {
    this.before = Part.of(before);
    this.now = Part.of(now);
    found = new int[this.before.size()];
    origin = new int[this.now.size()];
    Arrays.fill(found, NONE);
    Arrays.fill(origin, NONE);
    var inOrder = matchInOrder();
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
    int at = before.indexOf(part);
    return found[at] == NONE ? Optional.empty() : Optional.of(new Match(part, now.get(found[at]), edited.get(at)));
  }

  /** The new statements that may be the edited form of one without a match. */
  List<Part> candidates(Part part) {
    return candidates.getOrDefault(before.indexOf(part), List.of()).stream().filter(at -> origin[at] == NONE)
        .map(now::get).toList();
  }

  void edited(Part old, Part present) {
    pair(before.indexOf(old), now.indexOf(present));
    edited.set(before.indexOf(old));
  }

  List<Match> matches() {
    return before.stream().map(this::match).flatMap(Optional::stream).toList();
  }

  List<Part> gone() {
    return IntStream.range(0, before.size()).filter(i -> found[i] == NONE).mapToObj(before::get).toList();
  }

  List<Part> added() {
    return IntStream.range(0, now.size()).filter(i -> origin[i] == NONE).mapToObj(now::get).toList();
  }

  private void pair(int old, int present) {
    found[old] = present;
    origin[present] = old;
  }

  /** @return what was matched, before any other is */
  private BitSet matchInOrder() {
    int[][] best = new int[before.size() + 1][now.size() + 1];
    for (int i = before.size() - 1; i >= 0; i--) {
      for (int j = now.size() - 1; j >= 0; j--) {
        best[i][j] = Math.max(Math.max(best[i + 1][j], best[i][j + 1]), weight(i, j) + best[i + 1][j + 1]);
      }
    }
    var matched = new BitSet();
    int i = 0;
    int j = 0;
    while (i < before.size() && j < now.size()) {
      int weight = weight(i, j);
      if (weight > 0 && best[i][j] == weight + best[i + 1][j + 1]) {
        matched.set(i);
        pair(i++, j++);
      } else if (best[i][j] == best[i + 1][j]) {
        i++;
      } else {
        j++;
      }
    }
    return matched;
  }

  /**
   * What does something counts more than what is only around it; of several that say the same, the one that holds the same and stands in
   * the same. A loop that shares nothing with another is another one.
   */
  private int weight(int old, int present) {
    var was = before.get(old);
    var is = now.get(present);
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

  private void matchMoved() {
    for (int i = 0; i < before.size(); i++) {
      int old = i;
      if (found[old] == NONE) {
        unmatched(origin, 0, now.size()).stream().filter(present -> weight(old, present) > 0)
            .max(Comparator.comparingInt((Integer present) -> weight(old, present)).thenComparing(Comparator
                .reverseOrder()))
            .ifPresent(present -> pair(old, present));
      }
    }
  }

  /** What stands between the same two unchanged statements as before counts as edited. */
  private void matchEdited(BitSet inOrder) {
    int i = 0;
    int j = 0;
    while (i <= before.size()) {
      int end = inOrder.nextSetBit(i);
      int last = end < 0 ? before.size() : end;
      int until = end < 0 ? now.size() : found[end];
      pairInOrder(unmatched(found, i, last), unmatched(origin, j, until), Part::effect);
      pairInOrder(unmatched(found, i, last), unmatched(origin, j, until), Part::kind);
      for (int old : unmatched(found, i, last)) {
        candidates.put(old, like(before.get(old).kind(), unmatched(origin, j, until), now, Part::kind));
      }
      i = last + 1;
      j = until + 1;
    }
  }

  private static List<Integer> unmatched(int[] other, int from, int to) {
    return IntStream.range(from, to).filter(at -> other[at] == NONE).boxed().toList();
  }

  /** Statements with the same key, if there are as many as before. */
  private void pairInOrder(List<Integer> old, List<Integer> present, Function<Part, String> keyOf) {
    for (int one : old) {
      var key = keyOf.apply(before.get(one));
      var were = like(key, old, before, keyOf);
      var are = like(key, present, now, keyOf);
      if (were.contains(one) && were.size() == are.size()) {
        edited(before.get(one), now.get(are.get(were.indexOf(one))));
      }
    }
  }

  private static List<Integer> like(String key, List<Integer> among, List<Part> parts, Function<Part, String> keyOf) {
    return among.stream().filter(at -> !parts.get(at).isScope() && keyOf.apply(parts.get(at)).equals(key)).toList();
  }
}

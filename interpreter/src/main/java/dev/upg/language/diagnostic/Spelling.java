package dev.upg.language.diagnostic;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** "Did you mean": the known name nearest to one that isn't known. */
public final class Spelling {
  private Spelling() {}

  /** @return the nearest of {@code known}, when it is near enough to be meant: a third of its letters may differ; one letter alone is near to nothing */
  public static Optional<String> nearest(String name, Collection<String> known) {
    var lower = name.toLowerCase(Locale.ROOT);
    var swapped = known.stream().filter(candidate -> isSwapped(name, candidate)).findFirst();
    if (swapped.isPresent()) {
      return swapped;
    }
    return known.stream().filter(candidate -> !candidate.equals(name)).map(candidate -> new Candidate(candidate,
        LevenshteinDistance.getDefaultInstance().apply(lower, candidate.toLowerCase(Locale.ROOT))))
        .filter(candidate -> Math.min(name.length(), candidate.name.length()) > 1)
        .filter(candidate -> candidate.distance <= Math.max(1, Math.max(name.length(), candidate.name.length()) / 3))
        .min(Comparator.comparingInt(Candidate::distance).thenComparing(Candidate::name)).map(Candidate::name);
  }

  /** Whether the names differ in at most one letter, or in the order of two. */
  public static boolean isTypo(String name, String known) {
    return LevenshteinDistance.getDefaultInstance().apply(name, known) <= 1 || isSwapped(name, known);
  }

  /** Whether two letters beside each other have changed places, the most common slip of all. */
  private static boolean isSwapped(String name, String known) {
    int at = Arrays.mismatch(name.toCharArray(), known.toCharArray());
    return at >= 0 && at < name.length() - 1
        && known.equals(name.substring(0, at) + name.charAt(at + 1) + name.charAt(at) + name.substring(at + 2));
  }

  /** A label: {@code did you mean `x`?}, or {@code otherwise} when nothing is near. */
  public static String label(String name, Collection<String> known, String otherwise) {
    return nearest(name, known).map(found -> "did you mean `" + found + "`?").orElse(otherwise);
  }

  private record Candidate(String name, int distance) {}
}

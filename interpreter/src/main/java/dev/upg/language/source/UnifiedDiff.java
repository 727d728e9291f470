package dev.upg.language.source;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.Change;
import com.github.difflib.patch.DeltaType;
import com.github.difflib.patch.Patch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;

/** What differs between two texts, line by line, as {@code diff -u} prints it and {@code patch} reads it. */
public final class UnifiedDiff {
  private static final int CONTEXT = 3;
  /** Finding the shortest difference takes quadratic time: with more changed lines than this, the whole text is replaced. */
  private static final int MOST = 5_000;
  private static final String NO_END = "\\ No newline at end of file";

  private UnifiedDiff() {}

  /** @return empty when the texts are the same; every line has its end */
  public static String of(String name, String before, String after) {
    var old = lines(before);
    return UnifiedDiffUtils.generateUnifiedDiff("a/" + name, "b/" + name, old, patch(old, lines(after)), CONTEXT)
        .stream()
        .map(line -> (line.startsWith("@@") ? posixRanges(line) : line) + "\n").collect(Collectors.joining());
  }

  /** The lines of the hunks, where each line of the two texts is shown as the item at its index in the respective list. */
  public static List<String> hunks(String before, String after, List<String> shownBefore, List<String> shownAfter) {
    var changes = patch(lines(before), lines(after)).getDeltas().stream()
        .map(delta -> new Change(delta.getType(), delta.getSource().getPosition(), delta.getSource().last() + 1,
            delta.getTarget().getPosition(), delta.getTarget().last() + 1))
        .toList();
    var old = lines(String.join("\n", shownBefore));
    var shown = Patch.generate(old, lines(String.join("\n", shownAfter)), changes);
    return UnifiedDiffUtils.generateUnifiedDiff("", "", old, shown, CONTEXT).stream().skip(2)
        .flatMap(line -> Arrays.stream((line.startsWith("@@") ? posixRanges(line) : line).split("\n", -1))).toList();
  }

  private static Patch<String> patch(List<String> before, List<String> after) {
    var surplus = new HashMap<String, Integer>();
    before.forEach(line -> surplus.merge(line, 1, Integer::sum));
    after.forEach(line -> surplus.merge(line, -1, Integer::sum));
    return surplus.values().stream().mapToInt(Math::abs).sum() <= MOST
        ? DiffUtils.diff(before, after)
        : Patch.generate(before, after, List.of(new Change(DeltaType.CHANGE, 0, before.size(), 0, after.size())));
  }

  /** POSIX leaves out a count of one, and starts an empty file at line 0; the library does neither. */
  private static String posixRanges(String header) {
    return header.replace("1,0 ", "0,0 ").replace(",1 ", " ");
  }

  /** A last line without an end differs from one that has it. */
  private static List<String> lines(String text) {
    var lines = new ArrayList<>(Arrays.asList(text.split("\n", -1)));
    var last = lines.removeLast();
    if (!last.isEmpty()) {
      lines.add(last + "\n" + NO_END);
    }
    return lines;
  }
}

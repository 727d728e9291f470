package dev.upg.run.event;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds many texts in one pass, however their characters are {@link Escapes escaped}: by their first bytes, so that what a text costs
 * depends on its length, not on how many are looked for. Immutable.
 */
final class Occurrences {
  private static final int LONGEST_START = 4;

  private final int startLength;
  private final int longest;
  private final Map<String, List<String>> byStart = new HashMap<>();
  private final BitSet firstBytes = new BitSet();
  private final WrappedBase64 wrapped;

  /** From {@code begin} up to, but not including, {@code end}. */
  record Range(int begin, int end) {}

  /** So many bytes of a wanted text have matched, up to this index of the text. */
  private record Progress(int matched, int at) {}

  /**
   * @param texts none of them empty
   * @param base64 those of them that may be broken over lines
   */
  Occurrences(Collection<String> texts, Collection<String> base64) {
    var wanted = texts.stream().map(Escapes::bytes).toList();
    wrapped = new WrappedBase64(base64);
    startLength = wanted.stream().mapToInt(String::length).reduce(LONGEST_START, Math::min);
    longest = wanted.stream().mapToInt(String::length).max().orElse(0);
    for (var bytes : wanted) {
      byStart.computeIfAbsent(bytes.substring(0, startLength), start -> new ArrayList<>()).add(bytes);
      firstBytes.set(bytes.charAt(0));
    }
  }

  /** Those that overlap are replaced as one: nothing of any is left. */
  String replaceIn(String text, String replacement) {
    var ranges = ranges(text);
    if (ranges.isEmpty()) {
      return text;
    }
    var replaced = new StringBuilder();
    int copied = 0;
    for (var range : ranges) {
      replaced.append(text, copied, range.begin).append(replacement);
      copied = range.end;
    }
    return replaced.append(text, copied, text.length()).toString();
  }

  /** An index near the end of an unfinished text that is inside no occurrence, however the text continues. */
  int safeCut(String text) {
    int reach = longest * Escapes.LONGEST;
    int cut = Math.max(0, text.length() - reach);
    int from = Math.max(0, cut - reach);
    for (var range : ranges(text.substring(from))) {
      cut = from + range.begin < cut ? Math.max(cut, from + range.end) : cut;
    }
    return cut > 0 && cut < text.length() && Character.isLowSurrogate(text.charAt(cut)) ? cut - 1 : cut;
  }

  private List<Range> ranges(String text) {
    var found = new ArrayList<>(wrapped.ranges(text));
    for (int at = 0; longest > 0 && at < text.length(); at++) {
      int end = at;
      for (var wanted : candidates(text, at)) {
        end = Math.max(end, end(wanted, text, at));
      }
      if (end > at) {
        found.add(new Range(at, end));
      }
    }
    found.sort(Comparator.comparingInt(Range::begin));
    var ranges = new ArrayList<Range>();
    for (var range : found) {
      var before = !ranges.isEmpty() && range.begin < ranges.getLast().end ? ranges.removeLast() : range;
      ranges.add(new Range(before.begin, Math.max(before.end, range.end)));
    }
    return ranges;
  }

  /** What is compared with the text at this place. */
  List<String> candidates(String text, int at) {
    char first = text.charAt(at);
    if (Escapes.isPlain(first) && !firstBytes.get(first)) {
      return List.of();
    }
    int plain = at;
    while (plain < Math.min(text.length(), at + startLength) && Escapes.isPlain(text.charAt(plain))) {
      plain++;
    }
    if (plain == at + startLength) {
      return byStart.getOrDefault(text.substring(at, plain), List.of());
    }
    var starts = new HashSet<String>();
    addStarts(text.substring(at, plain), text, plain, starts);
    return starts.stream().flatMap(start -> byStart.getOrDefault(start, List.of()).stream()).toList();
  }

  private void addStarts(String read, String text, int at, Set<String> starts) {
    if (read.length() >= startLength) {
      starts.add(read.substring(0, startLength));
    } else if (read.isEmpty() || firstBytes.get(read.charAt(0))) {
      Escapes.at(text, at, !read.isEmpty()).forEach(next -> addStarts(read + next.bytes(), text, next.end(), starts));
    }
  }

  /** Where it ends if it begins at this index; else that index. */
  private static int end(String wanted, String text, int begin) {
    int end = begin;
    var seen = new HashSet<Progress>();
    var open = new ArrayDeque<>(List.of(new Progress(0, begin)));
    while (!open.isEmpty()) {
      var progress = open.pop();
      if (progress.matched == wanted.length()) {
        end = Math.max(end, progress.at);
      } else if (seen.add(progress)) {
        for (var next : Escapes.at(text, progress.at, progress.matched > 0)) {
          if (wanted.startsWith(next.bytes(), progress.matched)) {
            open.push(new Progress(progress.matched + next.bytes().length(), next.end()));
          }
        }
      }
    }
    return end;
  }
}

package dev.upg.run.event;

import dev.upg.run.event.Occurrences.Range;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the parts of Base64 texts that an encoder has broken over lines. Output is masked line by line, so each part is recognized alone: by its
 * place at the end of a full line, or at the start of the next. Immutable.
 */
final class WrappedBase64 {
  /** Ruby wraps at 60 columns, OpenSSL at 64, {@code base64} and Python at 76. */
  private static final int NARROWEST = 60;
  /** A shorter part is about two bytes, and would be found in ordinary words. */
  private static final int SHORTEST = 4;
  /** Inside a string literal, the line break is an escape. */
  private static final Pattern RUN = Pattern
      .compile("(?<start>(?m:^)[ \\t]*+|\\\\n)?(?<run>[A-Za-z0-9+/=]++)");

  private record Part(String whole, int offset) {}

  private final Map<String, List<Part>> parts = new HashMap<>();

  WrappedBase64(Collection<String> encoded) {
    for (var whole : encoded) {
      for (int offset = 0; offset + SHORTEST <= whole.length(); offset++) {
        parts.computeIfAbsent(whole.substring(offset, offset + SHORTEST), key -> new ArrayList<>())
            .add(new Part(whole, offset));
      }
    }
  }

  List<Range> ranges(String text) {
    var ranges = new ArrayList<Range>();
    var matcher = RUN.matcher(text);
    while (!parts.isEmpty() && matcher.find()) {
      int begin = matcher.start("run");
      int end = matcher.end("run");
      boolean isFull = end - begin >= NARROWEST;
      if (matcher.start("start") >= 0 && end - begin >= SHORTEST) {
        for (var part : at(text, begin)) {
          int rest = part.whole.length() - part.offset;
          int length = isFull ? Math.min(rest, end - begin) : rest;
          if (text.regionMatches(begin, part.whole, part.offset, length)) {
            ranges.add(new Range(begin, begin + length));
          }
        }
      }
      if (isFull) {
        for (var part : at(text, end - SHORTEST)) {
          int length = part.offset + SHORTEST;
          if (text.regionMatches(end - length, part.whole, 0, length)) {
            ranges.add(new Range(end - length, end));
          }
        }
      }
    }
    return ranges;
  }

  private List<Part> at(String text, int index) {
    return parts.getOrDefault(text.substring(index, index + SHORTEST), List.of());
  }
}

package dev.upg;

import java.util.List;
import java.util.Random;

/** Damages valid input, for the fuzz tests of upg's own parsers. */
public final class Mutations {
  private static final List<String> FRAGMENTS = List.of("(", ")", "[", "]", "{", "}", "{{", "}}", "{%", "%}", "${",
      "\"", "'", "\\",
      "\n", "\r", "\t", " ", "\0", "\u00a0", "\uFEFF", "🚀", "#", ";", ":", "=", ",", "*", "?", "!", "-", ".", "|", "%",
      "~", "/", "&a ",
      "*a", "0", "-1", "99999999999999999999", "1e999");

  private Mutations() {}

  /** One to three changes. A repeated slice makes the input deep or long. */
  public static String of(String valid, long seed) {
    var random = new Random(seed);
    var text = valid;
    for (int left = 1 + random.nextInt(3); left > 0 && !text.isEmpty(); left--) {
      int start = random.nextInt(text.length());
      int end = Math.min(text.length(), start + 1 + random.nextInt(random.nextBoolean() ? 3 : 30));
      var slice = text.substring(start, end);
      var fragment = FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
      int other = random.nextInt(text.length());
      text = text.substring(0, start) + switch (random.nextInt(7)) {
        case 0 -> "";
        case 1 -> fragment;
        case 2 -> fragment + slice;
        case 3 -> text.substring(other, Math.min(text.length(), other + 20));
        case 4 -> slice.repeat(2);
        case 5 -> slice.repeat(Math.max(2, (1 << random.nextInt(17)) / slice.length()));
        default -> fragment.repeat(1 << random.nextInt(17)) + slice;
      } + text.substring(end);
    }
    return text;
  }
}

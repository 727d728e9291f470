package dev.upg.inventory;

import dev.upg.language.source.Span;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A host as written, with its ranges spread out: {@code db[01:03].example.com:2222} is three names and a port.
 *
 * @param names in order, at least one
 */
record HostPattern(List<String> names, Optional<Long> port) {
  private static final Pattern BRACKETED_PORT = Pattern.compile("\\[(.+)]:([0-9]{1,9})");
  private static final Pattern PORT = Pattern.compile("((?:[^:\\[\\]]|\\[[^]]*])*+):([0-9]{1,9})");
  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}._-]*");
  private static final Pattern IPV6 = Pattern
      .compile("[0-9a-fA-F:.]*:[0-9a-fA-F:.]*:[0-9a-fA-F:.]*(%[\\p{L}\\p{N}._-]+)?");
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

  /** Something about the pattern is wrong; carried to {@link #parse}. */
  private static final class Wrong extends Exception {
    private final String help;

    Wrong(String label, String help) {
      super(label, null, false, false);
      this.help = help;
    }
  }

  /** Empty after a report. */
  static Optional<HostPattern> parse(String text, Span at, Draft draft) {
    try {
      var match = Stream.of(BRACKETED_PORT, PORT).map(form -> form.matcher(text)).filter(Matcher::matches).findFirst();
      var port = match.map(found -> Long.valueOf(found.group(2)));
      var names = expand(match.map(found -> found.group(1)).orElse(text));
      checkName(names.getFirst());
      return Optional.of(new HostPattern(List.copyOf(names), port));
    } catch (Wrong e) {
      draft.report(at, "Invalid host `" + text + "`", e.getMessage(), e.help);
      return Optional.empty();
    }
  }

  private static List<String> expand(String pattern) throws Wrong {
    List<String> names = List.of("");
    int from = 0;
    for (int open = pattern.indexOf('['); open >= 0; open = pattern.indexOf('[', from)) {
      int close = pattern.indexOf(']', open);
      if (close < 0) {
        throw new Wrong("the range has no closing `]`", "Write a range as `db[1:6]`, `db[01:10]` or `db-[a:f]`.");
      }
      names = join(names, pattern.substring(from, open), range(pattern.substring(open + 1, close)));
      from = close + 1;
    }
    return join(names, pattern.substring(from), List.of(""));
  }

  private static List<String> join(List<String> heads, String text, List<String> tails) throws Wrong {
    if ((long) heads.size() * tails.size() > Draft.MAX_NODES) {
      throw tooMany();
    }
    return heads.stream().flatMap(head -> tails.stream().map(tail -> head + text + tail)).toList();
  }

  private static List<String> range(String text) throws Wrong {
    var bounds = text.split(":", -1);
    if (bounds.length < 2 || bounds.length > 3) {
      throw new Wrong("`[" + text + "]` isn't a range",
          "Write a range as `[1:6]`, `[01:10]`, `[a:f]` or, with a step, `[0:10:2]`.");
    }
    int step = bounds.length == 3 ? number(bounds[2], "step") : 1;
    if (step < 1) {
      throw new Wrong("invalid range step " + step, "Write a step of 1 or more.");
    }
    var begin = bounds[0].isEmpty() ? "0" : bounds[0];
    var end = bounds[1];
    if (end.isEmpty()) {
      throw new Wrong("`[" + text + "]` has no end", "Add the end of the range: `[" + begin + ":10]`.");
    }
    var names = begin.length() == 1 && LETTERS.contains(begin) ? letters(begin, end, step) : numbers(begin, end, step);
    if (names.isEmpty()) {
      throw new Wrong("the range is empty: `" + begin + "` comes after `" + end + "`", "Put the lower bound first.");
    }
    return names;
  }

  private static List<String> letters(String begin, String end, int step) throws Wrong {
    if (end.length() != 1 || !LETTERS.contains(end)) {
      throw new Wrong("the range starts with a letter but ends with `" + end + "`",
          "Write two letters or two numbers.");
    }
    return steps(LETTERS.indexOf(begin), LETTERS.indexOf(end), step).mapToObj(i -> LETTERS.substring(i, i + 1))
        .toList();
  }

  private static List<String> numbers(String begin, String end, int step) throws Wrong {
    int first = number(begin, "begin");
    int last = number(end, "end");
    boolean padded = begin.length() > 1 && begin.charAt(0) == '0';
    if (padded && begin.length() != end.length()) {
      throw new Wrong("`" + begin + "` and `" + end + "` have different lengths",
          "With leading zeros, both ends need the same number of digits.");
    }
    if ((last - first) / step >= Draft.MAX_NODES) {
      throw tooMany();
    }
    return steps(first, last, step).mapToObj(String::valueOf)
        .map(digits -> padded ? "0".repeat(begin.length() - digits.length()) + digits : digits).toList();
  }

  private static IntStream steps(int first, int last, int step) {
    return IntStream.iterate(first, i -> i <= last, i -> i + step);
  }

  private static int number(String text, String part) throws Wrong {
    if (!text.matches("[0-9]{1,9}")) {
      throw new Wrong("the range's " + part + " is `" + text + "`", "Write two letters or two integers.");
    }
    return Integer.parseInt(text);
  }

  private static Wrong tooMany() {
    return new Wrong("expands to more than " + Draft.MAX_NODES + " hosts", "Check the bounds of the ranges.");
  }

  private static void checkName(String name) throws Wrong {
    if (NAME.matcher(name).matches() || IPV6.matcher(name).matches()) {
      return;
    }
    if (name.isEmpty()) {
      throw new Wrong("the name is missing", "Write a host name before the port.");
    }
    if (name.contains("@")) {
      throw new Wrong("a host name can't include a user", "Write `" + name.substring(name.indexOf('@') + 1)
          + " ansible_user=" + name.substring(0, name.indexOf('@')) + "`.");
    }
    if (name.contains(":")) {
      throw new Wrong("expected a port after `:`", "Write `host:port`. In YAML, write the host as a key.");
    }
    throw new Wrong("a host name can only contain letters, digits, `.`, `-` and `_`",
        name.contains(",")
            ? "Write one host per line."
            : "Rename the host, and put its address in `ansible_host`.");
  }
}

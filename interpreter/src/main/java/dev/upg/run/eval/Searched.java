package dev.upg.run.eval;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A text that a regular expression is looked for in; one that goes back and forth in it without end is given up. */
public final class Searched implements CharSequence {
  /** A few seconds; what ends at all ends far earlier, also in the longest output that is kept. */
  private static final long STEPS = 200_000_000;
  private static final Memo<Regex, Pattern> PATTERNS = new Memo<>(100_000);

  private record Regex(String text, int flags) {}

  /** The search took too many steps. */
  public static final class TooHard extends RuntimeException {
    private TooHard() {
      super("too many steps", null, false, false);
    }
  }

  private final String text;
  private long left;

  private Searched(String text, long most) {
    this.text = text;
    this.left = most;
  }

  /** Like {@link Pattern#compile(String, int)}, but quick for a pattern that was used before. */
  public static Pattern pattern(String regex, int flags) {
    return PATTERNS.get(new Regex(regex, flags), regex.length(), () -> Pattern.compile(regex, flags));
  }

  /** What the matcher does may end in {@link TooHard}. */
  public static Matcher matcher(Pattern pattern, String text) {
    return matcher(pattern, text, STEPS);
  }

  static Matcher matcher(Pattern pattern, String text, long most) {
    return pattern.matcher(new Searched(text, most));
  }

  @Override
  public char charAt(int index) {
    if (--left < 0) {
      throw new TooHard();
    }
    return text.charAt(index);
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.substring(start, end);
  }

  @Override
  public String toString() {
    return text;
  }
}

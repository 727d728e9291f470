package dev.upg;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives a test's input from another text. A pattern that no longer matches fails the test, which would otherwise pass on the original. */
public final class Edit {
  private Edit() {}

  public static String first(String text, String regex, String replacement) {
    return matching(text, regex).replaceFirst(replacement);
  }

  public static String all(String text, String regex, String replacement) {
    return matching(text, regex).replaceAll(replacement);
  }

  private static Matcher matching(String text, String regex) {
    var matcher = Pattern.compile(regex).matcher(text);
    assertTrue(matcher.find(), () -> "nothing matches " + regex + " in:\n" + text);
    return matcher;
  }
}

package dev.upg.inventory;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A string with Jinja in it, anywhere in a variable's value.
 *
 * @param isSecret whether it comes from an encrypted file
 */
record Template(String text, boolean isSecret) {
  private static final Pattern REFERENCE = Pattern
      .compile("\\{\\{\\s*(?!(?:[tT]rue|[fF]alse|[nN]one)\\b)([a-zA-Z_]\\w*)\\s*\\}\\}");

  static Object orText(String text) {
    return text.contains("{{") || text.contains("{%") || (text.contains("{#") && text.contains("#}"))
        ? new Template(text, false)
        : text;
  }

  /** The variable, if the template only names one. That needs no Jinja. */
  Optional<String> reference() {
    return Optional.of(REFERENCE.matcher(text)).filter(Matcher::matches).map(found -> found.group(1));
  }
}

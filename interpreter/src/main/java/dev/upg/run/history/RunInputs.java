package dev.upg.run.history;

import dev.upg.run.journal.Entry;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What one process of a run worked with.
 *
 * @param identity as in {@link Entry.Opened}
 * @param facts its options, in the form of {@link Entry.Opened#facts}
 */
public record RunInputs(Map<String, String> identity, Map<String, String> facts) {
  /** Begins the fact of a {@code --set}. */
  public static final String SET = "set ";

  /** The text of a scalar, or of a list with at most one. In a longer list, a comma may belong to an item. */
  private static final Pattern UNAMBIGUOUS = Pattern.compile("(?s)(?![\\[{]).*|\\[[^\\s,'\"\\[\\]{]*]");

  /** The text of each parameter that was given, by name. Secrets are masked. */
  public Map<String, String> parameters() {
    return Entry.Opened.under("parameter ", identity);
  }

  /** The values of {@code --set} and {@code --accept}, without secrets. */
  public Map<String, String> settings() {
    return Entry.Opened.under(SET, facts);
  }

  /** Up to 0.3.0, a resume recorded only the new identity. A changed parameter counts as a {@code --set} if its text determines its value. */
  RunInputs revisedWithoutFacts(Map<String, String> revised) {
    var before = parameters();
    var recovered = new LinkedHashMap<>(facts);
    new RunInputs(revised, facts).parameters().forEach((name, text) -> {
      if (!text.equals(before.get(name)) && !text.contains("<hidden>") && UNAMBIGUOUS.matcher(text).matches()) {
        recovered.put(SET + name, text);
      }
    });
    return new RunInputs(revised, recovered);
  }
}

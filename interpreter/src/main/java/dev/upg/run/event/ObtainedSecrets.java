package dev.upg.run.event;

import dev.upg.language.value.Value;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The secrets that a run has obtained from responses. Unlike its inputs, they may differ in each process. Thread-safe. */
public final class ObtainedSecrets {
  private final Secrets masked;
  private final Secrets own = new Secrets();
  private final Set<String> texts = ConcurrentHashMap.newKeySet();

  /** @param masked all that the run masks */
  ObtainedSecrets(Secrets masked) {
    this.masked = masked;
  }

  /** Whether a text is long enough to be masked without hiding unrelated output. */
  public static boolean canMask(String text) {
    return text.length() >= Secrets.SHORTEST_LINE;
  }

  /** Masks the text from now on. */
  public Value.Secret add(String text) {
    if (!texts.contains(text)) {
      masked.keepWhole(text);
      own.keepWhole(text);
      texts.add(text);
    }
    return new Value.Secret(text);
  }

  /**
   * Also masks the single lines of the secrets in a request, because its node may echo them. They aren't masked earlier: most lines around a
   * token, such as a table's heading, also occur in other output.
   */
  public void beforeSending(List<String> parts) {
    parts.stream().flatMap(part -> in(part).stream()).filter(text -> text.contains("\n"))
        .forEach(text -> masked.keep(new Value.Secret(text)));
  }

  /** Whether one occurs in these parts of a request. */
  public boolean areIn(List<String> parts) {
    return parts.stream().anyMatch(part -> !hide(part).equals(part));
  }

  /** Those that occur in a text. */
  public List<String> in(String text) {
    return texts.stream().filter(text::contains).toList();
  }

  /** Whether a value contains a secret that was made from one of these. */
  public boolean isIn(Value value) {
    return !texts.isEmpty() && value.parts()
        .anyMatch(part -> part instanceof Value.Secret(var text) && !hide(text).equals(text));
  }

  /** Masks only these, so that a request is the same with another process's token. */
  public String hide(String text) {
    return texts.isEmpty() ? text : own.hide(text);
  }
}

package dev.upg.cli.terminal;

import dev.upg.language.diagnostic.Spelling;
import java.util.Collection;

/** The end of a sentence about a name that doesn't exist. */
public final class Suggestion {
  private Suggestion() {}

  /** {@code ; did you mean `run`?}, or nothing when no name is near. */
  public static String of(String typed, Collection<String> names) {
    return Spelling.nearest(typed, names).map(name -> "; did you mean `" + name + "`?").orElse("");
  }

  /** {@code a, b or c}. */
  public static String oneOf(Iterable<String> choices) {
    return String.join(", ", choices).replaceFirst(", ([^,]*)$", " or $1");
  }
}

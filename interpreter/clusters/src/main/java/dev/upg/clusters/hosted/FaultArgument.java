package dev.upg.clusters.hosted;

import dev.upg.language.diagnostic.Spelling;
import java.util.List;

/**
 * What a fault takes after its name.
 *
 * @param usual what stands for it where nothing is given
 * @param wanted in a message: {@code a node: meta-1, meta-2}
 * @param known all that it can be
 */
public record FaultArgument(String usual, String wanted, List<String> known) {
  public static final FaultArgument NOTHING = new FaultArgument("", "no value", List.of());

  /** @param what before the names, in a message */
  public static FaultArgument of(String what, String usual, List<String> known) {
    return new FaultArgument(usual, what + String.join(", ", known), known);
  }

  String checked(String fault, String given) {
    if (!known.contains(given)) {
      throw new IllegalArgumentException(
          "Invalid value `" + given + "` for the fault `" + fault + "`: expected " + wanted + suggestion(given, known));
    }
    return given;
  }

  /** The end of a message about an unknown name. A number is wrong, not misspelt. */
  static String suggestion(String given, List<String> known) {
    return given.chars().anyMatch(Character::isLetter)
        ? Spelling.nearest(given, known).map(name -> "; did you mean `" + name + "`?").orElse("")
        : "";
  }
}

package dev.upg.lint;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One thing that is looked for. It keeps nothing between files.
 *
 * @param profile the least strict one that has this rule
 * @param severity where the settings say nothing else
 * @param listen says which parts of a file it wants to see
 */
public record Rule(Code code, Profile profile, Severity severity, Consumer<Listeners> listen) {
  /** A rule's code by the word or number that a person writes. */
  public static Optional<Code> named(String written, Set<Code> known) {
    return known.stream().filter(code -> code.word().equals(written) || code.id().equalsIgnoreCase(written))
        .findFirst();
  }
}

package dev.upg.lint.flow;

import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a health check can pass although a server isn't healthy.
 *
 * @param certain false if that depends on something that lint can't see
 */
public record Flaw(Span span, String reason, String help, boolean certain) {
  static Optional<Flaw> of(Term at, String reason, String help, boolean certain) {
    return Optional.of(new Flaw(at.node().span(), reason, help, certain));
  }

  /** For checks that must all pass: one sound check is enough. */
  static Optional<Flaw> ofAll(Stream<Optional<Flaw>> checks) {
    return checks.min(Comparator.comparingInt(Flaw::weight)).flatMap(flaw -> flaw);
  }

  /** For checks of which one must pass: the weakest decides. */
  static Optional<Flaw> ofAny(Stream<Optional<Flaw>> checks) {
    return checks.max(Comparator.comparingInt(Flaw::weight)).flatMap(flaw -> flaw);
  }

  private static int weight(Optional<Flaw> flaw) {
    return flaw.map(one -> one.certain ? 2 : 1).orElse(0);
  }
}

package dev.upg.lint.flow;

import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a health check can pass although a server isn't healthy.
 *
 * @param doubt the least with which it counts
 */
public record Flaw(Span span, String reason, String help, Rounds.Doubt doubt) {
  private static final Comparator<Optional<Flaw>> WEIGHT = Comparator.comparing(
      flaw -> flaw.map(Flaw::doubt).orElse(Rounds.Doubt.COMMANDS), Comparator.reverseOrder());

  /** {@code certain} is false if the flaw depends on something that lint can't see. */
  static Optional<Flaw> of(Term at, String reason, String help, boolean certain) {
    return of(at, reason, help, certain ? Rounds.Doubt.NONE : Rounds.Doubt.CHECKS);
  }

  static Optional<Flaw> of(Term at, String reason, String help, Rounds.Doubt doubt) {
    return Optional.of(new Flaw(at.node().span(), reason, help, doubt));
  }

  /** For checks that must all pass: one sound check is enough. */
  static Optional<Flaw> ofAll(Stream<Optional<Flaw>> checks) {
    return checks.min(WEIGHT).flatMap(flaw -> flaw);
  }

  /** For checks of which one must pass: the weakest decides. */
  static Optional<Flaw> ofAny(Stream<Optional<Flaw>> checks) {
    return checks.max(WEIGHT).flatMap(flaw -> flaw);
  }
}

package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Quantities;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Timeouts that are too short, or that stop nothing. */
final class Timeouts {
  private static final Duration USUAL = Duration.ofSeconds(1);

  static final List<Rule> RULES = List.of(
      Rule.of(Code.TIMEOUT_GOES_ON, Profile.ESSENTIAL, Severity.ERROR,
          on -> on.each(WaitUntil.class, Timeouts::continues)),
      Rule.of(Code.TIMEOUT_TOO_SHORT, on -> {
        on.each(WaitUntil.class, Timeouts::tooShort);
        on.each(Expression.Call.class, Timeouts::argumentTooShort);
      }),
      Rule.of(Code.POLL_OUTLASTS_TIMEOUT, Profile.ESSENTIAL, Severity.ERROR,
          on -> on.each(WaitUntil.class, Timeouts::pollsTooRarely)));

  private Timeouts() {}

  /** A wait that goes on when its time is over, as if its condition held. */
  private static void continues(WaitUntil wait, Place at) {
    wait.otherwise().filter(Timeouts::goesOn).ifPresent(otherwise -> at.report(
        Diagnostic
            .error(Code.TIMEOUT_GOES_ON, "The run continues when this wait times out", wait.condition().span(),
                "may still be false afterward")
            .related(otherwise.span(), "doesn't stop the run")
            .help("End the block with `fail \"…\"`, or ask the operator with `confirm`.")));
  }

  /** Whether a path through it only reports: it doesn't fix, confirm, fail or check again. */
  private static boolean goesOn(Block otherwise) {
    return otherwise.statements().stream().allMatch(statement -> statement instanceof Statement.Say
        || statement instanceof Statement.Pause);
  }

  /** A limit below what the library says the thing takes. */
  private static void tooShort(WaitUntil wait, Place at) {
    var limit = wait.timeout().flatMap(timeout -> at.term(timeout).duration());
    if (limit.isEmpty()) {
      return;
    }
    Children.walk(wait.condition(), node -> {
      if (node instanceof Expression.Call call) {
        at.called(call).flatMap(function -> function.marks().get(Mark.Kind.TAKES)).ifPresent(mark -> {
          var least = Quantities.duration(mark.words().getFirst());
          if (least.filter(time -> limit.get().compareTo(time) < 0).isPresent()) {
            report(wait.timeout().orElseThrow(), call, mark.words().getFirst(), at);
          }
        });
      }
    });
  }

  private static void argumentTooShort(Expression.Call call, Place at) {
    var called = at.called(call);
    if (called.isEmpty()) {
      return;
    }
    for (var mark : called.get().marks().all()) {
      if (mark.kind() != Mark.Kind.LEAST || mark.words().size() < 2) {
        continue;
      }
      var argument = at.term(call).argument(mark.words().get(0));
      var least = Quantities.duration(mark.words().get(1));
      var given = argument.flatMap(Term::duration);
      if (given.isPresent() && least.filter(time -> given.get().compareTo(time) < 0).isPresent()) {
        report(argument.get().node(), call, mark.words().get(1), at);
      }
    }
  }

  private static void report(Node limit, Expression.Call call, String least, Place at) {
    at.report(Diagnostic
        .warning(Code.TIMEOUT_TOO_SHORT,
            "This timeout is too short for `" + at.called(call).orElseThrow().qualifiedName() + "`",
            limit.span(), "shorter than " + least)
        .related(call.span(), "documented to take at least " + least)
        .help("Allow at least " + least + "."));
  }

  /** What the checker tells of literals, for values that have a name or a default. */
  private static void pollsTooRarely(WaitUntil wait, Place at) {
    // What a function returns is left to the run.
    Function<Optional<Expression>, Optional<Term>> known = part -> part.map(at::term)
        .filter(term -> term.value().called().isEmpty());
    var limit = known.apply(wait.timeout()).flatMap(Term::duration);
    var every = wait.every().isEmpty() ? Optional.of(USUAL) : known.apply(wait.every()).flatMap(Term::duration);
    boolean written = wait.every().filter(Expression.DurationLiteral.class::isInstance).isPresent()
        && wait.timeout().filter(Expression.DurationLiteral.class::isInstance).isPresent();
    if (written || limit.isEmpty() || every.isEmpty()) {
      return;
    }
    long times = known.apply(wait.times()).flatMap(Term::number).orElse(1L);
    var needed = every.get().multipliedBy(Math.max(1, times - 1));
    if (needed.compareTo(limit.get()) >= 0) {
      var span = wait.every().map(Node::span).orElse(wait.timeout().orElseThrow().span());
      at.report(Diagnostic
          .error(Code.POLL_OUTLASTS_TIMEOUT, "This wait times out before it can check often enough", span,
              wait.every().isEmpty() ? "without `every`, it checks every 1s" : "too long for the timeout")
          .related(wait.timeout().orElseThrow().span(), "the timeout")
          .help("Raise `timeout`, or lower `every`."));
    }
  }
}

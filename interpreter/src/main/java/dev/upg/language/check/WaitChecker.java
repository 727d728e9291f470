package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type.Simple;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Checks {@code wait until}: a bool that only looks, and a limit. */
final class WaitChecker {
  private WaitChecker() {}

  static void check(WaitUntil wait, Context context) {
    StatementChecker.condition(wait.condition(), EffectErrors.WAIT, context);
    context.use(Effect.PROBE, "`wait until`", wait.span());
    wait.times().ifPresent(times -> {
      ExpressionChecker.require(times, Simple.INT, "the number of consecutive checks", context);
      if (times instanceof Expression.IntLiteral(var span, var count) && count < 1) {
        context.error(Code.UNBOUNDED_WAIT, "A wait must check at least once", span, "expected 1 or more");
      }
    });
    wait.every().ifPresent(every -> duration(every, "the check interval", context));
    wait.timeout().ifPresentOrElse(timeout -> duration(timeout, "the timeout", context),
        () -> context.error(Code.UNBOUNDED_WAIT, "This wait has no timeout", wait.condition().span(),
            "may never become true", "Add a timeout: `wait until … timeout 5m`."));
    compare(wait.every(), wait.timeout(), context);
    often(wait, context);
    wait.text().ifPresent(text -> text(text, wait.repeatedCalls().keySet(), context));
    wait.repeating().ifPresent(repeating -> {
      repeating.every().ifPresent(every -> {
        duration(every, "the interval of `repeating`", context);
        compare(Optional.of(every), wait.timeout(), context);
      });
      StatementChecker.block(repeating.body(), context);
    });
    wait.otherwise().ifPresent(otherwise -> StatementChecker.block(otherwise, context));
  }

  /** The text after {@code as}. Showing it must cost no request, so it can probe only by {@code repeated} calls. */
  static void text(Expression.Template text, Set<Expression> repeated, Context context) {
    StatementChecker.text(text, "the text after `as`", context);
    refuseProbes(text, repeated, context);
  }

  private static void refuseProbes(Node node, Set<Expression> repeated, Context context) {
    if (node instanceof Expression expression && repeated.contains(expression)) {
      return;
    }
    if (node instanceof Expression.RemoteCommand
        || node instanceof Expression.Call call && context.module().called(call)
            .filter(function -> function.signature().kind().effect() == Effect.PROBE).isPresent()) {
      context.error(Code.LOOK_IN_PURE, "The text after `as` can't probe a node", node.span(), "this probes",
          "Store the value with `let` first. In a wait, you can also repeat a call exactly as the condition has it.");
    } else {
      Children.each(node, child -> refuseProbes(child, repeated, context));
    }
  }

  static void duration(Expression expression, String purpose, Context context) {
    ExpressionChecker.look(expression, Simple.DURATION, purpose, context);
    if (constant(Optional.of(expression)).filter(Duration::isZero).isPresent()) {
      context.error(Code.UNBOUNDED_WAIT, "This duration can't be zero", expression.span(),
          purpose + " must be greater than zero");
    }
  }

  private static void compare(Optional<Expression> every, Optional<Expression> timeout, Context context) {
    var interval = constant(every);
    var limit = constant(timeout);
    if (interval.isPresent() && limit.isPresent() && limit.get().isPositive()
        && interval.get().compareTo(limit.get()) >= 0) {
      context.report(Diagnostic.error(Code.POLL_LONGER_THAN_TIMEOUT, "This wait times out before its second check",
          every.orElseThrow().span(), "not shorter than the timeout")
          .related(timeout.orElseThrow().span(), "the timeout"));
    }
  }

  /** The first look is at once: for three looks two intervals must pass. */
  private static void often(WaitUntil wait, Context context) {
    var interval = constant(wait.every());
    var limit = constant(wait.timeout());
    if (wait.times().orElse(null) instanceof Expression.IntLiteral(var span, var times) && interval.isPresent()
        && limit.isPresent() && interval.get().compareTo(limit.get()) < 0
        && times - 1 > limit.get().toMillis() / Math.max(1, interval.get().toMillis())) {
      context.report(Diagnostic
          .error(Code.POLL_LONGER_THAN_TIMEOUT, "This wait times out before it can run enough checks",
              span, times + " checks take longer than the timeout")
          .related(wait.timeout().orElseThrow().span(), "the timeout")
          .help("Increase the timeout, check more often, or lower `times`."));
    }
  }

  private static Optional<Duration> constant(Optional<Expression> expression) {
    return expression.filter(Expression.DurationLiteral.class::isInstance)
        .map(literal -> ((Expression.DurationLiteral) literal).value());
  }
}

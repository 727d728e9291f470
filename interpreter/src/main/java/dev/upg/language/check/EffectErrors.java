package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.type.Effect;

import java.util.List;

/** The words for something that looks or changes where it may not. */
final class EffectErrors {
  static final String WAIT = "the condition of `wait until`";
  static final String ENV_HELP = "Get the value with `let` first, then use its name in an `env` inside a block.";

  private EffectErrors() {}

  /** @param chain from inside what is used down to the command */
  static Diagnostic notAllowed(EffectUses.Use use, List<EffectUses.Use> chain, Allowed allowed) {
    var error = error(use, allowed);
    var caller = use.what();
    for (var step : chain) {
      error = error.related(step.span(), step.callee().isPresent()
          ? caller + " calls " + step.what()
          : "this " + does(step.effect()));
      caller = step.what();
    }
    return error;
  }

  private static Diagnostic error(EffectUses.Use use, Allowed allowed) {
    var span = use.span();
    var label = use.what() + (changes(use) ? " may change the cluster" : " probes the cluster");
    var inPure = changes(use) ? Code.CHANGE_IN_PURE : Code.LOOK_IN_PURE;
    var error = Diagnostic.error(allowed.effect() == Effect.PROBE ? Code.CHANGE_IN_PROBE : inPure, title(use, allowed),
        span, label);
    return switch (allowed.reason()) {
      case CONDITION -> Diagnostic.error(Code.CHANGE_IN_CONDITION,
          allowed.where().startsWith("the condition")
              ? "A condition can't change the cluster"
              : "This expression must be read-only",
          span, label).related(allowed.because(), allowed.where())
          .help(allowed.where().equals(WAIT)
              ? "Make the change in a separate statement. To repeat it while waiting, use `repeating { … }`."
              : "Make the change in a separate statement before this one.");
      case LAMBDA -> Diagnostic.error(Code.CHANGE_IN_CONDITION,
          "A lambda passed to `" + allowed.where() + "` can't change the cluster", span, label)
          .related(allowed.because(), "this lambda may be called in a condition")
          .help("Make the change in a `foreach`, or in the function itself.");
      case SCOPE -> error.related(allowed.because(), "a scope is read-only before `enter`")
          .help("Move the change into `enter { … }`.");
      case ENV -> error.help(ENV_HELP);
      case ENTER_IF -> error.help(changes(use)
          ? "Move the change into `enter { … }`."
          : "Get the value with `let` before `enter`, then use its name.");
      case DEFAULT -> error.help("Remove the default and pass the value explicitly.");
      case FUNCTION, ANYTHING -> allowed.effect() == Effect.PROBE
          ? error.related(allowed.because(), "a `probe` is read-only")
              .help("Declare it as an `action`, or move the change to the caller.")
          : error.related(allowed.because(), "a `fun` can't access the cluster")
              .help(changes(use) ? "Declare it as an `action`." : "Declare it as a `probe`.");
    };
  }

  /** {@code `ready` is a probe, but calls `restart` (line 12), which changes the cluster}. */
  private static String title(EffectUses.Use use, Allowed allowed) {
    if (use.callee().isEmpty() || allowed.reason() != Allowed.Reason.FUNCTION) {
      return Lines.sentence(allowed.where()) + " "
          + does(use.effect());
    }
    var callee = use.callee().get();
    return "`" + allowed.because().text() + "` is a `" + (allowed.effect() == Effect.PROBE ? "probe" : "fun")
        + "`, but calls `" + callee.qualifiedName() + "` (" + place(callee, use.span()) + "), which "
        + does(use.effect());
  }

  private static String place(CheckedFunction callee, Span from) {
    var declared = callee.declaration().name().span();
    var line = declared.line();
    return declared.file().equals(from.file()) ? "line " + line : declared.file().name() + ":" + line;
  }

  private static boolean changes(EffectUses.Use use) {
    return use.effect() == Effect.ACTION;
  }

  private static String does(Effect effect) {
    return effect == Effect.ACTION ? "changes the cluster" : "probes the cluster";
  }
}

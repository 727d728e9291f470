package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;

/** A {@code rescue} that only tells: the run goes on as if the change had been made. */
final class FailureSwallowed extends Rule {
  FailureSwallowed() {
    super(Code.FAILURE_SWALLOWED, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Statement.Try.class, this::attempt);
  }

  private void attempt(Statement.Try attempt, Place at) {
    if (attempt.rescue().isEmpty() || isNudge(attempt, at)) {
      return;
    }
    var rescue = attempt.rescue().get();
    boolean onlyTells = rescue.body().statements().stream()
        .allMatch(one -> one instanceof Statement.Say || one instanceof Statement.Pause);
    if (onlyTells && matters(attempt.body(), at)) {
      at.report(finding("A failure is only logged, and the run continues", rescue.error().span(),
          "caught here and only logged")
          .related(attempt.body().span(), "may have failed")
          .help("End the block with `fail " + rescue.error().text()
              + "`, recover in it, or check the result with `require`."));
    }
  }

  /** A change, or a wait or condition that was meant to stop the run. */
  private static boolean matters(Block body, Place at) {
    return Children.any(body, node -> node instanceof WaitUntil || node instanceof Statement.Require
        || Commands.isChange(at.term(node)) || at.term(node).marks().step().isPresent());
  }

  /** In the {@code repeating} of a wait the condition of the wait decides. */
  private static boolean isNudge(Statement.Try attempt, Place at) {
    return at.isInside(node -> node instanceof WaitUntil wait && wait.repeating()
        .filter(repeating -> repeating.body().span().contains(attempt.span())).isPresent());
  }
}

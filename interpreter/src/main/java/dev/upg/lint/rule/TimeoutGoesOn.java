package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A wait that goes on when its time is over, as if its condition held. */
final class TimeoutGoesOn extends Rule {
  TimeoutGoesOn() {
    super(Code.TIMEOUT_GOES_ON, Profile.ESSENTIAL, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.each(WaitUntil.class, this::await);
  }

  private void await(WaitUntil wait, Place at) {
    wait.otherwise().filter(TimeoutGoesOn::goesOn).ifPresent(otherwise -> at.report(
        finding("The run continues when this wait times out", wait.condition().span(), "may still be false afterward")
            .related(otherwise.span(), "doesn't stop the run")
            .help("End the block with `fail \"…\"`, or ask the operator with `confirm`.")));
  }

  /** Whether a path through it only tells: neither mends, asks, ends nor looks again. */
  private static boolean goesOn(Block otherwise) {
    return otherwise.statements().stream().allMatch(statement -> statement instanceof Statement.Say
        || statement instanceof Statement.Pause);
  }
}

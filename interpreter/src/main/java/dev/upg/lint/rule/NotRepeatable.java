package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A change that can't be made twice, and nothing says what `upg resume` shall do when it was cut. */
final class NotRepeatable extends Rule {
  NotRepeatable() {
    super(Code.NOT_REPEATABLE, Profile.STRICT);
  }

  @Override
  public void listen(Listeners on) {
    on.command(this::command);
  }

  private void command(CommandText text, Place at) {
    if (!text.command().changes() || text.command().onResume().isPresent()
        || at.isInside(Statement.Ensure.class::isInstance)) {
      return;
    }
    Repeating.unrepeatable(text).ifPresent(one -> at.report(
        finding("This command has no `on resume` policy", text.span(one),
            "not safe to run twice")
            .help(
                "Make it idempotent and add `on resume rerun`, wrap it in an `ensure`, or add `on resume ask`.")));
  }
}

package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.tree.OnResume;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** {@code on resume rerun} of what can't be done twice. */
final class RerunNotRepeatable extends Rule {
  RerunNotRepeatable() {
    super(Code.RERUN_NOT_REPEATABLE, Profile.ESSENTIAL, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.command(this::command);
  }

  private void command(CommandText text, Place at) {
    if (text.command().onResume().filter(resume -> resume == OnResume.RERUN).isPresent()) {
      Repeating.unrepeatable(text).ifPresent(one -> at.report(
          finding("This command is rerun on resume, but isn't idempotent", text.span(one),
              "not safe to run twice")
              .help("Make it idempotent (for example, `mkdir -p`), or use `on resume ask`.")));
    }
  }
}

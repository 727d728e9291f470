package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.tree.Foreach;
import dev.upg.lint.Listeners;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Rounds;

/** A command that lint doesn't know reaches one node after another without a health check. */
final class UncheckedChange extends Rule {
  UncheckedChange() {
    super(Code.UNCHECKED_CHANGE, Profile.ESSENTIAL, Severity.NOTE);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class,
        (loop, at) -> Loops.gaps(code(), loop, Rounds.Doubt.COMMANDS, at).stream().filter(gap -> gap.flaw().isEmpty())
            .forEach(gap -> at.report(gap.explain(
                finding("No health check follows this change before the next node", gap.change().span(),
                    "lint can't tell whether this takes the server down"),
                loop, "Add a `wait until` health check, or list the command as `harmless` in `.upg-lint.yml`."))));
  }
}

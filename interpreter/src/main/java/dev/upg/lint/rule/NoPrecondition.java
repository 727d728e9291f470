package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.SourceUnit;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Looking;
import dev.upg.lint.flow.Paths;

/** A playbook that takes a server down without having looked whether the others are up. */
final class NoPrecondition extends Rule {
  NoPrecondition() {
    super(Code.NO_PRECONDITION, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(SourceUnit.Playbook.class, this::playbook);
  }

  private void playbook(SourceUnit.Playbook playbook, Place at) {
    var looking = new Looking(at.functions(), at.module());
    new Paths<>(looking).follow(playbook.statements(), false);
    looking.unlooked().stream().filter(at.counts(code(), new Hazard.SkipsPrecondition())).findFirst()
        .ifPresent(down -> at.report(
            finding("Server restarted without a health check first", down.span(),
                "the cluster may already be degraded")
                .help(
                    "Start with `require … else \"nothing was changed\"`: if one server is already "
                        + "down, this takes down a second.")));
  }
}

package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Ages;
import dev.upg.lint.flow.Paths;
import java.util.Map;

/** A decision on what was found out before a change. */
final class StaleProbe extends Rule {
  StaleProbe() {
    super(Code.STALE_PROBE, Profile.STRICT);
  }

  @Override
  public void listen(Listeners on) {
    on.each(SourceUnit.Playbook.class, (playbook, at) -> check(playbook, at));
    on.each(Declaration.Function.class, this::check);
  }

  private void check(Node body, Place at) {
    var ages = new Ages(at.functions(), at.module());
    new Paths<>(ages).follow(Bodies.statements(body), Map.of());
    var lets = Bodies.lets(body);
    ages.stale().forEach((condition, name) -> at.report(
        finding("This condition uses a stale probe result", condition.span(), "`" + name + "` was read before a change")
            .related(lets.get(name).span(), "read here")
            .help("Run the probe again, right before the condition.")));
  }
}

package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.tree.Foreach;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A loop that takes the next node down before this one was found healthy. */
final class NoGate extends Rule {
  NoGate() {
    super(Code.NO_GATE, Profile.ESSENTIAL, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class, this::loop);
  }

  private void loop(Foreach loop, Place at) {
    var rounds = LoopRounds.of(code(), loop, at);
    rounds.ifPresent(paths -> paths.clashes().values().stream().distinct().forEach(down -> at.report(
        finding("The next node goes down before this one is healthy", down.span(),
            "not always followed by a health check")
            .related(loop.variable().span(), "for each node in this loop")
            .help("Wait until it is healthy before the next node: `wait until healthy(" + loop.variable().text()
                + ") 2 times every 5s timeout 10m`."))));
  }
}

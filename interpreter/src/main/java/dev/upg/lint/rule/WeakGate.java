package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Foreach;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Rounds;
import dev.upg.lint.flow.Term;

import java.util.List;
import java.util.stream.Stream;

/** A health check that probably passes before the changed node is healthy. */
final class WeakGate extends Rule {
  WeakGate() {
    super(Code.WEAK_GATE, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class, this::loop);
  }

  private void loop(Foreach loop, Place at) {
    Stream.of(Rounds.Doubt.CHECKS, Rounds.Doubt.COMMANDS).flatMap(doubt -> Loops.gaps(code(), loop, doubt, at).stream())
        .filter(gap -> gap.flaw().isPresent()).forEach(gap -> at.report(gap.explain(
            finding("The health check may pass before this node is healthy", gap.change().span(),
                "the next node may follow too early"),
            loop, "")));
    var commands = at.functions().commands();
    var group = Nodes.of(loop, at.term(loop)).map(Nodes::group);
    for (var change : group.isPresent() ? commands.disruptions(at.term(loop.body())) : List.<Term>of()) {
      Commands.node(change)
          .filter(node -> Nodes.around(node).map(Nodes::group).equals(group) && !commands.concerns(change, loop))
          .ifPresent(node -> at.report(
              finding("Every round takes the same node down", loop.variable().span(), "isn't the node that goes down")
                  .related(node.node().span(), "goes down instead")
                  .help("Change and check `" + loop.variable().text() + "`.")));
    }
  }
}

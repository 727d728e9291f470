package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Foreach;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Rounds;
import java.util.Comparator;
import java.util.Optional;

/** A loop that asks only the node, where the library knows how to ask the cluster. */
final class NodeGateOnly extends Rule {
  NodeGateOnly() {
    super(Code.NODE_GATE_ONLY, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class, this::loop);
  }

  private void loop(Foreach loop, Place at) {
    if (at.module().uses().isEmpty()) {
      return;
    }
    Optional
        .of(new Rounds(at.functions(), at.module(), loop, Rounds.Doubt.MARKS).follow(at.around(),
            at.counts(code(), new Hazard.LeavesDown())))
        .filter(paths -> paths.clashes().isEmpty() && !paths.nodeClashes().isEmpty())
        .ifPresent(paths -> clusterGate(at).ifPresent(wider -> paths.nodeClashes().values().stream().distinct()
            .forEach(down -> at.report(
                finding("Only the node is checked, not the cluster, before the next one goes down", down.span(),
                    "a node that responds may still be catching up")
                    .related(loop.variable().span(), "for each node in this loop")
                    .help("Also wait for a cluster-wide check, such as `" + wider + "`.")))));
  }

  private static Optional<String> clusterGate(Place at) {
    // A gate that covers some of the nodes may be for another role.
    return at.module().uses().values().stream().flatMap(module -> module.functions().values().stream())
        .filter(
            function -> function.marks().isClusterGate())
        .min(Comparator.comparing(function -> function.marks().get(Mark.Kind.COVERS)
            .filter(mark -> !mark.rest().equals("none")).isPresent()))
        .map(CheckedFunction::qualifiedName);
  }
}

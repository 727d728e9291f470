package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Health;
import dev.upg.lint.flow.HealthPaths;
import dev.upg.lint.flow.Looking;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Paths;
import dev.upg.lint.flow.Rounds;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Servers that go down without a health check before or after. */
final class MissingGates {
  private static final String TITLE = "The next node goes down before this one is healthy";

  static final List<Rule> RULES = List.of(
      // The next node goes down before this one was found healthy.
      Rule.of(Code.NO_GATE, Profile.ESSENTIAL, Severity.ERROR, on -> {
        on.each(Foreach.class, MissingGates::loop);
        on.each(SourceUnit.Playbook.class, (playbook, at) -> sequence(playbook.statements(), at));
        on.each(Block.class, (block, at) -> sequence(block.statements(), at));
      }),
      // A loop that asks only the node, where the library knows how to ask the cluster.
      Rule.of(Code.NODE_GATE_ONLY, on -> on.each(Foreach.class, MissingGates::nodeOnly)),
      // A playbook that takes a server down without having looked whether the others are up.
      Rule.of(Code.NO_PRECONDITION, on -> on.each(SourceUnit.Playbook.class, MissingGates::precondition)));

  private MissingGates() {}

  private static void loop(Foreach loop, Place at) {
    for (var gap : Loops.gaps(Code.NO_GATE, loop, Rounds.Doubt.NONE, at)) {
      var label = gap.flaw().isPresent()
          ? "the health check can pass while this node is down"
          : "not always followed by a health check";
      var found = gap.explain(Diagnostic.error(Code.NO_GATE, TITLE, gap.change().span(), label), loop,
          help(loop.variable().text()));
      at.report(Loops.onlyStages(at.term(loop), at)
          ? found.asWarning().note("This applies only if the package restarts its server, as many do.")
          : found);
    }
    // The library's stop may wait for the others itself, so the next node need not go down early.
    Loops.gaps(Code.NO_GATE, loop, Rounds.Doubt.MARKS, at).forEach(gap -> at.report(gap.explain(
        Diagnostic.error(Code.NO_GATE, "No check shows that this node is healthy again", gap.change().span(),
            "the loop continues with the next node"),
        loop, help(loop.variable().text())).asWarning()));
  }

  /** A node that is restarted by itself, such as a canary. Lint can't be sure that the next one is another, so it only warns. */
  private static void sequence(List<Statement> statements, Place at) {
    if (at.program().isEmpty() || statements.size() < 2) {
      return;
    }
    var counts = at.counts(Code.NO_GATE, new Hazard.LeavesDown());
    var targets = statements.stream().map(statement -> target(statement, at)).toList();
    for (int i = 0; i < statements.size(); i++) {
      var group = targets.get(i).flatMap(Nodes::around).map(Nodes::group);
      int next = i + 1;
      while (group.isPresent() && next < statements.size() && targets.get(next).isEmpty()) {
        next++;
      }
      if (group.isEmpty() || next == statements.size()) {
        continue;
      }
      var name = targets.get(i).orElseThrow().node().span().text();
      var other = targets.get(next).orElseThrow();
      var nodes = other.declaration() instanceof Foreach loop ? Nodes.of(loop, other) : Nodes.around(other);
      if (nodes.map(Nodes::group).equals(group) && !other.node().span().text().equals(name)) {
        var paths = new HealthPaths(at.functions(), at.module(), counts);
        var following = List.of(statements.get(next));
        new Paths<>(paths).follow(statements.subList(i, next), Health.WHOLE).normal()
            .ifPresent(left -> new Paths<>(paths).follow(following, left.nextRound()));
        paths.clashes()
            .forEach((second, first) -> at
                .report(Diagnostic.error(Code.NO_GATE, TITLE, first.span(), "not always followed by a health check")
                    .related(second.span(), "takes the next one down").help(help("…")).asWarning()));
      }
    }
  }

  /** The node that a statement takes down first. */
  private static Optional<Term> target(Statement statement, Place at) {
    return at.functions().commands().disruptions(at.term(statement)).stream().findFirst().flatMap(Commands::node);
  }

  private static String help(String node) {
    return "Wait until it is healthy before the next node: `wait until healthy(" + node
        + ") 2 times every 5s timeout 10m`.";
  }

  private static void nodeOnly(Foreach loop, Place at) {
    if (at.module().uses().isEmpty()) {
      return;
    }
    Optional
        .of(new Rounds(at.functions(), at.module(), loop, Rounds.Doubt.MARKS).follow(at.around(),
            at.counts(Code.NODE_GATE_ONLY, new Hazard.LeavesDown())))
        .filter(paths -> paths.clashes().isEmpty() && !paths.nodeClashes().isEmpty())
        .ifPresent(paths -> clusterGate(at).ifPresent(wider -> paths.nodeClashes().values().stream().distinct()
            .forEach(down -> at.report(
                Diagnostic
                    .warning(Code.NODE_GATE_ONLY,
                        "Only the node is checked, not the cluster, before the next one goes down", down.span(),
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

  private static void precondition(SourceUnit.Playbook playbook, Place at) {
    var looking = new Looking(at.functions(), at.module());
    new Paths<>(looking).follow(playbook.statements(), false);
    looking.unlooked().stream().filter(at.counts(Code.NO_PRECONDITION, new Hazard.SkipsPrecondition())).findFirst()
        .ifPresent(down -> at.report(
            Diagnostic.warning(Code.NO_PRECONDITION, "Server restarted without a health check first", down.span(),
                "the cluster may already be degraded")
                .help(
                    "Start with `require … else \"nothing was changed\"`: if one server is already "
                        + "down, this takes down a second.")));
  }
}

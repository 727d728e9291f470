package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Health;
import dev.upg.lint.flow.HealthPaths;
import dev.upg.lint.flow.Looking;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Rounds;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Servers that go down without a health check before or after. */
final class MissingGates {
  private static final String TITLE = "The next node goes down before this one is healthy";

  private MissingGates() {}

  static void noGate(Listeners on) {
    on.each(Foreach.class, MissingGates::loop).each(Block.class, (block, at) -> sequence(block.statements(), at))
        .each(SourceUnit.Playbook.class, (playbook, at) -> sequence(playbook.statements(), at));
  }

  private static void loop(Foreach loop, Place at) {
    for (var gap : Loops.gaps(loop, Rounds.Doubt.NONE, at)) {
      var label = gap.flaw().isPresent()
          ? "the health check can pass while this node is down"
          : "not always followed by a health check";
      var found = gap.explain(at.report(TITLE, gap.change().span(), label), loop, help(loop.variable().text()));
      if (Loops.onlyStages(at.term(loop), at)) {
        found.certain(false).note("This applies only if the package restarts its server, as many do.");
      }
    }
    // The library's stop may wait for the others itself, so the next node need not go down early.
    for (var gap : Loops.gaps(loop, Rounds.Doubt.MARKS, at)) {
      gap.explain(at.report("No check shows that this node is healthy again", gap.change().span(),
          "the loop continues with the next node"), loop, help(loop.variable().text())).certain(false);
    }
  }

  /** A command that lint doesn't know reaches one node after another without a health check. */
  static void unknown(Foreach loop, Place at) {
    Loops.gaps(loop, Rounds.Doubt.COMMANDS, at).stream().filter(gap -> gap.flaw().isEmpty())
        .forEach(gap -> gap.explain(
            at.report("No health check follows this change before the next node", gap.change().span(),
                "lint can't tell whether this takes the server down"),
            loop, "Add a `wait until` health check, or list the command as `harmless` in `.upg-lint.yml`."));
  }

  /** A node that is restarted by itself, such as a canary. Lint can't be sure that the next one is another, so it only warns. */
  private static void sequence(List<Statement> statements, Place at) {
    if (at.program().isEmpty() || statements.size() < 2) {
      return;
    }
    var counts = at.counts(Code.NO_GATE, new Hazard.LeavesDown());
    var targets = statements.stream().map(statement -> target(statement, at)).toList();
    int[] changes = IntStream.range(0, targets.size()).filter(i -> targets.get(i).isPresent()).toArray();
    for (int i = 1; i < changes.length; i++) {
      var one = targets.get(changes[i - 1]).orElseThrow();
      var other = targets.get(changes[i]).orElseThrow();
      var group = Nodes.around(one).map(Nodes::group);
      var nodes = other.declaration() instanceof Foreach loop ? Nodes.of(loop, other) : Nodes.around(other);
      if (group.isPresent() && nodes.map(Nodes::group).equals(group)
          && !other.node().span().text().equals(one.node().span().text())) {
        var paths = new HealthPaths(at.functions(), at.module(), counts);
        var following = List.of(statements.get(changes[i]));
        paths.follow(statements.subList(changes[i - 1], changes[i]), Health.WHOLE).normal()
            .ifPresent(left -> paths.follow(following, left.nextRound()));
        paths.clashes().forEach((second, first) -> at
            .report(TITLE, first.span(), "not always followed by a health check", help("…"))
            .related(second.span(), "takes the next one down").certain(false));
      }
    }
  }

  /** The node that a statement takes down first. */
  private static Optional<Term> target(Statement statement, Place at) {
    return at.commands().disruptions(at.term(statement)).stream().findFirst().flatMap(Commands::node);
  }

  private static String help(String node) {
    return "Wait until it is healthy before the next node: `wait until healthy(" + node
        + ") 2 times every 5s timeout 10m`.";
  }

  /** A loop that asks only the node, where the library knows how to ask the cluster. */
  static void nodeOnly(Foreach loop, Place at) {
    clusterGate(at).ifPresent(wider -> {
      var paths = new Rounds(at.functions(), at.module(), loop, Rounds.Doubt.MARKS).follow(at.around(),
          at.counts(new Hazard.LeavesDown()));
      if (paths.clashes().isEmpty()) {
        paths.nodeClashes().values().stream().distinct().forEach(down -> at
            .report("Only the node is checked, not the cluster, before the next one goes down", down.span(),
                "a node that responds may still be catching up",
                "Also wait for a cluster-wide check, such as `" + wider + "`.")
            .related(loop.variable().span(), "for each node in this loop"));
      }
    });
  }

  private static Optional<String> clusterGate(Place at) {
    // A gate that covers some of the nodes may be for another role.
    return at.module().uses().values().stream().flatMap(module -> module.functions().values().stream())
        .filter(function -> function.marks().isClusterGate() && !function.isPrivate())
        .min(Comparator.comparing((CheckedFunction function) -> function.marks().get(Mark.Kind.COVERS)
            .filter(mark -> !mark.rest().equals("none")).isPresent())
            .thenComparing(function -> !Docs.isListed(function.declaration().doc()))
            .thenComparingInt(function -> function.signature().parameters().size()))
        .map(CheckedFunction::qualifiedName);
  }

  /** A playbook that takes a server down without having looked whether the others are up. */
  static void precondition(SourceUnit.Playbook playbook, Place at) {
    var looking = new Looking(at.functions(), at.module());
    looking.follow(playbook.statements(), false);
    looking.unlooked().stream().filter(at.counts(new Hazard.SkipsPrecondition())).findFirst()
        .ifPresent(down -> at.report("Server restarted without a health check first", down.span(),
            "the cluster may already be degraded",
            "Start with `require … else \"nothing was changed\"`: if one server is already "
                + "down, this takes down a second."));
  }
}

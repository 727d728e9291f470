package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Health;
import dev.upg.lint.flow.HealthPaths;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Paths;
import dev.upg.lint.flow.Rounds;
import java.util.List;
import java.util.Optional;

/** The next node goes down before this one was found healthy. */
final class NoGate extends Rule {
  private static final String TITLE = "The next node goes down before this one is healthy";

  NoGate() {
    super(Code.NO_GATE, Profile.ESSENTIAL, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class, this::loop);
    on.each(SourceUnit.Playbook.class, (playbook, at) -> sequence(playbook.statements(), at));
    on.each(Block.class, (block, at) -> sequence(block.statements(), at));
  }

  private void loop(Foreach loop, Place at) {
    for (var gap : Loops.gaps(code(), loop, Rounds.Doubt.NONE, at)) {
      var label = gap.flaw().isPresent()
          ? "the health check can pass while this node is down"
          : "not always followed by a health check";
      var found = gap.explain(finding(TITLE, gap.change().span(), label), loop, help(loop.variable().text()));
      at.report(Loops.onlyStages(at.term(loop), at)
          ? found.asWarning().note("This applies only if the package restarts its server, as many do.")
          : found);
    }
    // The library's stop may wait for the others itself, so the next node need not go down early.
    Loops.gaps(code(), loop, Rounds.Doubt.MARKS, at).forEach(gap -> at.report(gap.explain(
        finding("No check shows that this node is healthy again", gap.change().span(),
            "the loop continues with the next node"),
        loop, help(loop.variable().text())).asWarning()));
  }

  /** A node that is restarted by itself, such as a canary. Lint can't be sure that the next one is another, so it only warns. */
  private void sequence(List<Statement> statements, Place at) {
    if (at.program().isEmpty() || statements.size() < 2) {
      return;
    }
    var counts = at.counts(code(), new Hazard.LeavesDown());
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
            .forEach((second, first) -> at.report(finding(TITLE, first.span(), "not always followed by a health check")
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
}

package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A decision on what was found out before a change. */
final class StaleProbe extends Rule {
  StaleProbe() {
    super(Code.STALE_PROBE, Profile.STRICT);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Statement.Require.class, (require, at) -> check(require.condition(), at));
    // What only looks or tells may well go by what was.
    on.each(Statement.If.class, (branch, at) -> {
      if (Children.any(branch, part -> Commands.isChange(at.term(part)))) {
        check(branch.condition(), at);
      }
    });
  }

  private void check(Expression condition, Place at) {
    var reads = new ArrayList<Statement.Let>();
    if (at.functions().effect(condition, at.module()) == Effect.PURE) {
      reads(condition, at, reads);
    }
    // A loop comes back to the condition after the changes that follow it.
    Predicate<Statement.Let> isStale = let -> changes(at.body(), let.span().end(), at.around().stream()
        .filter(outer -> outer instanceof Foreach && !outer.span().contains(let.span())).findFirst()
        .map(loop -> loop.span().end()).orElse(condition.span().start()), condition, at);
    if (!reads.isEmpty() && reads.stream().allMatch(isStale)) {
      var read = reads.getFirst();
      at.report(finding("This condition uses a stale probe result", condition.span(),
          "`" + read.name().text() + "` was read before a change")
          .related(read.value().span(), "read here").help("Run the probe again, right before the condition."));
    }
  }

  /** Finds the results of probes that a value is computed from. */
  private static void reads(Expression value, Place at, List<Statement.Let> found) {
    Children.walk(value, part -> {
      if (at.term(part).declaration() instanceof Statement.Let let) {
        switch (at.functions().effect(let.value(), at.module())) {
          case PURE -> reads(let.value(), at, found);
          case PROBE -> found.add(let);
          case ACTION -> {
          }
        }
      }
    });
  }

  /** Whether a command runs, or a server goes down, on every path between two offsets. Else every setting would make all that is known old. */
  private static boolean changes(Node node, int from, int to, Expression condition, Place at) {
    boolean branches = node instanceof Statement.If || node instanceof Statement.Ensure || node instanceof WaitUntil;
    var parts = new ArrayList<Node>();
    Children.each(node, parts::add);
    return (node.span().start() >= from && node.span().end() <= to && Commands.isChange(at.term(node))
        && (node instanceof Expression.RemoteCommand
            || !at.functions().commands().disruptions(at.term(node)).isEmpty()))
        || parts.stream()
            .filter(part -> part.span().contains(condition.span())
                || !(part instanceof Declaration || (branches && part instanceof Block)))
            .anyMatch(part -> changes(part, from, to, condition, at));
  }
}

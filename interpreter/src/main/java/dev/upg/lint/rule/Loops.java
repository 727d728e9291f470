package dev.upg.lint.rule;

import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Place;
import dev.upg.lint.Report;
import dev.upg.lint.flow.Flaw;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Rounds;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** What loops do to the nodes they go through, and which of them can leave the wrong servers down together. */
final class Loops {
  private Loops() {}

  /** A change after which the next node can go down too early, and what is wrong with its check, if it has one. */
  record Gap(Expression change, Optional<Flaw> flaw) {
    Report explain(Report finding, Foreach loop, String help) {
      return flaw.map(found -> finding.related(found.span(), found.reason()).help(found.help()))
          .orElseGet(() -> finding.related(loop.variable().span(), "for each node in this loop").help(help));
    }
  }

  /** Whether a round takes its node down, healthy again at its end or not. */
  static boolean disrupts(Foreach loop, Place at) {
    return !disruptions(at.term(loop), at).isEmpty();
  }

  /** The changes of a loop that take its node down. */
  static List<Term> disruptions(Term term, Place at) {
    var loop = (Foreach) term.node();
    var commands = at.commands();
    var counts = at.counts(new Hazard.TakesDown());
    return Children.all(loop.body(), Expression.class).stream()
        .filter(change -> term.at(change).isChange() && (!term.module().equals(at.module()) || counts.test(change)))
        .flatMap(change -> commands.disruptions(term.at(change)).stream())
        .filter(inner -> commands.concerns(inner, loop)).toList();
  }

  /** Empty if less doubt already finds a gap, because that is reported instead. */
  static List<Gap> gaps(Foreach loop, Rounds.Doubt doubt, Place at) {
    if (doubt != Rounds.Doubt.NONE && at.module().isLibrary()) {
      return List.of();
    }
    if (goDownTogether(loop, at)) {
      return List.of();
    }
    var counts = at.counts(new Hazard.LeavesDown()).and(at.counts(Code.NO_GATE, new Hazard.LeavesDown()));
    Function<Rounds.Doubt, List<Gap>> gaps = level -> {
      var rounds = new Rounds(at.functions(), at.module(), loop, level);
      return rounds.follow(at.around(), counts).clashes().values().stream().distinct()
          .map(change -> new Gap(change, rounds.flawAfter(change))).toList();
    };
    var found = gaps.apply(doubt);
    return found.isEmpty() || EnumSet.range(Rounds.Doubt.NONE, doubt).stream()
        .anyMatch(level -> level != doubt && !gaps.apply(level).isEmpty()) ? List.of() : found;
  }

  /** Whether the nodes need no check between them. An outer loop still needs one between its rounds. */
  static boolean goDownTogether(Foreach loop, Place at) {
    var outer = at.innermost(Foreach.class);
    return Nodes.of(loop, at.term(loop))
        .map(nodes -> nodes.isSingle() || nodes.areDown()
            || (nodes.shareFailureDomain() && (outer.isPresent() || !loop.sizes().isEmpty())))
        .orElseGet(() -> !loop.sizes().isEmpty() && outer.filter(at.term(loop.items())::isAbout).isPresent());
  }

  /** Whether a loop only installs packages, and the servers are restarted later. The author then expects the packages to restart nothing. */
  static boolean onlyStages(Term loop, Place at) {
    var commands = at.commands();
    Predicate<Term> restarts = change -> commands.of(change).isEmpty() || commands.of(change).stream()
        .anyMatch(one -> commands.is(Trait.DISRUPTS, one) && !commands.is(Trait.INSTALLS, one));
    return commands.disruptions(loop).stream().noneMatch(restarts) && Bodies.statements(at.body()).stream()
        .filter(later -> later.span().end() > loop.node().span().end())
        .flatMap(later -> commands.disruptions(at.term(later)).stream()).anyMatch(restarts);
  }

  /** One loop that takes down servers of several groups: a batch, or the order, may take the last one of a role. */
  static void mixedRoles(Foreach loop, Place at) {
    var items = at.term(loop.items()).byDefault();
    if (!(items.node() instanceof Expression.Binary sum)) {
      return;
    }
    var groups = Nodes
        .groups(Children.all(sum, Expression.class).stream().map(part -> items.at(part).source()).toList())
        .stream().map(group -> group.name().text()).toList();
    if (groups.size() > 1 && disrupts(loop, at)) {
      at.report("One loop takes down servers of several roles", loop.items().span(),
          String.join(" and ", groups.stream().map(name -> "`" + name + "`").toList()) + " are in the same loop",
          "Write one loop per group, in the order that the database's documentation recommends.");
    }
  }

  /** A loop that may take further servers down while one that failed is still down. */
  static void goesOn(Foreach loop, Place at) {
    loop.stopAfter().ifPresent(limit -> {
      long down = Math.min(at.term(limit).number().orElse(0L), largest(loop, at));
      if (down > 1 && !loop.isRestricted() && disrupts(loop, at) && !isGuarded(loop, at)) {
        at.report("The loop keeps taking servers down after a failure", limit.span(),
            "up to " + down + " may be left down",
            "Stop after the first failure, or wrap the loop in a `guard` that checks how many are up.");
      }
    });
  }

  /** How many a batch allows to be down at once, failed ones included. */
  private static long largest(Foreach loop, Place at) {
    return loop.sizes().stream()
        .mapToLong(size -> at.term(size).number().orElse(Long.MAX_VALUE)).max().orElse(Long.MAX_VALUE);
  }

  private static boolean isGuarded(Foreach loop, Place at) {
    return at.isInside(Statement.Guard.class::isInstance)
        || Children.any(loop.body(), Statement.Guard.class::isInstance);
  }

  /** Told by the inventory: nodes that go down side by side are on one host, so whatever happens to the host happens to all. */
  static void shareHost(Foreach loop, Place at) {
    if (loop.sizes().isEmpty() || loop.spreadBy().isPresent() || loop.isRestricted()
        || !(at.term(loop.items()).source().declaration() instanceof Declaration.Group group) || !disrupts(loop, at)) {
      return;
    }
    var hosts = at.hostsOf(group.name().text()).orElse(List.of());
    var shared = hosts.stream().filter(host -> hosts.indexOf(host) != hosts.lastIndexOf(host)).distinct().toList();
    if (!shared.isEmpty()) {
      at.report("Nodes in the same batch may share a host", loop.items().span(),
          "several of them are on " + String.join(", ", shared),
          "Add `spread by " + loop.variable().text() + ".host`, so that a batch has at most one node per host.");
    }
  }
}

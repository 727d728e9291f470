package dev.upg.lint.rule;

import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Flaw;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Rounds;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** What loops do to the nodes they go through. */
final class Loops {
  private Loops() {}

  /** A change after which the next node can go down too early, and what is wrong with its check, if it has one. */
  record Gap(Expression change, Optional<Flaw> flaw) {
    Diagnostic explain(Diagnostic finding, Foreach loop, String help) {
      return flaw.map(found -> finding.related(found.span(), found.reason()).help(found.help()))
          .orElseGet(() -> finding.related(loop.variable().span(), "for each node in this loop").help(help));
    }
  }

  /** Whether a round takes its node down, healthy again at its end or not. */
  static boolean disrupts(Code rule, Foreach loop, Place at) {
    return !disruptions(rule, at.term(loop), at).isEmpty();
  }

  /** The changes of a loop that take its node down. */
  static List<Term> disruptions(Code rule, Term term, Place at) {
    var loop = (Foreach) term.node();
    var commands = at.functions().commands();
    var counts = at.counts(rule, new Hazard.TakesDown());
    var found = new ArrayList<Term>();
    Children.walk(loop.body(), node -> {
      if (node instanceof Expression change && Commands.isChange(term.at(change))
          && (!term.module().equals(at.module()) || counts.test(change))) {
        commands.disruptions(term.at(change)).stream().filter(inner -> commands.concerns(inner, loop))
            .forEach(found::add);
      }
    });
    return found;
  }

  /** Empty if less doubt already finds a gap, because that is reported instead. */
  static List<Gap> gaps(Code rule, Foreach loop, Rounds.Doubt doubt, Place at) {
    if (doubt != Rounds.Doubt.NONE && at.module().isLibrary()) {
      return List.of();
    }
    if (goDownTogether(loop, at) || (doubt == Rounds.Doubt.COMMANDS
        && loop.where().filter(only -> Vocabulary.LEADER.names(at.term(only).calledName())).isPresent())) {
      return List.of();
    }
    var counts = at.counts(rule, new Hazard.LeavesDown()).and(at.counts(Code.NO_GATE, new Hazard.LeavesDown()));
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
    var commands = at.functions().commands();
    Predicate<Term> restarts = change -> commands.of(change).isEmpty() || commands.of(change).stream()
        .anyMatch(one -> commands.table().is(Trait.DISRUPTS, one) && !commands.table().is(Trait.INSTALLS, one));
    return commands.disruptions(loop).stream().noneMatch(restarts) && Bodies.statements(at.body()).stream()
        .filter(later -> later.span().end() > loop.node().span().end())
        .flatMap(later -> commands.disruptions(at.term(later)).stream()).anyMatch(restarts);
  }
}

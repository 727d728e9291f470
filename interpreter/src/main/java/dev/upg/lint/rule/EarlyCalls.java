package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Place;
import dev.upg.lint.Report;
import dev.upg.lint.flow.Trace;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Calls that must wait until other servers have had their turn. */
final class EarlyCalls {
  private EarlyCalls() {}

  /** Servers of several roles in another order than the one that the database's documentation gives. */
  static void rolesUnordered(Place at) {
    var trace = at.trace();
    var roles = trace.events().stream().flatMap(event -> event.term().marks().get(Mark.Kind.ORDER).stream())
        .findFirst()
        .map(Mark::words).orElse(List.of());
    for (var event : trace.events()) {
      event.term().marks().get(Mark.Kind.AFTER).stream().flatMap(mark -> mark.words().stream())
          .forEach(name -> after(event, name,
              other -> trace.refersTo(event, name, other.term()) && other.term().isChange(), at));
      if (!roles.isEmpty() && trace.disrupts(event) && !event.is(Mark.Step.INSTALL) && !event.is(Mark.Step.START)
          && roles.stream().anyMatch(event::hasRole)) {
        roles.stream().takeWhile(role -> !event.hasRole(role))
            .forEach(role -> after(event, role, other -> trace.disrupts(other) && other.hasRole(role), at));
      }
    }
  }

  /** A cluster is committed to the new version, or a rollout is concluded, while some of its servers may still run the old one. */
  static void finalizedEarly(Place at) {
    for (var event : at.trace().events().stream().filter(one -> one.term().isChange()).toList()) {
      boolean finalizes = at.commands().finalizes(event.term());
      if (finalizes || event.term().marks().has(Mark.Kind.DESTROYS)
          || at.commands().has(Trait.DESTROYS, event.term())) {
        askedLate(event, at);
      }
      if (finalizes) {
        afterAll(event, at, () -> at.report("The upgrade is finalized before every node has it", event.site(),
            "older versions can't join after this", "Move it after the loop, and ask first with `confirm`."));
      } else if (event.is(Mark.Step.CONCLUDE)) {
        afterAll(event, at, () -> at.report(event.name() + " runs before every node has had its turn", event.site(),
            "is for the end of a rollout", "Move it after the loop."));
      }
    }
  }

  private static void after(Trace.Event event, String name, Predicate<Trace.Event> comesFirst, Place at) {
    at.trace().events().stream().filter(comesFirst).findFirst().filter(other -> other.index() > event.index())
        .ifPresent(
            later -> at.report(event.name() + " is called too early", event.site(), "must run after `" + name + "`")
                .related(later.site(), "called later, here"));
  }

  private static void afterAll(Trace.Event event, Place at, Supplier<Report> report) {
    var trace = at.trace();
    var tests = event.conditions()
        .flatMap(test -> test.parts(part -> !(part.node() instanceof Expression.NameUse)).stream()).toList();
    // A second turn of the same nodes may be the restart that the new formats need.
    var done = trace.before(event).filter(trace::disrupts).map(EarlyCalls::turn).toList();
    for (var change : trace.events().stream().filter(trace::disrupts).toList()) {
      var loop = change.inside(Foreach.class).stream().findFirst();
      boolean isInLoop = loop.filter(event.around()::contains).isPresent();
      boolean isInAlways = event.inside(Statement.Try.class).stream()
          .anyMatch(attempt -> change.around().contains(attempt)
              && ((Statement.Try) attempt.node()).always().filter(block -> block.span().contains(event.site()))
                  .isPresent());
      // An `if` may wait for the last node, or finish the upgrade before this one.
      boolean isEarly = (isInLoop || isInAlways)
          ? tests.stream().noneMatch(test -> test.calls("all", "last", "size"))
          : change.index() > event.index() && !done.contains(turn(change)) && tests.stream()
              .noneMatch(test -> test.called().isPresent() || test.node() instanceof Expression.RemoteCommand);
      if (isEarly) {
        report.get().related(loop.map(outer -> ((Foreach) outer.node()).variable().span()).orElse(change.site()),
            loop.isEmpty()
                ? "this comes later"
                : isInAlways ? "this loop may have failed" : "this loop hasn't finished by then");
        return;
      }
    }
  }

  /** A question that no change follows can only be about the one before it. */
  private static void askedLate(Trace.Event event, Place at) {
    var trace = at.trace();
    Predicate<Trace.Event> asks = other -> other.term().node() instanceof Statement.Confirm;
    if (trace.before(event).takeWhile(other -> !trace.disrupts(other)).noneMatch(asks)) {
      trace.after(event).filter(asks)
          .filter(question -> trace.after(question).noneMatch(later -> later.term().isChange())).findFirst()
          .ifPresent(question -> at
              .report("The operator is asked only after an irreversible step", event.site(), "can't be undone",
                  "Move the `confirm` before it.")
              .related(question.site(), "comes too late"));
    }
  }

  /** The nodes that a change is for, as written. */
  private static String turn(Trace.Event change) {
    return change.inside(Foreach.class).stream().findFirst().map(outer -> {
      var loop = (Foreach) outer.node();
      return outer.at(loop.items()).value().node().span().text()
          + loop.where().map(test -> test.span().text()).orElse("");
    }).orElseGet(() -> change.node().map(Term::text).orElse(""));
  }
}

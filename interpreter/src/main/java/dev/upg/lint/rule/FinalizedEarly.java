package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Trace;

/** A cluster is committed to the new version, or a rollout is concluded, while some of its servers may still run the old one. */
final class FinalizedEarly extends Rule {
  FinalizedEarly() {
    super(Code.FINALIZED_EARLY, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.file(at -> at.trace().events().stream().filter(event -> Commands.isChange(event.term())).forEach(event -> {
      if (at.functions().commands().finalizes(event.term())) {
        check(event,
            finding("The upgrade is finalized before every node has it", event.site(),
                "older versions can't join after this")
                .help("Move it after the loop, and ask first with `confirm`."),
            at);
      } else if (event.is(Mark.Step.CONCLUDE)) {
        check(event,
            finding(event.name() + " runs before every node has had its turn", event.site(),
                "is for the end of a rollout")
                .help("Move it after the loop."),
            at);
      }
    }));
  }

  private static void check(Trace.Event event, Diagnostic found, Place at) {
    var trace = at.trace();
    var tests = event.conditions()
        .flatMap(test -> test.parts(part -> !(part.node() instanceof Expression.NameUse)).stream()).toList();
    // A second turn of the same nodes may be the restart that the new formats need.
    var done = trace.before(event).filter(trace::disrupts).map(FinalizedEarly::turn).toList();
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
        at.report(loop
            .map(outer -> found.related(((Foreach) outer.node()).variable().span(),
                isInAlways ? "this loop may have failed" : "this loop hasn't finished by then"))
            .orElseGet(() -> found.related(change.site(), "this comes later")));
        return;
      }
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

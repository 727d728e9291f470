package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Health;
import dev.upg.lint.flow.HealthPaths;
import java.util.stream.Stream;

/** Scopes that are left while a server is down. */
final class ScopesWhileDown {
  private ScopesWhileDown() {}

  /** A setting that is restored while the server that needs it is still down. */
  static void endsEarly(Statement.With with, Place at) {
    if (with.scopes().stream()
        .anyMatch(scope -> at.term(scope).marks().has(Mark.Kind.BRIEF) && at.term(scope).marks().step().isEmpty())) {
      var trace = at.trace(at.term(with.body()));
      if (trace.events().reversed().stream().filter(event -> trace.disrupts(event) || event.is(Mark.Step.START))
          .limit(1)
          .anyMatch(last -> last.term().called().isPresent() && trace.mayBe(last, Mark.Step.START))) {
        return;
      }
    }
    var paths = new HealthPaths(at.functions(), at.module(), at.counts(new Hazard.LeavesDown()));
    var end = paths.follow(with.body().statements(), Health.WHOLE).normal();
    end.map(known -> known.down() == null ? known : paths.left(with, known)).map(Health::down)
        .ifPresent(down -> at.report("This scope ends while a server may be down", with.scopes().getLast().span(),
            "restored at the end of the block", "Move the `wait until` health check into the block.")
            .related(down.span(), "no health check follows in this block"));
  }

  /** The library's own scopes are looked at in the library. */
  static void drainingScope(Statement.With with, Place at) {
    for (var scope : with.scopes()) {
      at.term(scope).called().filter(called -> called.module() == at.module() || !called.module().isLibrary())
          .filter(called -> called.declaration() instanceof Declaration.Scope declared && !declared.staysOnFailure()
              && !Children.any(declared.leave(), ScopesWhileDown::looks) && at.commands().drains(called)
              && !at.isAllowedInScope(called))
          .ifPresent(called -> backWhileDown(scope.span(), with.body(),
              "Write `leave on failure skip { … }` in the scope `" + called.signature().name() + "`", at));
    }
  }

  static void afterFailure(Statement.Try attempt, Place at) {
    var commands = at.commands();
    var drains = commands.changes(at.term(at.body())).stream().filter(commands::drains)
        .flatMap(change -> change.parts().stream()).flatMap(part -> commands.of(part).stream()).toList();
    Stream.concat(attempt.rescue().map(Statement.Rescue::body).stream(), attempt.always().stream())
        .flatMap(block -> at.trace(at.term(block)).events().stream().takeWhile(event -> !looks(event.term().node())))
        .filter(event -> event.conditions().findAny().isEmpty() && commands.of(event.term()).stream()
            .anyMatch(later -> drains.stream().anyMatch(drain -> commands.undoes(later, drain))))
        .forEach(event -> backWhileDown(event.site(), attempt.body(),
            "Use a `scope` with `leave on failure skip { … }`", at));
  }

  private static void backWhileDown(Span undone, Block body, String help, Place at) {
    var paths = new HealthPaths(at.functions(), at.module(), at.counts(new Hazard.LeavesDown()));
    paths.follow(body.statements(), Health.WHOLE).failed().map(Health::down)
        .ifPresent(down -> at.report("A drained server may go back into service while it is down", undone,
            "undone even if the block fails",
            help + ": the server then stays drained until `upg resume` or `upg abort`.")
            .related(down.span(), "may leave the server down"));
  }

  /** Whether this asks first how things are. */
  private static boolean looks(Node node) {
    return node instanceof Statement.Require || node instanceof WaitUntil || node instanceof Statement.Ensure
        || node instanceof Statement.If;
  }
}

package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Place;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Health;
import dev.upg.lint.flow.HealthPaths;
import dev.upg.lint.flow.Paths;
import dev.upg.lint.flow.Trace;
import java.util.List;

/** Scopes that are left while a server is down. */
final class ScopesWhileDown {
  static final List<Rule> RULES = List.of(
      // A setting that is restored while the server that needs it is still down.
      Rule.of(Code.SCOPE_ENDS_EARLY, on -> {
        on.each(Statement.With.class, ScopesWhileDown::endsEarly);
        on.each(Statement.With.class, ScopesWhileDown::beforeTheRestart);
      }),
      // A server that gets its clients back although the restart for which it was drained has failed.
      Rule.of(Code.BACK_WHILE_DOWN, on -> on.each(Statement.With.class, ScopesWhileDown::backWhileDown)));

  private ScopesWhileDown() {}

  private static void endsEarly(Statement.With with, Place at) {
    if (with.scopes().stream()
        .anyMatch(scope -> at.term(scope).marks().has(Mark.Kind.BRIEF) && at.term(scope).marks().step().isEmpty())) {
      var trace = new Trace(at.functions().commands(), at.term(with.body()));
      if (trace.events().reversed().stream().filter(event -> trace.disrupts(event) || event.is(Mark.Step.START))
          .limit(1)
          .anyMatch(last -> last.term().called().isPresent() && trace.mayBe(last, Mark.Step.START))) {
        return;
      }
    }
    var paths = new HealthPaths(at.functions(), at.module(), at.counts(Code.SCOPE_ENDS_EARLY, new Hazard.LeavesDown()));
    var end = new Paths<>(paths).follow(with.body().statements(), Health.WHOLE).normal();
    end.map(known -> known.down() == null ? known : paths.left(with, known)).map(Health::down)
        .ifPresent(down -> at.report(
            Diagnostic
                .warning(Code.SCOPE_ENDS_EARLY, "This scope ends while a server may be down",
                    with.scopes().getLast().span(),
                    "restored at the end of the block")
                .related(down.span(), "no health check follows in this block")
                .help("Move the `wait until` health check into the block.")));
  }

  /** A scope with no change in it, and the restart after it. */
  private static void beforeTheRestart(Statement.With with, Place at) {
    var commands = at.functions().commands();
    if (!at.module().isLibrary() && commands.changes(at.term(with.body())).isEmpty()
        && commands.disruptions(at.term(with)).isEmpty()) {
      Bodies.statements(at.around().getLast()).stream()
          .filter(next -> next.span().start() > with.span().start() && !commands.disruptions(at.term(next)).isEmpty())
          .findFirst()
          .filter(next -> !Children.any(next, Statement.With.class::isInstance))
          .ifPresent(next -> at.report(Diagnostic
              .warning(Code.SCOPE_ENDS_EARLY, "This scope ends before the server goes down",
                  with.scopes().getLast().span(), "restored at the end of the block")
              .related(next.span(), "runs without it").help("Move the restart and its health check into the block.")));
    }
  }

  private static void backWhileDown(Statement.With with, Place at) {
    var paths = new HealthPaths(at.functions(), at.module(), at.counts(Code.BACK_WHILE_DOWN, new Hazard.LeavesDown()));
    new Paths<>(paths).follow(with.body().statements(), Health.WHOLE).failed().map(Health::down)
        .ifPresent(down -> with.scopes().forEach(scope -> scope(scope, down, at)));
  }

  private static void scope(Expression scope, Expression down, Place at) {
    if (scope instanceof Expression.Call call) {
      // The library's own scopes are looked at in the library.
      at.called(call).filter(called -> called.module() == at.module() || !called.module().isLibrary())
          .filter(called -> called.declaration() instanceof Declaration.Scope declared
              && !declared.staysOnFailure() && !looks(declared) && at.functions().commands().drains(called))
          .filter(called -> !at.isAllowedInScope(Code.BACK_WHILE_DOWN, called))
          .ifPresent(called -> at.report(
              Diagnostic
                  .warning(Code.BACK_WHILE_DOWN, "A drained server may go back into service while it is down",
                      call.span(),
                      "undone even if the block fails")
                  .related(down.span(), "may leave the server down")
                  .help("Write `leave on failure skip { … }` in the scope `" + called.signature().name()
                      + "`: the server then stays drained until `upg resume` or `upg abort`.")));
    }
  }

  /** Whether its {@code leave} asks first how things are. */
  private static boolean looks(Declaration.Scope scope) {
    return Children.any(scope.leave(), node -> node instanceof Statement.Require || node instanceof WaitUntil
        || node instanceof Statement.Ensure || node instanceof Statement.If);
  }
}

package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Health;
import dev.upg.lint.flow.HealthPaths;
import dev.upg.lint.flow.Paths;

/** A server that gets its clients back although the restart for which it was drained has failed. */
final class BackWhileDown extends Rule {
  BackWhileDown() {
    super(Code.BACK_WHILE_DOWN, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Statement.With.class, this::with);
  }

  private void with(Statement.With with, Place at) {
    var paths = new HealthPaths(at.functions(), at.module(), at.counts(code(), new Hazard.LeavesDown()));
    new Paths<>(paths).follow(with.body().statements(), Health.WHOLE).failed().map(Health::down)
        .ifPresent(down -> with.scopes().forEach(scope -> scope(scope, down, at)));
  }

  private void scope(Expression scope, Expression down, Place at) {
    if (scope instanceof Expression.Call call) {
      // The library's own scopes are looked at in the library.
      at.called(call).filter(called -> called.module() == at.module() || !called.module().isLibrary())
          .filter(called -> called.declaration() instanceof Declaration.Scope declared
              && !declared.staysOnFailure() && !looks(declared) && at.functions().commands().drains(called))
          .filter(called -> !at.isAllowedInScope(code(), called))
          .ifPresent(called -> at.report(
              finding("A drained server may go back into service while it is down", call.span(),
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

package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Health;
import dev.upg.lint.flow.HealthPaths;
import dev.upg.lint.flow.Paths;

/** A setting that is put back while the server for which it was made is still down. */
final class ScopeEndsEarly extends Rule {
  ScopeEndsEarly() {
    super(Code.SCOPE_ENDS_EARLY, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Statement.With.class, this::with);
    on.each(Statement.With.class, this::beforeTheRestart);
  }

  private void with(Statement.With with, Place at) {
    var paths = new HealthPaths(at.functions(), at.module(), at.counts(code(), new Hazard.LeavesDown()));
    var end = new Paths<>(paths).follow(with.body().statements(), Health.WHOLE).normal();
    end.map(known -> known.down() == null ? known : paths.left(with, known)).map(Health::down)
        .ifPresent(down -> at.report(
            finding("This scope ends while a server may be down", with.scopes().getLast().span(),
                "restored at the end of the block")
                .related(down.span(), "no health check follows in this block")
                .help("Move the `wait until` health check into the block.")));
  }

  /** A scope with no change in it, and the restart after it. */
  private void beforeTheRestart(Statement.With with, Place at) {
    var commands = at.functions().commands();
    if (!at.module().isLibrary() && commands.changes(at.term(with.body())).isEmpty()
        && commands.disruptions(at.term(with)).isEmpty()) {
      Bodies.statements(at.around().getLast()).stream()
          .filter(next -> next.span().start() > with.span().start() && !commands.disruptions(at.term(next)).isEmpty())
          .findFirst()
          .filter(next -> !Children.any(next, Statement.With.class::isInstance))
          .ifPresent(next -> at.report(finding("This scope ends before the server goes down",
              with.scopes().getLast().span(), "restored at the end of the block")
              .related(next.span(), "runs without it").help("Move the restart and its health check into the block.")));
    }
  }
}

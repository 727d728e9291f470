package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.ArrayList;

/** A cluster is committed to the new version while some of its servers may still run the old one. */
final class FinalizedEarly extends Rule {
  FinalizedEarly() {
    super(Code.FINALIZED_EARLY, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Statement.Evaluate.class, (step, at) -> {
      var commands = at.functions().commands();
      // Under an `if`, it may be for the last node only, or finish the upgrade before this one.
      if (at.declaration().isPresent() || at.isInside(Statement.If.class::isInstance)
          || commands.changes(at.term(step)).stream().noneMatch(commands::finalizes)) {
        return;
      }
      var loops = new ArrayList<Foreach>();
      Bodies.statements(at.body()).forEach(statement -> Children.walk(statement, node -> {
        if (node instanceof Foreach loop && Loops.disrupts(code(), loop, at)) {
          loops.add(loop);
        }
      }));
      loops.stream().findFirst().filter(loop -> loop.span().end() > step.span().start()).ifPresent(loop -> at.report(
          finding("The upgrade is finalized before every node has it", step.span(),
              "older versions can't join after this")
              .related(loop.variable().span(), "this loop hasn't finished by then")
              .help("Move it after the loop, and ask first with `confirm`.")));
    });
  }
}

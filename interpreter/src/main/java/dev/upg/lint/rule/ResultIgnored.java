package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A failure that is accepted, and nobody asks which it was. */
final class ResultIgnored extends Rule {
  ResultIgnored() {
    super(Code.RESULT_IGNORED, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Statement.Evaluate.class, (evaluate, at) -> check(evaluate.expression(), at));
  }

  private void check(Expression expression, Place at) {
    if (expression instanceof Expression.RemoteCommand command && command.accept().isPresent()
        && Children.any(command.accept().get(), node -> node instanceof Expression.IntLiteral(var span, var code)
            && code != 0)) {
      at.report(finding("A nonzero exit code is accepted but never checked", command.accept().get().span(),
          "failure looks the same as success")
          .help("Save the result with `let` and check its `.code`, or remove `accept`."));
    }
  }
}

package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** An action for which the library has a scope. */
final class UseScope extends Rule {
  UseScope() {
    super(Code.USE_SCOPE, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Expression.Call.class, this::call);
  }

  private void call(Expression.Call call, Place at) {
    // In a scope it is put back; the module itself keeps what its scopes hold.
    at.called(call).filter(function -> function.module() != at.module())
        .filter(function -> at.declaration().filter(Declaration.Scope.class::isInstance).isEmpty())
        .ifPresent(function -> function.marks().get(Mark.Kind.SCOPE).ifPresent(mark -> at.report(
            finding("This setting isn't restored automatically", call.span(),
                "`" + function.qualifiedName() + "` only sets it")
                .help("Use the scope: `with " + (function.signature().module().isEmpty()
                    ? ""
                    : function.signature().module() + ".") + mark.rest() + "(…) { … }`."))));
  }
}

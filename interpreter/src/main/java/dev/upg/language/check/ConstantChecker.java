package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;

import java.util.Optional;

/** Checks the default of a parameter or variable: it is computed before anything is known. */
final class ConstantChecker {
  private ConstantChecker() {}

  static void check(Name name, Optional<Expression> defaultValue, Type wanted, Context context) {
    var purpose = "the default value of `" + name.text() + "`";
    defaultValue.ifPresent(value -> ExpressionChecker.require(value, wanted, purpose,
        context.with(Variables.none()).with(new Allowed(Effect.PURE, purpose, value.span(), Allowed.Reason.DEFAULT))));
  }

  /** Told of each call: in a default, a function of the playbook itself is refused. */
  static void called(CheckedFunction function, Expression.Call call, Context context) {
    if (context.allowed().reason() == Allowed.Reason.DEFAULT && isOfPlaybook(function)) {
      context.report(Diagnostic
          .error(Code.NOT_A_VALUE, "A default value can't call `" + function.signature().name() + "`",
              CallChecker.nameSpan(call.callee()),
              "this function could read playbook parameters, which aren't set yet")
          .help("Use a literal value, or move the function into a module."));
    }
  }

  private static boolean isOfPlaybook(CheckedFunction function) {
    return function.module().name().isEmpty() && !(function.declaration() instanceof Declaration.RecordDeclaration);
  }
}

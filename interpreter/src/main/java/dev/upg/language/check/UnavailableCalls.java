package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;

/** Refuses the calls of {@code @unavailable} functions that a playbook can reach. A module with such a call stays usable for its other functions. */
final class UnavailableCalls {
  private UnavailableCalls() {}

  static void check(CheckedProgram program, Diagnostics diagnostics) {
    for (var part : Reach.from(program, module -> !module.isLibrary()).parts()) {
      for (var call : Children.all(part.code(), Expression.Call.class)) {
        part.module().called(call).ifPresent(function -> check(call, function, diagnostics));
      }
    }
  }

  private static void check(Expression.Call call, CheckedFunction function, Diagnostics diagnostics) {
    function.marks().get(Mark.Kind.UNAVAILABLE).ifPresent(mark -> diagnostics.add(Diagnostic.error(Code.UNAVAILABLE,
        "`" + function.qualifiedName() + "` is unavailable", CallChecker.nameSpan(call.callee()), mark.rest())));
  }
}

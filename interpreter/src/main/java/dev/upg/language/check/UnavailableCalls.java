package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Effect;
import java.util.Optional;

/**
 * Refuses the calls that a playbook can reach of {@code @unavailable} functions, and of a {@code roll} that only fails. A module with such a call
 * stays usable for its other functions.
 */
final class UnavailableCalls {
  /** Another step that only fails needs the mark: a playbook may have done its work by then. */
  private static final String ROLL = "roll";

  private UnavailableCalls() {}

  static void check(CheckedProgram program, Diagnostics diagnostics) {
    // A run of an earlier release must still compile, to be aborted.
    if (program.hasOtherLibrary()) {
      return;
    }
    for (var part : Reach.from(program, module -> !module.isLibrary()).parts()) {
      for (var call : Children.all(part.code(), Expression.Call.class)) {
        part.module().called(call).ifPresent(function -> check(call, function, diagnostics));
      }
    }
  }

  private static void check(Expression.Call call, CheckedFunction function, Diagnostics diagnostics) {
    var title = "`" + function.qualifiedName() + "` is unavailable";
    var name = CallChecker.nameSpan(call.callee());
    var mark = function.marks().get(Mark.Kind.UNAVAILABLE);
    if (mark.isPresent()) {
      diagnostics.add(Diagnostic.error(Code.UNAVAILABLE, title, name, mark.get().rest()));
    } else if (replacesRoll(function)) {
      failure(function)
          .ifPresent(fail -> diagnostics.add(Diagnostic.error(Code.UNAVAILABLE, title, name, "this always fails")
              .related(fail.span(), "here").help("Write a loop with the module's steps instead.")));
    }
  }

  private static boolean replacesRoll(CheckedFunction function) {
    return function.signature().name().equals(ROLL)
        && function.module().implemented().stream().anyMatch(binding -> binding.function(ROLL).isPresent());
  }

  /** The {@code fail} that every call reaches before it has changed anything. */
  private static Optional<Statement.Fail> failure(CheckedFunction function) {
    if (!(function.declaration() instanceof Declaration.Function declared)) {
      return Optional.empty();
    }
    return declared.body().stream().flatMap(body -> body.statements().stream())
        .dropWhile(statement -> isPreamble(statement, function.module())).findFirst().flatMap(first -> switch (first) {
          case Statement.Fail fail -> Optional.of(fail);
          case Statement.Evaluate evaluate when evaluate.expression() instanceof Expression.Call call ->
            function.module().called(call).flatMap(UnavailableCalls::failure);
          default -> Optional.empty();
        });
  }

  private static boolean isPreamble(Statement statement, CheckedModule module) {
    return (statement instanceof Statement.Say || statement instanceof Statement.Let)
        && !Children.any(statement, part -> part instanceof Expression.RemoteCommand
            || (part instanceof Expression.Call call && module.resolution(call).effect() == Effect.ACTION));
  }
}

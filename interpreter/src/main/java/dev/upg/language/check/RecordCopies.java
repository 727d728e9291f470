package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Argument;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.type.Type;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Optional;

/** Resolves {@code value.with(field: …)} to the record's constructor, with the other fields read from the value. */
final class RecordCopies {
  private RecordCopies() {}

  static Type check(Expression.Call call, Expression.Member callee, CheckedFunction record, Context context) {
    if (callee.optional() || Narrowing.path(callee.target()).isEmpty()) {
      return CallChecker.refuse(call, context, Diagnostic
          .error(Code.NOT_A_VALUE, "`with` copies only a variable or a field", callee.target().span(),
              callee.optional() ? "may be `none`" : "this would be evaluated for each field")
          .help(
              "Assign the record with `let` first" + (callee.optional() ? ", and check that it isn't `none`." : ".")));
    }
    var unnamed = call.arguments().stream().filter(argument -> argument.name().isEmpty()).findFirst();
    if (unnamed.isPresent()) {
      return CallChecker.refuse(call, context,
          Diagnostic.error(Code.UNKNOWN_ARGUMENT, "`with` needs the name of each field", unnamed.get().span(),
              "write `field: value`"));
    }
    var arguments = new ArrayList<>(call.arguments());
    for (var field : record.signature().parameters()) {
      if (call.arguments().stream().noneMatch(argument -> argument.name().orElseThrow().text().equals(field.name()))) {
        var name = new Name(callee.name().span(), field.name());
        arguments.add(new Argument(callee.span(), Optional.of(name),
            new Expression.Member(callee.span(), callee.target(), name, false)));
      }
    }
    var complete = new Expression.Call(call.span(), callee, arguments);
    var type = ArgumentChecker.check(complete, record, Optional.empty(), context);
    context.module().resolve(call, Objects.requireNonNull(context.module().resolutions().remove(complete)));
    return type;
  }
}

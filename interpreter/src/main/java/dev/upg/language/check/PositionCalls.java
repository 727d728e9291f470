package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;

import java.util.Optional;

/** {@code position(item)} reads a hidden variable that a loop defines in its block, beside its item. */
public final class PositionCalls {
  private static final String PREFIX = "#";

  private PositionCalls() {}

  public static String variable(Foreach loop) {
    return PREFIX + loop.variable().text();
  }

  /** Empty for a call of any other function. */
  public static Optional<String> variable(Expression.Call call, CheckedFunction function) {
    return function.declaration() instanceof Declaration.Function declared && declared.isNative()
        && declared.name().text().equals("position")
            ? Optional
                .of(PREFIX + (call.arguments().size() == 1 ? call.arguments().getFirst().value().span().text() : ""))
            : Optional.empty();
  }

  public static boolean areIn(Foreach loop, CheckedModule module) {
    return Children.any(loop.body(), node -> node instanceof Expression.Call call && module.resolution(call).function()
        .flatMap(function -> variable(call, function)).filter(name -> name.equals(variable(loop))).isPresent());
  }

  static void check(Expression.Call call, CheckedFunction function, Context context) {
    if (variable(call, function).filter(name -> context.variables().narrowed(name).isEmpty()).isPresent()) {
      context.error(Code.WRONG_TYPE, "`position` needs the variable of a `foreach`", call.span(),
          "only available in the block of that loop", "Write `foreach node in … { say \"${position(node)}\" }`.");
    }
  }
}

package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Expression;

/** Exit codes that are asked about although they can only be 0: a command fails at any that it doesn't accept. */
final class ExitCodes {
  private ExitCodes() {}

  static boolean isAlwaysZero(Expression command) {
    return command instanceof Expression.RemoteCommand written && written.accept().isEmpty();
  }

  /** Checks one side of a comparison. */
  static void check(Expression side, Context context) {
    if (side instanceof Expression.Member(var span, var target, var name, var optional) && name.text().equals("code")
        && (isAlwaysZero(target) || isName(target, context))) {
      context.report(Diagnostic.warning(Code.CODE_ALWAYS_ZERO, "Without `accept`, `.code` is always 0", name.span(),
          "any other exit code fails the command first")
          .help("List the expected exit codes before the command string: `accept [0, 1]`."));
    }
  }

  /** Whether {@code let} has named such a command. */
  private static boolean isName(Expression target, Context context) {
    return target instanceof Expression.NameUse use && context.variables().find(use.name())
        .filter(variable -> context.module().neverFailed().contains(variable.declared())).isPresent();
  }
}

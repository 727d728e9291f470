package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;

/** The type rules of {@code x?.field} and {@code x?.f()}. */
final class OptionalChaining {
  private OptionalChaining() {}

  /** The type in which the member is looked up. */
  static Type receiver(Expression.Member member, Type target, Context context) {
    if (member.optional() && !(target instanceof Type.OptionalOf) && !Types.isOpen(target)
        && target != Type.Simple.NONE) {
      context.report(Diagnostic.warning(Code.BAD_OPERANDS, "Unnecessary `?.`", member.target().span(),
          "this is " + TypeErrors.a(target) + ", which is never `none`").help("Use `.` instead."));
    }
    return member.optional() ? Types.present(target) : target;
  }

  static Type result(Expression.Member member, Type target, Type ofMember) {
    return member.optional() && target instanceof Type.OptionalOf && ofMember != Type.Simple.UNKNOWN
        ? Types.optional(ofMember)
        : ofMember;
  }

  /** The error for a plain {@code .} after a value that may be {@code none}. */
  static Diagnostic mayBeNone(Expression.Member member, Type target) {
    var name = member.name().text();
    return Diagnostic.error(Code.MAY_BE_NONE, "Can't use `." + name + "` on a value that may be `none`",
        member.target().span(), "this is " + TypeErrors.a(target))
        .help(TypeErrors.askFirst(member.target()) + " You can also use `?." + name
            + "`, which returns `none` in that case.");
  }

  /** One character must not be enough to skip a change or a health check without a trace. */
  static boolean mayCall(Expression.Member member, CheckedFunction function, Context context) {
    var signature = function.signature();
    boolean changes = signature.kind().effect() == Effect.ACTION;
    if (!member.optional() || !changes && signature.result() != Type.Simple.NOTHING) {
      return true;
    }
    context.error(Code.MAY_BE_NONE, "`?.` could silently skip `" + signature.name() + "`", member.name().span(),
        changes ? "this makes changes" : "this returns no value",
        "Check for `none` with `if` or `require` first, then call it with `.`.");
    return false;
  }
}

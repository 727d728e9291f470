package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;
import java.util.LinkedHashMap;
import java.util.Map;

/** Types of the parts of values: {@code x.field} and {@code x[place]}. */
final class MemberChecker {
  private MemberChecker() {}

  static Type member(Expression.Member member, Context context) {
    var module = CallChecker.module(member.target(), context);
    if (module.isPresent()) {
      return context.refuse(module.get().aliases().containsKey(member.name().text())
          ? NameErrors.aliasAsValue(member.span())
          : Diagnostic.error(Code.NOT_A_VALUE, "`" + member.span().text() + "` is not a value", member.span(),
              "to call a module's function, add `(…)`"));
    }
    var target = ExpressionChecker.type(member.target(), context);
    var type = OptionalChaining.result(member, target,
        field(member, OptionalChaining.receiver(member, target, context), context));
    return type instanceof Type.OptionalOf
        ? Narrowing.path(member).flatMap(context.variables()::narrowed).orElse(type)
        : type;
  }

  /** The fields of a value, by name. */
  static Map<String, Type> fields(Type type) {
    var fields = new LinkedHashMap<String, Type>();
    switch (type) {
      case Type.NodeWith(var variables, var omissible) -> {
        fields.put("name", Simple.STRING);
        fields.put("host", Simple.STRING);
        fields.putAll(variables);
      }
      case Type.RecordOf record -> record.fields().forEach(field -> fields.put(field.name(), field.type()));
      case Simple.COMMAND_RESULT -> {
        fields.put("stdout", Simple.STRING);
        fields.put("stderr", Simple.STRING);
        fields.put("code", Simple.INT);
        fields.put("lines", new Type.ListOf(Simple.STRING));
      }
      case Type ignored -> {
      }
    }
    return fields;
  }

  private static Type field(Expression.Member member, Type target, Context context) {
    if (Types.isOpen(target)) {
      return target;
    }
    var name = member.name().text();
    var fields = fields(target);
    if (fields.containsKey(name)) {
      return fields.get(name);
    }
    return context.refuse(CallChecker.isMethod(member, target, context)
        ? Diagnostic.error(Code.UNKNOWN_FIELD,
            "`" + name + "` is a function, not a field",
            member.name().span(), "call it: `" + name + "(…)`")
        : TypeErrors.unknownField(member, target, fields.keySet(), context));
  }

  static Type index(Expression.Index index, Context context) {
    return switch (ExpressionChecker.type(index.target(), context)) {
      case Type.ListOf(var item) when item instanceof Type.NodeWith
          && index.index() instanceof Expression.Template name -> {
        context.error(Code.WRONG_TYPE, "A group can't be indexed by node name", name.span(),
            "expected a position, starting at 0",
            "Write `" + index.target().span().text() + ".where(node -> node.name == " + name.span().text() + ")[0]`.");
        yield item;
      }
      case Type.ListOf(var item) -> {
        ExpressionChecker.require(index.index(), Simple.INT, "the list index", context);
        yield item;
      }
      case Type.MapOf(var key, var value) -> {
        ExpressionChecker.require(index.index(), key == Simple.NEVER ? Simple.UNKNOWN : key, "the map key",
            context);
        yield Types.optional(value);
      }
      case Type other -> {
        ExpressionChecker.type(index.index(), context);
        yield Types.isOpen(other) ? other : context.refuse(noPlaces(index, other));
      }
    };
  }

  private static Diagnostic noPlaces(Expression.Index index, Type target) {
    var span = index.target().span();
    if (target instanceof Type.OptionalOf) {
      return Diagnostic.error(Code.MAY_BE_NONE, "Can't index a value that may be `none`", span,
          "this is " + TypeErrors.a(target)).help(TypeErrors.askFirst(index.target()));
    }
    if (target == Simple.JSON) {
      return Diagnostic.error(Code.JSON_NOT_NARROWED, "Convert this `json` value first", span,
          "its type is only known at run time").help("Use `.items()` for an array or `.get(\"…\")` for an object.");
    }
    return Diagnostic.error(Code.WRONG_TYPE, TypeErrors.capitalA(target) + " can't be indexed", span,
        "expected a list or a map");
  }
}

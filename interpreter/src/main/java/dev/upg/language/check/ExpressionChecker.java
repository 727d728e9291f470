package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Gives each expression its type. */
final class ExpressionChecker {
  private ExpressionChecker() {}

  static Type type(Expression expression, Context context) {
    return type(expression, Simple.UNKNOWN, context);
  }

  /** Reports an expression that doesn't fit {@code wanted}. {@code purpose} ends the sentence "… is wanted as". */
  static Type require(Expression expression, Type wanted, String purpose, Context context) {
    var actual = type(expression, wanted, context);
    if (!Types.accepts(wanted, actual)) {
      if (!isRefused(expression, actual, context)) {
        context.report(TypeErrors.wrongType(context.module().secretPart(expression), wanted, actual, purpose));
      }
      return wanted;
    }
    return actual;
  }

  /** The same where a place may only look, never change. */
  static Type look(Expression expression, Type wanted, String purpose, Context context) {
    return require(expression, wanted, purpose, context.condition(purpose, expression.span()));
  }

  /** Whether what gives nothing back is a call that isn't allowed here: then only that is told. */
  private static boolean isRefused(Expression expression, Type actual, Context context) {
    return actual == Simple.NOTHING && context.module().effect(expression).exceeds(context.allowed().effect());
  }

  /** @param wanted what the place asks for, a hint for literals and lambdas; unknown when nothing is asked */
  static Type type(Expression expression, Type wanted, Context context) {
    var type = infer(expression, wanted, context);
    context.module().typed(expression, type, wanted, context);
    return type;
  }

  private static Type infer(Expression expression, Type wanted, Context context) {
    return switch (expression) {
      case Expression.BoolLiteral ignored -> Simple.BOOL;
      case Expression.IntLiteral ignored -> Simple.INT;
      case Expression.FloatLiteral ignored -> Simple.FLOAT;
      case Expression.DurationLiteral ignored -> Simple.DURATION;
      case Expression.SizeLiteral ignored -> Simple.SIZE;
      case Expression.PercentLiteral ignored -> Simple.PERCENT;
      case Expression.NoneLiteral ignored -> Simple.NONE;
      case Expression.Template template -> template(template, wanted, context);
      case Expression.NameUse name -> name(name, wanted, context);
      case Expression.Member member -> MemberChecker.member(member, context);
      case Expression.Call call -> CallChecker.type(call, false, context);
      case Expression.Index index -> MemberChecker.index(index, context);
      case Expression.Unary unary -> unary(unary, context);
      case Expression.Binary binary -> binary(binary, wanted, context);
      case Expression.Conditional conditional -> conditional(conditional, wanted, context);
      case Expression.ListLiteral list -> list(list, wanted, context);
      case Expression.MapLiteral map -> map(map, wanted, context);
      case Expression.Lambda lambda -> context.refuse(Diagnostic
          .error(Code.NOT_A_VALUE, "A lambda can only be used as an argument", lambda.span(),
              "not passed to a function")
          .help("Declare a function: `fun name(…) -> … { return … }`."));
      case Expression.RemoteCommand command -> CommandChecker.type(command, context);
    };
  }

  /** The type of something that must be a value. */
  private static Type value(Expression expression, Type wanted, Context context) {
    var type = type(expression, wanted, context);
    if (type == Simple.NOTHING) {
      if (!isRefused(expression, type, context)) {
        context.error(Code.WRONG_TYPE, "This expression returns no value", expression.span(), "no value");
      }
      return Simple.UNKNOWN;
    }
    return type;
  }

  private static Type template(Expression.Template template, Type wanted, Context context) {
    boolean secret = false;
    for (var part : template.parts()) {
      if (part instanceof TemplatePart.Hole hole) {
        var type = type(hole.expression(), context);
        if (Types.isSecret(type)) {
          secret = true;
          context.module().secretPart(template, hole.expression());
        } else if (!isRefused(hole.expression(), type, context)) {
          TypeErrors.notShown(hole.expression(), type).ifPresent(context::report);
        }
        if (hole.raw()) {
          context.error(Code.MISPLACED, "`raw` can only be used in a command", hole.span(), "nothing is quoted here",
              "Remove `raw`.");
        }
      }
    }
    if (secret) {
      return Simple.SECRET;
    }
    var asked = Types.present(wanted);
    if (asked == Simple.PATH) {
      return Simple.PATH;
    }
    return template.constant().isPresent() && asked instanceof Type.Literals
        ? Type.Literals.of(List.of(template.constant().get()))
        : Simple.STRING;
  }

  private static Type name(Expression.NameUse use, Type wanted, Context context) {
    var variable = context.variables().find(use.name());
    if (variable.isPresent()) {
      if (context.module().isPlaybook()) {
        context.module().variableUses().put(use.span(), variable.get().declared());
      }
      return variable.get().type();
    }
    if (context.module().uses().containsKey(use.name())) {
      context.error(Code.NOT_A_VALUE, "`" + use.name() + "` is a module, not a value", use.span(), "expected a value",
          "Call one of its functions: `" + use.name() + ".f(…)`. Run `upg doc " + use.name() + "` to list them.");
    } else if (context.module().missing().contains(use.name())) {
      return Simple.UNKNOWN;
    } else if (context.module().function(use.name()).isPresent()) {
      var kind = context.module().function(use.name()).get().signature().kind() == Signature.Kind.RECORD
          ? "record"
          : "function";
      context.error(Code.NOT_A_VALUE, "`" + use.name() + "` is a " + kind + ", not a value", use.span(),
          wanted instanceof Type.FunctionOf(var parameters, var result) && parameters.size() == 1
              ? "write `x -> " + use.name() + "(x)`"
              : "call it: `" + use.name() + "(…)`");
    } else {
      context.report(wanted == Simple.STRING
          ? NameErrors.unknownText(use, context)
          : NameErrors.unknown(use, context));
    }
    return Simple.UNKNOWN;
  }

  private static Type unary(Expression.Unary unary, Context context) {
    return switch (unary.operator()) {
      case NOT -> {
        require(unary.operand(), Simple.BOOL, "the operand of `not`", context);
        yield Simple.BOOL;
      }
      case NEGATE -> {
        var type = type(unary.operand(), context);
        if (type != Simple.INT && type != Simple.FLOAT && !Types.isOpen(type)) {
          context.error(Code.BAD_OPERANDS, "Can't apply `-` to " + TypeErrors.a(type), unary.operand().span(),
              "expected a number");
        }
        yield type;
      }
    };
  }

  private static Type binary(Expression.Binary binary, Type wanted, Context context) {
    var operator = binary.operator();
    var left = value(binary.left(), operator == BinaryOperator.OR_ELSE ? Types.optional(wanted) : Simple.UNKNOWN,
        context);
    Map<String, Type> facts = switch (operator) {
      case AND -> Narrowing.of(binary.left(), context).whenTrue();
      case OR -> Narrowing.of(binary.left(), context).whenFalse();
      default -> Map.of();
    };
    var right = value(binary.right(), hint(operator, left, wanted), context.knowing(facts));
    if (Operators.isComparison(operator)) {
      CommandChecker.comparedCode(binary.left(), context);
      CommandChecker.comparedCode(binary.right(), context);
    }
    if (isSearch(operator) || operator == BinaryOperator.EQUAL || operator == BinaryOperator.NOT_EQUAL) {
      var compared = right instanceof Type.ListOf(var item) && isSearch(operator) ? item : right;
      if (!Words.compared(binary, left, compared, context)) {
        return Simple.UNKNOWN;
      }
    }
    if (operator == BinaryOperator.ADD && (Types.isSecret(left) || Types.isSecret(right))) {
      context.module().secretPart(binary, Types.isSecret(left) ? binary.left() : binary.right());
    }
    if (operator == BinaryOperator.OR_ELSE && !(left instanceof Type.OptionalOf)
        && Narrowing.path(binary.left()).flatMap(context.variables()::narrowed).isPresent()) {
      context.report(Diagnostic.warning(Code.BAD_OPERANDS, "Unnecessary `??`", binary.left().span(),
          "a condition above already rules out `none`").help("Remove `?? …`."));
      return left;
    }
    if (operator == BinaryOperator.MATCHES) {
      Constants.regex(binary.right(), context);
    }
    return Operators.type(binary, left, right, context);
  }

  /** A literal on the right may be one of the union on the left: {@code level == "steady"}. */
  private static Type hint(BinaryOperator operator, Type left, Type wanted) {
    if (operator == BinaryOperator.OR_ELSE && wanted != Simple.UNKNOWN) {
      return wanted;
    }
    return Words.of(left).<Type>map(union -> isSearch(operator) ? new Type.ListOf(union) : union)
        .orElse(Simple.UNKNOWN);
  }

  private static boolean isSearch(BinaryOperator operator) {
    return operator == BinaryOperator.IN || operator == BinaryOperator.NOT_IN;
  }

  private static Type conditional(Expression.Conditional conditional, Type wanted, Context context) {
    StatementChecker.condition(conditional.condition(), "the condition of `if`", context);
    var facts = Narrowing.of(conditional.condition(), context);
    var then = type(conditional.then(), wanted, context.knowing(facts.whenTrue()));
    var otherwise = type(conditional.otherwise(), wanted, context.knowing(facts.whenFalse()));
    boolean half = then == Simple.NOTHING ^ otherwise == Simple.NOTHING;
    return Types.common(then, otherwise).filter(common -> !half).orElseGet(() -> context.refuse(Diagnostic
        .error(Code.NO_COMMON_TYPE, "The branches of this `if` have different types", conditional.otherwise().span(),
            "this is " + TypeErrors.a(otherwise))
        .related(conditional.then().span(), "this is " + TypeErrors.a(then))));
  }

  private static Type list(Expression.ListLiteral list, Type wanted, Context context) {
    if (list.items().isEmpty()) {
      return new Type.ListOf(Simple.NEVER);
    }
    var hint = wanted instanceof Type.ListOf(var item) ? item : Simple.UNKNOWN;
    var first = list.items().getFirst();
    Type common = Simple.UNKNOWN;
    for (var item : list.items()) {
      var type = value(item, hint, context);
      // What has a mistake of its own says nothing about the others.
      first = common == Simple.UNKNOWN ? item : first;
      var joined = Types.common(common, type);
      if (joined.isEmpty()) {
        context.report(Diagnostic.error(Code.NO_COMMON_TYPE, "All items in a list must have the same type", item.span(),
            "this is " + TypeErrors.a(type)).related(first.span(), "this is " + TypeErrors.a(common)));
        return new Type.ListOf(Simple.UNKNOWN);
      }
      common = joined.get();
    }
    return new Type.ListOf(common);
  }

  private static void distinctKeys(Expression.MapLiteral map, Context context) {
    var seen = new HashMap<String, Expression>();
    for (var entry : map.entries()) {
      if (entry.key() instanceof Expression.Template key && key.constant().isPresent()) {
        var first = seen.putIfAbsent(key.constant().get(), key);
        if (first != null) {
          context.report(Diagnostic
              .error(Code.ALREADY_DECLARED, "Duplicate key `" + key.constant().get() + "`", key.span(),
                  "repeated here")
              .related(first.span(), "first appears here").help("Remove one of them."));
        }
      }
    }
  }

  private static Type map(Expression.MapLiteral map, Type wanted, Context context) {
    var keyHint = wanted instanceof Type.MapOf(var key, var value) ? key : Simple.UNKNOWN;
    var valueHint = wanted instanceof Type.MapOf(var key, var value) ? value : Simple.UNKNOWN;
    Type key = map.entries().isEmpty() ? Simple.NEVER : Simple.UNKNOWN;
    var value = key;
    distinctKeys(map, context);
    for (var entry : map.entries()) {
      var k = value(entry.key(), keyHint, context);
      var v = value(entry.value(), valueHint, context);
      var keys = Types.common(key, k);
      var values = Types.common(value, v);
      // Released playbooks mix the values of an environment: an entry of the wanted type gives the map that type.
      if (valueHint != Simple.UNKNOWN && Types.accepts(valueHint, v)
          && (values.isEmpty() || Operators.mixesSecrets(value, v))) {
        if (Types.holds(value, Types::isSecret) && !Types.holds(valueHint, Types::isSecret)) {
          context.report(Diagnostic.warning(Code.SECRET_SHOWN, "This map has a secret, but is used as "
              + TypeErrors.a(wanted), map.span(), "only `env` and `stdin` can use the secret")
              .help("Declare the map's values as `string_or_secret`."));
        }
        values = Optional.of(valueHint);
      }
      if (keys.isEmpty() || values.isEmpty()) {
        var error = Diagnostic.error(Code.NO_COMMON_TYPE, "All entries in a map must have the same type", entry.span(),
            "this maps `" + k + "` to `" + v + "`").related(map.entries().getFirst().span(),
                "this maps `" + key + "` to `" + value + "`");
        return context.refuse(
            keys.isEmpty()
                ? error
                : error.help("To mix types, use a `record`"
                    + (Types.isSecret(value) || Types.isSecret(v) ? "." : ", or wrap each value in `json.of(…)`.")));
      }
      key = keys.get();
      value = values.get();
    }
    return new Type.MapOf(key, value);
  }

  /** The type of a lambda that is an argument; its body may do what the call's place may do. */
  static Type.FunctionOf lambda(Expression.Lambda lambda, List<Type> parameters, Type result, Context context) {
    return lambda(lambda, parameters, result, body -> result, context);
  }

  /** For a lambda that may have one of several results: {@code required} selects it by the type of the body. */
  static Type.FunctionOf lambda(Expression.Lambda lambda, List<Type> parameters, Type usual,
      UnaryOperator<Type> required, Context context) {
    var inner = context.inner();
    for (int i = 0; i < lambda.parameters().size(); i++) {
      var name = lambda.parameters().get(i);
      StatementChecker.notDeclared(name, context);
      inner.declare(name, i < parameters.size() ? parameters.get(i) : Simple.UNKNOWN);
    }
    if (lambda.parameters().size() != parameters.size()) {
      context.error(Code.WRONG_ARGUMENT_COUNT,
          "This lambda is called with " + parameters.size() + (parameters.size() == 1 ? " argument" : " arguments")
              + ", but takes " + lambda.parameters().size(),
          lambda.span(), "called with " + parameters.stream().map(TypeErrors::a).collect(Collectors.joining(" and ")));
    }
    var body = value(lambda.body(), usual, inner);
    var result = required.apply(body);
    if (!Types.accepts(result, body)) {
      context.report(
          TypeErrors.wrongType(context.module().secretPart(lambda.body()), result, body, "the result of the lambda"));
    }
    return new Type.FunctionOf(parameters, body);
  }
}

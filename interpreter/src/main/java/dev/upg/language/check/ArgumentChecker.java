package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Argument;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Joins a call's arguments with the parameters: by place, by name, with types and type variables. */
final class ArgumentChecker {
  private final Expression.Call call;
  private final CheckedFunction function;
  private final Context context;
  private final List<String> names;

  /** The argument for each parameter. */
  private final List<Optional<Expression>> placed;
  private final Map<String, Type> bindings = new HashMap<>();
  private boolean hasSecret;

  private ArgumentChecker(Expression.Call call, CheckedFunction function, Context context) {
    this.call = call;
    this.function = function;
    this.context = context;
    this.names = CallChecker.parameterNames(function.signature());
    this.placed = new ArrayList<>(Collections.nCopies(names.size(), Optional.empty()));
  }

  static Type check(Expression.Call call, CheckedFunction function, Optional<CallChecker.Receiver> receiver,
      Context context) {
    return new ArgumentChecker(call, function, context).check(receiver);
  }

  private Type check(Optional<CallChecker.Receiver> receiver) {
    place(receiver.map(CallChecker.Receiver::expression));
    var signature = function.signature();
    var lambdas = new LinkedHashMap<Signature.Parameter, Expression.Lambda>();
    for (int i = 0; i < placed.size(); i++) {
      var parameter = signature.parameters().get(i);
      if (i == 0 && receiver.isPresent()) {
        fit(receiver.get().expression(), receiver.get().type(), parameter);
      } else if (placed.get(i).orElse(null) instanceof Expression.Lambda lambda) {
        lambdas.put(parameter, lambda);
      } else {
        placed.get(i).ifPresent(value -> fit(value, type(value, parameter), parameter));
      }
    }
    // Lambdas last: what they are given is known only from the other arguments.
    lambdas.forEach(this::checkLambda);
    ordered();
    plain();
    Constants.arguments(function, placed, context);
    refuseInDefault();
    context.module().resolve(call, new Resolution(Optional.of(function), placed, signature.kind().effect()));
    return result();
  }

  /** A native function that returns a {@code string_or_secret} returns a secret only if it gets one. */
  private Type result() {
    var declared = function.signature().result();
    if (declared == Simple.STRING_OR_SECRET && isNative() && !function.isMember()) {
      return hasSecret ? Simple.SECRET : Simple.STRING;
    }
    return Types.substitute(declared, bindings);
  }

  private boolean isNative() {
    return function.declaration() instanceof Declaration.Function written && written.isNative();
  }

  private Type type(Expression value, Signature.Parameter parameter) {
    var hint = Types.substitute(parameter.type(), bindings);
    if (hint instanceof Type.FunctionOf) {
      // The names of a value that isn't a lambda are most likely meant for the parameters of one.
      var type = ExpressionChecker.type(value, hint, context.quietly());
      if (!Types.isOpen(type)) {
        return type;
      }
    }
    return ExpressionChecker.type(value, hint, context);
  }

  /** The library's type variable {@code Ordered} stands for types with an order only. */
  private void ordered() {
    var type = bindings.getOrDefault("Ordered", Simple.UNKNOWN);
    if (!Types.isOrdered(type) && !(type instanceof Type.Variable)) {
      context.report(atCallee(Code.BAD_OPERANDS, name() + " needs values that can be sorted",
          TypeErrors.a(type) + " can't be sorted").help("Use numbers, strings, versions, durations or sizes."));
    }
  }

  /** The library's type variable {@code Plain} stands for types that hold no secret. */
  private void plain() {
    var type = bindings.getOrDefault("Plain", Simple.UNKNOWN);
    if (Types.holds(type, Types::isSecret)) {
      context.report(atCallee(Code.SECRET_SHOWN, name() + " can't take a value that contains a secret",
          "called with " + TypeErrors.a(type))
          .help("Pass the value to `json.write`, whose result is then a secret. To mix types, use a `record`."));
    }
  }

  /** A default can't call a function of the playbook itself. */
  private void refuseInDefault() {
    if (context.allowed().reason() == Allowed.Reason.DEFAULT && function.module().isPlaybook()
        && function.module() == context.module()
        && function.signature().kind() != Signature.Kind.RECORD) {
      context.report(atCallee(Code.NOT_A_VALUE, "A default value can't call `" + function.signature().name() + "`",
          "this function could read playbook parameters, which aren't set yet")
          .help("Use a literal value, or move the function into a module."));
    }
  }

  private void fit(Expression value, Type actual, Signature.Parameter parameter) {
    hasSecret |= Types.holds(actual, Types::isSecret);
    Types.bind(parameter.type(), actual, bindings);
    var wanted = Types.substitute(parameter.type(), bindings);
    if (!Types.accepts(wanted, actual)) {
      context.report(NodeParameters.tooGeneral(value, wanted, actual, purpose(parameter), context)
          .orElseGet(() -> TypeErrors.wrongType(context.module().secretPart(value), wanted, actual, purpose(parameter)))
          .related(declared(parameter), "required here"));
    }
  }

  private void checkLambda(Signature.Parameter parameter, Expression.Lambda lambda) {
    if (parameter.type() instanceof Type.FunctionOf(var parameters, var result)) {
      var given = parameters.stream().map(p -> Types.substitute(p, bindings)).toList();
      var place = isNative()
          ? context
          : context.with(context.allowed().lambda(function.qualifiedName(), declared(parameter)));
      var actual = ExpressionChecker.lambda(lambda, given, Types.substitute(result, bindings), place);
      Types.bind(parameter.type(), actual, bindings);
    } else if (parameter.type() != Simple.UNKNOWN) {
      var actual = new Type.FunctionOf(Collections.nCopies(lambda.parameters().size(), Simple.UNKNOWN), Simple.UNKNOWN);
      context.report(TypeErrors.wrongType(lambda, parameter.type(), actual, purpose(parameter)));
    }
  }

  private void place(Optional<Expression> receiver) {
    int next = 0;
    if (receiver.isPresent()) {
      if (names.isEmpty()) {
        context.report(tooMany(1));
        return;
      }
      placed.set(next++, receiver);
    }
    var misspelled = new HashSet<String>();
    for (var argument : call.arguments()) {
      if (argument.name().isPresent()) {
        byName(argument, argument.name().get(), misspelled);
      } else if (next < names.size() && placed.get(next).isEmpty()) {
        placed.set(next++, Optional.of(argument.value()));
      } else {
        ExpressionChecker.type(argument.value(), context);
        context.report(placed.stream().allMatch(Optional::isPresent)
            ? tooMany(call.arguments().size())
            : Diagnostic.error(Code.WRONG_ARGUMENT_COUNT, "Positional argument after a named argument", argument.span(),
                "this position is already filled by name")
                .help("Put positional arguments first, or name this one too."));
        return;
      }
    }
    missing(misspelled);
  }

  private void byName(Argument argument, Name name, Set<String> misspelled) {
    int at = names.indexOf(name.text());
    if (at < 0) {
      Spelling.nearest(name.text(), names).ifPresent(misspelled::add);
      ExpressionChecker.type(argument.value(), context);
      context.report(Diagnostic.error(Code.UNKNOWN_ARGUMENT, name() + " has no parameter `" + name.text() + "`",
          name.span(), Spelling.label(name.text(), names, "unknown parameter"))
          .related(function.declaration().name().span(), "declared here"));
    } else if (placed.get(at).isPresent()) {
      context.report(Diagnostic.error(Code.UNKNOWN_ARGUMENT, "Argument `" + name.text() + "` is passed twice",
          argument.span(), "repeated here").related(placed.get(at).get().span(), "first appears here"));
    } else {
      placed.set(at, Optional.of(argument.value()));
    }
  }

  private void missing(Set<String> misspelled) {
    var missing = IntStream.range(0, placed.size()).filter(i -> placed.get(i).isEmpty())
        .mapToObj(function.signature().parameters()::get)
        .filter(parameter -> !parameter.optional() && !misspelled.contains(parameter.name()))
        .map(parameter -> "`" + parameter.name() + ": " + parameter.type() + "`").collect(Collectors.joining(" and "));
    if (!missing.isEmpty()) {
      context.report(atCallee(Code.WRONG_ARGUMENT_COUNT, "The call to " + name() + " is missing " + missing,
          "missing argument").related(function.declaration().name().span(), "declared here"));
    }
  }

  private Diagnostic tooMany(int given) {
    return atCallee(Code.WRONG_ARGUMENT_COUNT,
        "Too many arguments: " + name() + " takes " + CallChecker.count(names.size()), "called with " + given)
        .related(function.declaration().name().span(),
            "declared here: " + (names.isEmpty() ? "no parameters" : String.join(", ", names)));
  }

  private Diagnostic atCallee(Code code, String title, String label) {
    return Diagnostic.error(code, title, CallChecker.nameSpan(call.callee()), label);
  }

  private String name() {
    return "`" + function.qualifiedName() + "`";
  }

  private String purpose(Signature.Parameter parameter) {
    return "parameter `" + parameter.name() + "` of " + name();
  }

  private Span declared(Signature.Parameter parameter) {
    return function.parameters().stream().filter(written -> written.name().text().equals(parameter.name())).findFirst()
        .orElseThrow().span();
  }
}

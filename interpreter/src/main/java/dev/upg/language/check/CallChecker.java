package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Argument;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds out what a call calls. */
final class CallChecker {
  /** What stands before the dot, and its type: found once, since calls are chained. */
  record Receiver(Expression expression, Type type) {}

  private CallChecker() {}

  /** @param scopeWanted true in {@code with}, the only place of a scope */
  static Type type(Expression.Call call, boolean scopeWanted, Context context) {
    return switch (call.callee()) {
      case Expression.NameUse name -> named(call, name, scopeWanted, context);
      case Expression.Member member -> member(call, member, scopeWanted, context);
      case Expression other -> {
        ExpressionChecker.type(other, context);
        yield refuse(call, context,
            Diagnostic.error(Code.NOT_CALLABLE, "This value can't be called", other.span(), "not a function"));
      }
    };
  }

  private static Type named(Expression.Call call, Expression.NameUse use, boolean scopeWanted, Context context) {
    context.module().typed(use, Simple.UNKNOWN, Simple.UNKNOWN, context);
    var variable = context.variables().find(use.name());
    if (variable.isPresent() && variable.get().type() instanceof Type.FunctionOf function) {
      return callValue(call, function, context);
    }
    var found = context.module().function(use.name()).or(() -> context.modules().prelude(use.name()));
    if (found.isPresent()) {
      return callFunction(call, found.get(), Optional.empty(), scopeWanted, context);
    }
    if (variable.isPresent()) {
      if (Types.isOpen(variable.get().type())) {
        return ofOpenType(call, use, variable.get().type(), context);
      }
      return refuse(call, context, Diagnostic.error(Code.NOT_CALLABLE, "`" + use.name() + "` is "
          + TypeErrors.a(variable.get().type()) + ", not a function", use.span(), "can't be called")
          .related(variable.get().declared(), "declared here"));
    }
    if (context.module().aliases().containsKey(use.name())) {
      return refuse(call, context, NameErrors.aliasAsValue(use.span()));
    }
    var known = new TreeSet<>(context.module().functions().keySet());
    known.addAll(context.module().exports().keySet());
    known.addAll(context.modules().builtIn("core").functions().keySet());
    var error = Diagnostic.error(Code.UNKNOWN_FUNCTION, "Function `" + use.name() + "` is not defined", use.span(),
        providing(use.name(), context).map(module -> "did you mean `" + module + "." + use.name() + "`?")
            .orElseGet(() -> Spelling.label(use.name(), known, "not defined here")));
    return refuse(call, context, NameErrors.otherWord(use.name()).map(error::help).orElse(error));
  }

  private static Type member(Expression.Call call, Expression.Member member, boolean scopeWanted, Context context) {
    var module = module(member.target(), context);
    if (module.isPresent()) {
      if (member.optional()) {
        context.error(Code.BAD_OPERANDS, "`?.` can't be used on a module", member.target().span(),
            "a module is never `none`", "Use `.` instead.");
      }
      var function = module.get().function(member.name().text());
      if (function.isEmpty()) {
        return refuse(call, context, module.get().aliases().containsKey(member.name().text())
            ? NameErrors.aliasAsValue(member.span())
            : unknownFunction(member.name(), module.get(), context));
      }
      return callFunction(call, function.get(), Optional.empty(), scopeWanted, context);
    }
    if (member.target() instanceof Expression.NameUse use && context.module().missing().contains(use.name())
        && context.variables().find(use.name()).isEmpty()) {
      return arguments(call, context);
    }
    var target = ExpressionChecker.type(member.target(), context);
    var receiver = OptionalChaining.receiver(member, target, context);
    if (Types.isOpen(receiver)) {
      return ofOpenType(call, member.target(), receiver, context);
    }
    var owner = owner(receiver, context);
    if (receiver instanceof Type.RecordOf record && owner.isPresent() && !scopeWanted
        && member.name().text().equals("with")) {
      return copy(call, member, owner.get().function(record.name()).orElseThrow(), context);
    }
    var function = method(member, owner);
    if (function.isEmpty()) {
      return refuse(call, context, noMethod(member, receiver, owner, context));
    }
    var result = callFunction(call, function.get(), Optional.of(new Receiver(member.target(), receiver)), scopeWanted,
        context);
    return OptionalChaining.mayCall(member, function.get(), context)
        ? OptionalChaining.result(member, target, result)
        : Simple.UNKNOWN;
  }

  /** Resolves {@code value.with(field: …)} to the record's constructor, with the other fields read from the value. */
  private static Type copy(Expression.Call call, Expression.Member callee, CheckedFunction record, Context context) {
    if (callee.optional() || Narrowing.path(callee.target()).isEmpty()) {
      return refuse(call, context, Diagnostic
          .error(Code.NOT_A_VALUE, "`with` copies only a variable or a field", callee.target().span(),
              callee.optional() ? "may be `none`" : "this would be evaluated for each field")
          .help(
              "Assign the record with `let` first" + (callee.optional() ? ", and check that it isn't `none`." : ".")));
    }
    var unnamed = call.arguments().stream().filter(argument -> argument.name().isEmpty()).findFirst();
    if (unnamed.isPresent()) {
      return refuse(call, context,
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

  /** The module whose functions are the methods of a type. */
  private static Optional<CheckedModule> owner(Type receiver, Context context) {
    return owner(receiver, context.module(), context.modules());
  }

  static Optional<CheckedModule> owner(Type receiver, CheckedModule from, ModuleSource modules) {
    return receiver instanceof Type.RecordOf record
        ? moduleOfRecord(record, from, new HashSet<>())
        : BuiltInModules.of(receiver).map(modules::builtIn);
  }

  private static Optional<CheckedFunction> method(Expression.Member member, Optional<CheckedModule> owner) {
    return owner.flatMap(found -> found.function(member.name().text()))
        .filter(found -> found.signature().kind() != Signature.Kind.RECORD);
  }

  /** Whether a member that isn't called names a function. */
  static boolean isMethod(Expression.Member member, Type target, Context context) {
    return method(member, owner(target, context)).isPresent();
  }

  /** The module that an expression names, when it does; the built-in ones are there without {@code use}. */
  static Optional<CheckedModule> module(Expression target, Context context) {
    if (!(target instanceof Expression.NameUse use) || context.variables().find(use.name()).isPresent()) {
      return Optional.empty();
    }
    var used = Optional.ofNullable(context.module().uses().get(use.name()));
    return used.isEmpty() && BuiltInModules.ALL.contains(use.name()) && !use.name().equals(context.module().name())
        ? Optional.of(context.modules().builtIn(use.name()))
        : used;
  }

  /** By the record itself: two files may have modules and records of the same names. */
  private static Optional<CheckedModule> moduleOfRecord(Type.RecordOf record, CheckedModule from,
      Set<CheckedModule> seen) {
    if (from.function(record.name()).filter(function -> function.signature().result() == record).isPresent()) {
      return Optional.of(from);
    }
    return seen.add(from)
        ? from.uses().values().stream().flatMap(used -> moduleOfRecord(record, used, seen).stream()).findFirst()
        : Optional.empty();
  }

  private static Type callValue(Expression.Call call, Type.FunctionOf function, Context context) {
    if (call.arguments().size() != function.parameters().size()) {
      context.error(Code.WRONG_ARGUMENT_COUNT,
          "`" + call.callee().span().text() + "` takes " + count(function.parameters().size()) + ", not "
              + call.arguments().size(),
          call.span(), "its type is `" + function + "`");
    }
    call.arguments().stream().flatMap(argument -> argument.name().stream())
        .forEach(name -> context.error(Code.UNKNOWN_ARGUMENT, "A lambda can't take named arguments", name.span(),
            "remove the name"));
    for (int i = 0; i < call.arguments().size(); i++) {
      ExpressionChecker.require(call.arguments().get(i).value(),
          i < function.parameters().size() ? function.parameters().get(i) : Simple.UNKNOWN, "the argument", context);
    }
    context.module().resolve(call, new Resolution(Optional.empty(),
        call.arguments().stream().map(argument -> Optional.of(argument.value())).toList(), Effect.PURE));
    return function.result();
  }

  private static Type callFunction(Expression.Call call, CheckedFunction function, Optional<Receiver> receiver,
      boolean scopeWanted, Context context) {
    var signature = function.signature();
    var name = nameSpan(call.callee());
    if (name.text().startsWith("_") && !context.module().function(name.text()).equals(Optional.of(function))) {
      context.report(NameErrors.isPrivate(function.module(), name.text(), name));
    }
    PlaybookImports.check(function, name, context.diagnostics());
    PositionCalls.check(call, function, context);
    boolean isScope = signature.kind() == Signature.Kind.SCOPE;
    if (isScope && !scopeWanted) {
      context.error(Code.NOT_A_SCOPE,
          "The scope `" + function.qualifiedName() + "` can only be used in a `with` statement", call.span(),
          "needs a block, after which it restores what it changed",
          "Write `with " + call.span().text().lines().findFirst().orElse("") + " { … }`.");
      ArgumentChecker.check(call, function, receiver, context);
      return Simple.UNKNOWN;
    }
    if (!isScope && scopeWanted) {
      context.report(Diagnostic
          .error(Code.NOT_A_SCOPE, "`" + function.qualifiedName() + "` is not a scope", call.span(),
              "`with` needs a scope")
          .related(function.declaration().name().span(), "declared here")
          .help("Call it as a statement, or declare it as a `scope` with `enter` and `leave`."));
    } else {
      context.call(function, call.callee().span());
    }
    return ArgumentChecker.check(call, function, receiver,
        isScope ? context.condition("the arguments of a scope", call.span()) : context);
  }

  /** Checks the arguments of a call that isn't understood, for the mistakes in themselves. */
  private static Type arguments(Expression.Call call, Context context) {
    call.arguments().stream().map(argument -> argument.value()).filter(value -> !(value instanceof Expression.Lambda))
        .forEach(value -> ExpressionChecker.type(value, context));
    return Simple.UNKNOWN;
  }

  /** Reports why a call isn't understood. */
  private static Type refuse(Expression.Call call, Context context, Diagnostic why) {
    context.report(why);
    return arguments(call, context);
  }

  /** A call of a value, or of a method of one, that has an error already or never exists. */
  private static Type ofOpenType(Expression.Call call, Expression value, Type type, Context context) {
    if (type == Simple.NEVER) {
      context.error(Code.WRONG_TYPE, "This value can never exist", value.span(), "it comes from an empty list or map",
          "Remove this code, or add items to the list or map.");
    }
    return arguments(call, context);
  }

  private static Diagnostic unknownFunction(Name name, CheckedModule module, Context context) {
    var known = module.visibleNames();
    var error = Diagnostic.error(Code.UNKNOWN_FUNCTION,
        "Function `" + name.text() + "` is not defined in "
            + (module.isPlaybook() && module == context.module() ? "this playbook" : "`" + module.shownName() + "`"),
        name.span(),
        Spelling.label(name.text(), known, "unknown function"));
    if (context.modules().libraryModules().contains(module.name())) {
      return error.help("Run `upg doc " + module.name() + "` to list its functions.");
    }
    return known.isEmpty() ? error : error.note("Available: " + Names.quoted(known) + ".");
  }

  private static Diagnostic noMethod(Expression.Member member, Type receiver, Optional<CheckedModule> owner,
      Context context) {
    var name = member.name();
    if (receiver instanceof Type.OptionalOf) {
      return OptionalChaining.mayBeNone(member, receiver);
    }
    if (owner.isPresent() && receiver instanceof Type.RecordOf) {
      return unknownFunction(name, owner.get(), context);
    }
    var known = owner.map(CheckedModule::visibleNames).orElse(Set.of());
    var plain = asPlainCall(member, context);
    var error = Diagnostic.error(Code.UNKNOWN_FUNCTION,
        TypeErrors.capitalA(receiver) + " has no function `" + name.text() + "`", name.span(),
        plain.map(call -> "did you mean `" + call + "`?")
            .orElseGet(() -> Spelling.label(name.text(), known, "unknown function")));
    var help = NameErrors.otherMethod(name.text())
        .or(() -> owner.map(module -> "Run `upg doc " + module.name() + "` to list the available functions."));
    return plain.isPresent() ? error : help.map(error::help).orElse(error);
  }

  /** A function of the file or of a used module that was called like a method of a type that isn't its module's. */
  private static Optional<String> asPlainCall(Expression.Member member, Context context) {
    var call = member.name().text() + "(" + member.target().span().text().lines().findFirst().orElse("") + ")";
    return context.module().function(member.name().text()).isPresent()
        ? Optional.of(call)
        : providing(member.name().text(), context).map(module -> module + "." + call);
  }

  /** The first imported module that has a function of this name. */
  private static Optional<String> providing(String function, Context context) {
    return context.module().uses().entrySet().stream().filter(entry -> entry.getValue().function(function).isPresent())
        .map(Map.Entry::getKey).findFirst();
  }

  static String count(int arguments) {
    return switch (arguments) {
      case 0 -> "no arguments";
      case 1 -> "1 argument";
      default -> arguments + " arguments";
    };
  }

  static Span nameSpan(Expression callee) {
    return callee instanceof Expression.Member member ? member.name().span() : callee.span();
  }

  static List<String> parameterNames(Signature signature) {
    return signature.parameters().stream().map(Signature.Parameter::name).toList();
  }
}

package dev.upg.language.check;

import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The types and names that the checker resolved in a file, which may have errors. For editors. */
public final class Inspection {
  private final CheckedModule module;
  private final ModuleSource modules;
  private final Map<Expression, Typed> expressions = new IdentityHashMap<>();
  private final Map<Expression, Span> declarations = new IdentityHashMap<>();

  private record Typed(Type type, Type expected, Context context) {}

  Inspection(CheckedModule module, ModuleSource modules) {
    this.module = module;
    this.modules = modules;
  }

  void add(Expression expression, Type type, Type expected, Context context) {
    expressions.put(expression, new Typed(type, expected, context));
    if (expression instanceof Expression.NameUse use) {
      context.variables().find(use.name()).ifPresent(variable -> declarations.put(use, variable.declared()));
    }
  }

  public CheckedModule module() {
    return module;
  }

  public Type type(Expression expression) {
    return typed(expression).map(Typed::type).orElse(Type.Simple.UNKNOWN);
  }

  /** The type that the surrounding code requires. */
  public Type expected(Expression expression) {
    return typed(expression).map(Typed::expected).orElse(Type.Simple.UNKNOWN);
  }

  /** The strongest effect that is allowed at an expression. */
  public Effect allowed(Expression expression) {
    return typed(expression).map(typed -> typed.context.allowed().effect()).orElse(Effect.ACTION);
  }

  /** The type whose fields and methods may follow the dot. */
  public Type receiver(Expression.Member member) {
    return Types.present(type(member.target()));
  }

  /** The type of every variable, by its name in the declaration. */
  public Map<Span, Type> variables() {
    return Collections.unmodifiableMap(module.nameTypes());
  }

  /** The declarations of the variables in the blocks around an expression. */
  public List<Span> variablesAround(Expression expression) {
    return typed(expression).map(typed -> typed.context.variables()).stream()
        .flatMap(scope -> scope.names().stream().map(name -> scope.find(name).orElseThrow().declared())).toList();
  }

  /** Where a variable is declared. */
  public Optional<Span> declaration(Expression.NameUse use) {
    return Optional.ofNullable(declarations.get(use));
  }

  /** The module that an expression names, if any. */
  public Optional<CheckedModule> module(Expression target) {
    return target instanceof Expression.NameUse use && !declarations.containsKey(use)
        ? module(use.name())
        : Optional.empty();
  }

  /** An imported or built-in module. */
  public Optional<CheckedModule> module(String name) {
    return Optional.ofNullable(module.uses().get(name))
        .or(() -> Optional.of(name).filter(BuiltInModules.ALL::contains).map(modules::builtIn));
  }

  /** The module whose functions are the methods of a type. */
  public Optional<CheckedModule> owner(Type type) {
    return CallChecker.owner(type, module, modules);
  }

  public static Map<String, Type> fields(Type type) {
    return MemberChecker.fields(type);
  }

  public static List<String> builtInTypes() {
    return TypeResolver.builtInNames();
  }

  private Optional<Typed> typed(Expression expression) {
    return Optional.ofNullable(expressions.get(expression));
  }
}

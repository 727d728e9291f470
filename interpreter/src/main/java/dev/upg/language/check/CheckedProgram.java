package dev.upg.language.check;

import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A playbook that checks, with what the checker found out about it. Nothing else can be run. */
public final class CheckedProgram {
  private final CheckedModule module;
  private final Map<String, Parameter> parameters;
  private final Map<Declaration.ParamSet, Type.RecordOf> sets;
  private final Map<String, Group> groups;
  private final boolean hasOtherLibrary;

  /**
   * A {@code param}, or a field of a set.
   *
   * @param source for a field, the module that has its default
   */
  public record Parameter(String name, Type type, Optional<Expression> defaultValue, String doc, Span span,
      Optional<CheckedModule> source) {}

  /** A group of the inventory block; {@code type} is what each of its nodes has. */
  public record Group(Declaration.Group declaration, Type.NodeWith type, boolean listsServers) {
    /** Distinguishes a host's servers, where {@code discover} lists them. */
    public static final String PORT = "port";

    /** The variable as the group itself declares it; empty for one of its alias. */
    private Optional<dev.upg.language.tree.Parameter> own(String variable) {
      return declaration.variables().stream().filter(one -> one.name().text().equals(variable)).findFirst();
    }

    public Optional<Expression> defaultOf(String variable) {
      return own(variable).flatMap(one -> one.defaultValue());
    }

    /** Whether the variable has neither a default nor an optional type. */
    public boolean requires(String variable) {
      return defaultOf(variable).isEmpty() && !(type.variables().get(variable) instanceof Type.OptionalOf);
    }

    public Span spanOf(String variable) {
      return own(variable).map(one -> one.span()).orElseGet(() -> declaration.alias().orElseThrow().span());
    }

    public String name() {
      return declaration.name().text();
    }

    public Span span() {
      return declaration.name().span();
    }
  }

  CheckedProgram(CheckedModule module, Map<String, Parameter> parameters,
      Map<Declaration.ParamSet, Type.RecordOf> sets, Map<String, Group> groups, boolean hasOtherLibrary) {
    this.hasOtherLibrary = hasOtherLibrary;
    this.sets = new LinkedHashMap<>(sets);
    this.module = module;
    this.parameters = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    this.groups = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(groups));
  }

  /** Of {@code playbook "…"}. */
  public String title() {
    return unit().title().flatMap(Expression.Template::constant).orElse("");
  }

  public SourceUnit.Playbook unit() {
    return (SourceUnit.Playbook) module.unit();
  }

  /** The file's own functions and what its calls mean. */
  public CheckedModule module() {
    return module;
  }

  /** Its {@code param}s by name. */
  public Map<String, Parameter> declaredParameters() {
    return parameters;
  }

  /**
   * The values of its own parameters and of its sets, by the names that it has for them.
   *
   * @param value of a parameter
   * @param record makes a set from its type's name and its fields
   */
  public <V> Map<String, V> parameterVariables(Function<Parameter, V> value,
      BiFunction<String, Map<String, V>, V> record) {
    var variables = new LinkedHashMap<String, V>();
    parameters.values().stream().filter(one -> one.source.isEmpty())
        .forEach(one -> variables.put(one.name, value.apply(one)));
    sets.forEach((set, type) -> {
      var fields = new LinkedHashMap<String, V>();
      type.fields()
          .forEach(field -> fields.put(field.name(), value.apply(parameters.get(set.parameter(field.name())))));
      variables.put(set.name().text(), record.apply(type.name(), fields));
    });
    return variables;
  }

  /** The parameters in those sets that a scope with the mark {@code @current} can take. */
  public List<String> currentParameters() {
    var types = module().reachableFunctions()
        .flatMap(scope -> scope.marks().get(Mark.Kind.CURRENT).stream()
            .flatMap(mark -> scope.signature().parameters().stream().filter(one -> mark.words().contains(one.name()))))
        .map(Signature.Parameter::type).toList();
    return parametersOfSets(types::contains).toList();
  }

  /** Whether a set takes this parameter's value. */
  public boolean isInSet(String parameter) {
    return parametersOfSets(_ -> true).anyMatch(parameter::equals);
  }

  private Stream<String> parametersOfSets(Predicate<Type> isWanted) {
    return sets.entrySet().stream().filter(set -> isWanted.test(set.getValue()))
        .flatMap(set -> set.getValue().fields().stream().map(field -> set.getKey().parameter(field.name())));
  }

  /** Its inventory groups by name. */
  public Map<String, Group> groups() {
    return groups;
  }

  /** Whether it has nodes, but can neither change one nor ask a question. Only an action can do that for its caller. */
  public boolean isReadOnly() {
    return !groups.isEmpty() && !Children.any(unit(),
        node -> node instanceof Statement.Confirm || node instanceof Statement.With
            || node instanceof Expression.RemoteCommand command && command.changes()
            || node instanceof Expression.Call call && module.resolution(call).effect() == Effect.ACTION);
  }

  /** Whether its library is that of another version of upg, as a run or a plan has pinned it. */
  public boolean hasOtherLibrary() {
    return hasOtherLibrary;
  }

  /** The library modules it uses, directly or not. */
  public Set<String> libraryModules() {
    return module.reachableModules().stream().skip(1).map(CheckedModule::name).collect(Collectors.toSet());
  }
}

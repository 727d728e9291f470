package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.TypeName;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Written types to types. Each {@code type} declaration is resolved once, on first use, so their order doesn't matter. */
final class TypeResolver {
  private static final Map<String, Type> SIMPLE = simpleTypes();
  /** Newer than some playbooks, so a file's own type of that name wins. */
  private static final Map<String, Type> UNRESERVED = Map.of(Simple.STRING_OR_SECRET.toString(),
      Simple.STRING_OR_SECRET);

  /** What other languages call them. */
  private static final Map<String, String> FOREIGN = Map.ofEntries(Map.entry("str", "string"),
      Map.entry("String", "string"), Map.entry("text", "string"), Map.entry("integer", "int"),
      Map.entry("Integer", "int"), Map.entry("long", "int"), Map.entry("number", "int"),
      Map.entry("boolean", "bool"), Map.entry("Boolean", "bool"), Map.entry("double", "float"),
      Map.entry("time", "duration"), Map.entry("array", "list<…>"), Map.entry("dict", "map<…>"),
      Map.entry("file", "path"), Map.entry("password", "secret"), Map.entry("any", "json"));

  /** Aliases of aliases can double in size with each line. These limits keep the checker's stack and time bounded. */
  private static final int MAX_DEPTH = 20;
  private static final int MAX_LENGTH = 4_000;

  private final CheckedModule module;
  private final Diagnostics diagnostics;
  private final Map<String, Type.RecordOf> records = new LinkedHashMap<>();
  private final Map<String, Declaration.Alias> aliases = new LinkedHashMap<>();
  private final Set<String> resolving = new HashSet<>();

  /** @param module this file: the records of the modules that it uses may be named {@code module.Record} */
  TypeResolver(CheckedModule module, Diagnostics diagnostics) {
    this.module = module;
    this.diagnostics = diagnostics;
  }

  /** Declares the file's aliases, and its records without their fields. */
  void declare() {
    for (var declaration : module.unit().declarations()) {
      if (declaration instanceof Declaration.RecordDeclaration record) {
        notBuiltIn(record.name());
        records.put(record.name().text(), new Type.RecordOf(record.name().text()));
      } else if (declaration instanceof Declaration.Alias alias) {
        notBuiltIn(alias.name());
        noDefaults(alias);
        aliases.putIfAbsent(alias.name().text(), alias);
      }
    }
    aliases.values().forEach(alias -> find(alias.name()));
  }

  private void notBuiltIn(Name name) {
    if (builtInNames().contains(name.text())) {
      diagnostics.add(Diagnostic.error(Code.ALREADY_DECLARED, "`" + name.text() + "` is a built-in type", name.span(),
          "this name is reserved").help("Choose another name, such as `" + Lines.sentence(name.text()) + "`."));
    }
  }

  private void noDefaults(Declaration.Alias alias) {
    for (var variable : Children.all(alias.type(), Parameter.class)) {
      // `name: T? = none` marks a variable that a node may lack.
      variable.defaultValue()
          .filter(value -> !(variable.type() instanceof TypeName.OptionalOf && value instanceof Expression.NoneLiteral))
          .ifPresent(value -> diagnostics.add(
              Diagnostic.error(Code.MISPLACED, "A type can't have default values", value.span(), "not allowed here")
                  .help("Set the default in the playbook's `inventory` block.")));
    }
  }

  /** A record or an alias of this file, once they are declared. */
  Optional<Type> declared(String name) {
    return Optional.<Type>ofNullable(records.get(name)).or(() -> Optional.ofNullable(module.aliases().get(name)));
  }

  private Optional<Type> find(Name use) {
    return Optional.ofNullable(module.aliases().get(use.text()))
        .or(() -> Optional.ofNullable(aliases.get(use.text())).map(alias -> ofAlias(alias, use)));
  }

  private Type ofAlias(Declaration.Alias alias, Name use) {
    var name = use.text();
    if (!resolving.add(name)) {
      diagnostics.add(Diagnostic.error(Code.UNKNOWN_TYPE, "The type `" + name + "` refers to itself", use.span(),
          "used in its own definition").help("Use a `record` for a type that contains itself."));
      return Simple.UNKNOWN;
    }
    var type = resolving.size() > MAX_DEPTH ? tooComplex(alias) : ofParameter(alias.type(), List.of());
    resolving.remove(name);
    module.aliases().put(name, type.toString().length() > MAX_LENGTH ? tooComplex(alias) : type);
    return module.aliases().get(name);
  }

  private Type tooComplex(Declaration.Alias alias) {
    diagnostics.add(Diagnostic.error(Code.UNKNOWN_TYPE, "The type `" + alias.name().text() + "` is too complex",
        alias.name().span(), "too large or too deeply nested").help("Use a `record` for some of its parts."));
    return Simple.UNKNOWN;
  }

  static List<String> builtInNames() {
    return Stream.concat(SIMPLE.keySet().stream(), Stream.of("list", "map")).toList();
  }

  Type resolve(TypeName written) {
    return resolve(written, List.of());
  }

  /**
   * The type of what is kept: all but parameters. No function is kept: then each lambda is called only while the call that it
   * was given to lasts, so what it does is allowed there, and nothing calls itself by way of one.
   */
  Type resolve(TypeName written, List<Name> typeVariables) {
    var type = ofParameter(written, typeVariables);
    if (Types.holds(type, Type.FunctionOf.class::isInstance)) {
      diagnostics.add(Diagnostic.error(Code.NOT_A_VALUE, "A function can't be stored or returned", written.span(),
          "function types are only allowed for parameters of functions and scopes")
          .help("Store its result instead, or pass the lambda directly as an argument."));
      return Simple.UNKNOWN;
    }
    return type;
  }

  Type ofParameter(TypeName written, List<Name> typeVariables) {
    return switch (written) {
      case TypeName.OptionalOf(var span, var item) -> Types.optional(ofParameter(item, typeVariables));
      case TypeName.Literals(var span, var values) -> Type.Literals.of(values);
      case TypeName.FunctionOf(var span, var parameters, var result) -> new Type.FunctionOf(
          parameters.stream().map(p -> ofParameter(p, typeVariables)).toList(), ofParameter(result, typeVariables));
      case TypeName.NodeWith(var span, var variables) -> {
        var types = new LinkedHashMap<String, Type>();
        variables.forEach(variable -> types.put(variable.name().text(), ofParameter(variable.type(), typeVariables)));
        yield new Type.NodeWith(types, variables.stream()
            .filter(variable -> variable.defaultValue().filter(Expression.NoneLiteral.class::isInstance).isPresent())
            .map(variable -> variable.name().text()).filter(name -> types.get(name) instanceof Type.OptionalOf)
            .collect(Collectors.toSet()));
      }
      case TypeName.Named named -> named.module().isPresent()
          ? ofModule(named, named.module().get())
          : ofThisFile(named, typeVariables);
    };
  }

  private Type ofThisFile(TypeName.Named named, List<Name> typeVariables) {
    var name = named.name().text();
    if (typeVariables.stream().anyMatch(variable -> variable.text().equals(name))) {
      return new Type.Variable(name);
    }
    return switch (name) {
      case "list" -> arguments(named, 1, "list<int>")
          ? new Type.ListOf(ofParameter(named.arguments().get(0), typeVariables))
          : Simple.UNKNOWN;
      case "map" -> arguments(named, 2, "map<string, int>")
          ? new Type.MapOf(ofParameter(named.arguments().get(0), typeVariables),
              ofParameter(named.arguments().get(1), typeVariables))
          : Simple.UNKNOWN;
      default -> {
        var simple = Optional.ofNullable(SIMPLE.get(name)).or(() -> Optional.ofNullable(records.get(name)))
            .or(() -> find(named.name())).or(() -> Optional.ofNullable(UNRESERVED.get(name)));
        if (simple.isEmpty()) {
          var known = new TreeSet<>(builtInNames());
          known.addAll(UNRESERVED.keySet());
          known.addAll(records.keySet());
          known.addAll(aliases.keySet());
          diagnostics.add(Diagnostic.error(Code.UNKNOWN_TYPE, "Type `" + name + "` is not defined", named.name().span(),
              FOREIGN.containsKey(name)
                  ? "upg calls it `" + FOREIGN.get(name) + "`"
                  : Spelling.label(name, known, "unknown type")));
        }
        yield simple.filter(type -> arguments(named, 0, name)).orElse(Simple.UNKNOWN);
      }
    };
  }

  private Type ofModule(TypeName.Named named, Name prefix) {
    var used = module.used(prefix, diagnostics).orElse(null);
    if (used == null) {
      return Simple.UNKNOWN;
    }
    var name = named.name();
    var type = typeOf(used, name.text());
    if (type.isEmpty()) {
      var known = Stream.concat(used.aliases().keySet().stream(), used.functions().keySet().stream())
          .filter(other -> typeOf(used, other).isPresent()).toList();
      diagnostics
          .add(Diagnostic.error(Code.UNKNOWN_TYPE, "Module `" + prefix.text() + "` has no type `" + name.text() + "`",
              name.span(), Spelling.label(name.text(), known, "unknown type")));
    } else if (name.text().startsWith("_")) {
      diagnostics.add(NameErrors.isPrivate(used, name.text(), name.span()));
    } else if (used.aliases().containsKey(name.text())) {
      arguments(named, 0, prefix.text() + "." + name.text());
    }
    return type.orElse(Simple.UNKNOWN);
  }

  private static Optional<Type> typeOf(CheckedModule used, String name) {
    return Optional.ofNullable(used.functions().get(name)).map(CheckedFunction::signature)
        .filter(signature -> signature.kind() == Signature.Kind.RECORD).map(Signature::result)
        .or(() -> Optional.ofNullable(used.aliases().get(name)));
  }

  private boolean arguments(TypeName.Named named, int wanted, String example) {
    if (named.arguments().size() != wanted) {
      diagnostics.add(Diagnostic.error(Code.UNKNOWN_TYPE,
          wanted == 0
              ? "`" + named.name().text() + "` takes no type arguments"
              : "The call to `" + named.name().text() + "` is missing "
                  + (wanted == 1 ? "an item type" : "a key type and a value type"),
          named.span(), "write `" + example + "`"));
      return false;
    }
    return true;
  }

  private static Map<String, Type> simpleTypes() {
    var types = new LinkedHashMap<String, Type>();
    for (var simple : List.of(Simple.BOOL, Simple.INT, Simple.FLOAT, Simple.STRING, Simple.DURATION, Simple.SIZE,
        Simple.PERCENT, Simple.VERSION, Simple.PATH, Simple.SECRET, Simple.JSON, Simple.COMMAND_RESULT)) {
      types.put(simple.toString(), simple);
    }
    types.put("node", new Type.NodeWith(Map.of()));
    return types;
  }
}

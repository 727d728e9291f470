package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.TypeName;
import dev.upg.language.type.Type;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The {@code type} declarations of a module. Each is resolved once, on first use, so their order doesn't matter. */
final class Aliases {
  /** Aliases of aliases can double in size with each line. These limits keep the checker's stack and time bounded. */
  private static final int MAX_DEPTH = 20;
  private static final int MAX_LENGTH = 4_000;

  private final Map<String, Declaration.Alias> declared = new LinkedHashMap<>();
  private final Set<String> resolving = new HashSet<>();
  private final Map<String, Type> resolved;
  private final Function<TypeName, Type> resolver;
  private final Diagnostics diagnostics;

  Aliases(CheckedModule module, Function<TypeName, Type> resolver, Diagnostics diagnostics) {
    this.resolved = module.aliases();
    this.resolver = resolver;
    this.diagnostics = diagnostics;
  }

  void declare(Declaration.Alias alias) {
    declared.putIfAbsent(alias.name().text(), alias);
    Children.walk(alias.type(), node -> {
      if (node instanceof Parameter variable && variable.defaultValue().isPresent() && !mayBeMissing(variable)) {
        diagnostics.add(Diagnostic.error(Code.MISPLACED, "A type can't have default values",
            variable.defaultValue().get().span(), "not allowed here")
            .help("Set the default in the playbook's `inventory` block."));
      }
    });
  }

  /** {@code name: T? = none} marks a variable that a node may lack. */
  private static boolean mayBeMissing(Parameter variable) {
    return variable.type() instanceof TypeName.OptionalOf
        && variable.defaultValue().filter(Expression.NoneLiteral.class::isInstance).isPresent();
  }

  void resolveAll() {
    declared.values().forEach(alias -> find(alias.name()));
  }

  Set<String> names() {
    return declared.keySet();
  }

  Optional<Type> find(Name use) {
    return Optional.ofNullable(resolved.get(use.text()))
        .or(() -> Optional.ofNullable(declared.get(use.text())).map(alias -> resolve(alias, use)));
  }

  private Type resolve(Declaration.Alias alias, Name use) {
    var name = use.text();
    if (!resolving.add(name)) {
      diagnostics.add(Diagnostic.error(Code.UNKNOWN_TYPE, "The type `" + name + "` refers to itself", use.span(),
          "used in its own definition").help("Use a `record` for a type that contains itself."));
      return Type.Simple.UNKNOWN;
    }
    var type = resolving.size() > MAX_DEPTH ? tooComplex(alias) : resolver.apply(alias.type());
    resolving.remove(name);
    resolved.put(name, type.toString().length() > MAX_LENGTH ? tooComplex(alias) : type);
    return resolved.get(name);
  }

  private Type tooComplex(Declaration.Alias alias) {
    diagnostics.add(Diagnostic.error(Code.UNKNOWN_TYPE, "The type `" + alias.name().text() + "` is too complex",
        alias.name().span(), "too large or too deeply nested").help("Use a `record` for some of its parts."));
    return Type.Simple.UNKNOWN;
  }
}

package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.tree.Declaration;
import dev.upg.language.type.Signature;
import dev.upg.language.value.Value;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Frame;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A probe that is marked {@code @status}, with its arguments. */
final class StatusProbe implements HealthCheck {
  private final CheckedFunction function;
  private final Map<String, Value> arguments;
  private final Frame frame;
  private volatile Map<String, String> versions = Map.of();

  private StatusProbe(CheckedFunction function, Map<String, Value> arguments, Frame frame) {
    this.function = function;
    this.arguments = arguments;
    this.frame = frame;
  }

  /** The playbook's own, which takes no arguments. */
  static Optional<StatusProbe> ofPlaybook(Frame top) {
    return of(top.module(), List.of(), List.of(), top);
  }

  /** That of a module, if a call of one of its functions has all its arguments: those of the same name and type. */
  static Optional<StatusProbe> of(CheckedModule module, List<Signature.Parameter> parameters, List<Value> values,
      Frame frame) {
    return module.usableFunctions().filter(function -> function.marks().has(Mark.Kind.STATUS)).findFirst()
        .flatMap(function -> {
          var wanted = function.signature().parameters();
          var arguments = new HashMap<String, Value>();
          for (int i = 0; i < parameters.size(); i++) {
            var given = parameters.get(i);
            if (wanted.stream().anyMatch(one -> one.name().equals(given.name()) && one.type().equals(given.type()))) {
              arguments.put(given.name(), values.get(i));
            }
          }
          return Optional.of(new StatusProbe(function, arguments, frame))
              .filter(any -> arguments.size() == wanted.size());
        });
  }

  @Override
  public Frame frame() {
    return frame;
  }

  @Override
  public String title() {
    return function.qualifiedName().replace("._", ".") + (arguments.isEmpty() ? "()" : "(…)");
  }

  @Override
  public Finding ask(Frame readOnly) {
    var status = ((Value.Fields) Calls.insideScope(function, arguments, readOnly).looking()
        .run(((Declaration.Function) function.declaration()).body().orElseThrow()).orElseThrow()).values();
    var found = new LinkedHashMap<String, String>();
    for (var item : ((Value.Items) field(status, "servers")).values()) {
      var server = ((Value.Fields) item).values();
      found.put(field(server, "name").show(),
          field(server, "version") instanceof Value.None ? "" : field(server, "version").show());
    }
    versions = found;
    return new Finding(Gate.problem(field(status, "problems")), Set.of());
  }

  private static Value field(Map<String, Value> record, String name) {
    return Objects.requireNonNull(record.get(name));
  }

  /** By server, once it has been asked; empty for one that doesn't respond. */
  Map<String, String> versions() {
    return versions;
  }
}

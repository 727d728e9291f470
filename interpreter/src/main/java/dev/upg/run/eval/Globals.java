package dev.upg.run.eval;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Value;
import dev.upg.run.state.Position;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The parameters and groups of a playbook, with defaults filled in. */
public final class Globals {
  private Globals() {}

  /** Evaluates them, and has their secrets hidden from now on. Returns the frame of the playbook's first statement. */
  public static Frame firstFrame(Context context) {
    var bound = context.program().bound();
    var globals = context.program().globals();
    var constants = Frame.top(context, bound.program().module(), new Environment());
    bound.program()
        .<Value>parameterVariables(
            parameter -> orDefault(bound.parameters().get(parameter.name()), parameter.defaultValue(),
                Frame.top(context, parameter.source().orElse(constants.module()), new Environment())),
            Value.Fields::new)
        .forEach(globals::set);
    bound.program().groups().values().forEach(group -> setGroup(group, node -> Map.of(), constants));
    bound.parameters().values().forEach(context.run().reporter()::keepSecrets);
    return constants.with(globals.inner()).at(Position.START);
  }

  /** Sets a group. A variable comes from the inventory, from {@code found}, or from its default. */
  static void setGroup(CheckedProgram.Group group, Function<Value.NodeRef, Map<String, Value>> found, Frame frame) {
    var nodes = frame.program().bound().groups().getOrDefault(group.name(), List.of());
    frame.program().globals().set(group.name(), new Value.Items(nodes.stream().<Value>map(node -> {
      var known = new HashMap<>(found.apply(node));
      known.putAll(node.variables());
      var values = new LinkedHashMap<String, Value>();
      group.type().variables().keySet().forEach(name -> values.put(name,
          known.containsKey(name) || group.defaultOf(name).isPresent()
              ? orDefault(known.get(name), group.defaultOf(name), frame)
              : Value.NONE));
      values.values().forEach(frame.reporter()::keepSecrets);
      var become = !values.containsKey(Discovery.BECOME) && known.get(Discovery.BECOME) instanceof Value.Str(var user)
          ? Optional.of(user)
          : node.become();
      return new Value.NodeRef(node.name(), node.host(), become, values);
    }).toList()));
  }

  private static Value orDefault(Value given, Optional<Expression> defaultValue, Frame constants) {
    return given != null ? given : Evaluator.evaluate(defaultValue.orElseThrow(), constants);
  }

  /** A recorded value with its nodes as the inventory has them now. A node that has left it stays as recorded. */
  public static Value current(Value value, Frame frame) {
    return value
        .mapped(
            part -> part instanceof Value.NodeRef node
                ? nodes(node.name(), frame)
                    .filter(now -> now.variables().keySet().containsAll(node.variables().keySet()))
                    .max(Comparator.comparing(now -> now.variables().entrySet().stream()
                        .filter(node.variables().entrySet()::contains).count()))
                    .orElse(node)
                : part);
  }

  /** A node with the variables of all its groups. */
  public static Optional<Value.NodeRef> node(String name, Frame frame) {
    return nodes(name, frame).reduce((one, other) -> {
      var variables = new LinkedHashMap<>(other.variables());
      variables.putAll(one.variables());
      return new Value.NodeRef(name, one.host(), one.become(), variables);
    });
  }

  private static Stream<Value.NodeRef> nodes(String name, Frame frame) {
    return frame.program().bound().groups().keySet().stream()
        .flatMap(group -> ((Value.Items) frame.program().globals().get(group)).values().stream())
        .map(Value.NodeRef.class::cast).filter(node -> node.name().equals(name));
  }
}

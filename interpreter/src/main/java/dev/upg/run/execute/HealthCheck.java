package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.CheckNames;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A check that the run has made, and that can be repeated at its end. */
interface HealthCheck {
  /** Where the run made it. */
  Frame frame();

  /** How messages name it. */
  String title();

  /** Repeats it in a frame that only probes. */
  Finding ask(Frame readOnly);

  /**
   * The result of a check.
   *
   * @param problem why it doesn't hold; may be an empty text
   * @param covered the nodes that it speaks for: if it fails, those that it has found unhealthy
   */
  record Finding(Optional<String> problem, Set<String> covered) {}

  /** The condition of a {@code wait until}, {@code require}, {@code ensure} or {@code guard}. It covers the nodes that it probes. */
  record Condition(Expression condition, Frame frame, boolean namesNode) implements HealthCheck {
    @Override
    public String title() {
      return CheckNames.of(condition.span(), frame) + frame.node().filter(node -> namesNode).map(node -> " on " + node)
          .orElse("");
    }

    @Override
    public Finding ask(Frame readOnly) {
      var watch = Watch.of(condition, readOnly);
      if (Evaluator.holds(condition, watch.frame())) {
        // A quorum check holds in spite of the nodes that it names.
        return new Finding(Optional.empty(),
            probed(readOnly).stream().filter(node -> !watch.named().contains(node)).collect(Collectors.toSet()));
      }
      var values = watch.shown().entrySet().stream().filter(value -> !value.getValue().equals("false"))
          .map(value -> value.getKey().equals(title()) ? value.getValue() : value.getKey() + " is " + value.getValue());
      var why = LibrarySource.contains(condition.span()) ? watch.findings() : values.collect(Collectors.joining(", "));
      return new Finding(Optional.of(why),
          frame.meaning(condition, true) == CheckMeaning.HEALTHY ? watch.named() : Set.of());
    }
  }

  /** A call of a probe that is marked {@code @gate}. */
  record Gate(CheckedFunction function, List<Value> arguments, Expression.Call call,
      Frame frame) implements HealthCheck {
    /** A lambda belongs to the run that made it, so a call with one can't be repeated. */
    static boolean isCallable(CheckedFunction function, List<Value> arguments) {
      return function.signature().kind() == Signature.Kind.PROBE && function.marks().isClusterGate()
          && function.declaration() instanceof Declaration.Function declared
          && declared.result().map(type -> type.span().text()).orElse("bool").matches("bool|list<.*>")
          && arguments.stream().noneMatch(Value.Function.class::isInstance);
    }

    /** Optional arguments that name nodes, such as {@code except}, get their defaults. */
    Gate withoutExceptions() {
      var all = new ArrayList<>(arguments);
      for (int i = 0; i < all.size(); i++) {
        if (function.parameters().get(i).defaultValue().isPresent() && !nodes(all.get(i)).isEmpty()) {
          all.set(i, Calls.constant(function, i, frame));
        }
      }
      return new Gate(function, all, call, frame);
    }

    /** Also excuses nobody in the required arguments: those that {@code @excuses} names, and any part of the group that the library passes. */
    Gate ofWholeCluster() {
      var excusing = function.marks().get(Mark.Kind.EXCUSES).map(Mark::words).orElse(List.of());
      var apart = setApart();
      var all = new ArrayList<>(arguments);
      for (int i = 0; i < all.size(); i++) {
        var parameter = function.signature().parameters().get(i);
        var given = nodes(all.get(i));
        if (given.isEmpty()
            || !(excusing.contains(parameter.name()) || (frame.isInLibrary() && apart.containsAll(given)))) {
          continue;
        }
        if (all.get(i) instanceof Value.Items) {
          all.set(i, new Value.Items(List.of()));
        } else if (parameter.type() instanceof Type.OptionalOf) {
          all.set(i, Value.NONE);
        }
      }
      return new Gate(function, all, call, frame).withoutExceptions();
    }

    private Set<String> nodes(Value argument) {
      var known = frame.context().program().bound().addresses().keySet();
      var named = argument instanceof Value.Items items ? items.values().stream() : Stream.of(argument);
      return Stream.concat(argument.nodes().stream(), named).map(Value::show).filter(known::contains)
          .collect(Collectors.toSet());
    }

    /** The nodes of the arguments that hold several. */
    Set<String> group() {
      return arguments.stream().map(this::nodes).filter(nodes -> nodes.size() > 1).flatMap(Set::stream)
          .collect(Collectors.toSet());
    }

    /** The nodes that are passed alone: the one to probe from, or one to leave out. */
    Set<String> singledOut() {
      return arguments.stream().map(this::nodes).filter(nodes -> nodes.size() == 1).flatMap(Set::stream)
          .collect(Collectors.toSet());
    }

    /**
     * What its {@code @covers} mark names. Without one: the nodes that it has probed, and its group or else the whole inventory.
     * If those span several groups, nothing says which roles it checks, so only the probed nodes count.
     */
    Set<String> covered(Set<String> probed) {
      var declared = function.marks().covered();
      if (declared.isPresent()) {
        return declared.get().stream().flatMap(name -> nodes(argument(name)).stream()).collect(Collectors.toSet());
      }
      var bound = frame.context().program().bound();
      var given = group().isEmpty() ? bound.addresses().keySet() : group();
      long groups = bound.groups().values().stream()
          .filter(members -> members.stream().map(Value.NodeRef::name).anyMatch(given::contains)).count();
      var alone = singledOut();
      var apart = setApart();
      return Stream.concat(given.stream().filter(node -> groups == 1 && !alone.contains(node)), probed.stream())
          .filter(node -> !apart.contains(node)).collect(Collectors.toSet());
    }

    /** The value of {@code PARAMETER[.FIELD]}. */
    private Value argument(String name) {
      var path = name.split("\\.", 2);
      var value = arguments
          .get(function.parameters().stream().map(parameter -> parameter.name().text()).toList().indexOf(path[0]));
      return path.length > 1 && value instanceof Value.Fields fields
          ? fields.values().getOrDefault(path[1], Value.NONE)
          : value;
    }

    /** The nodes of a list that has only some of another argument's. It may excuse them, even if they are probed. */
    private Set<String> setApart() {
      var all = arguments.stream().map(this::nodes).toList();
      return arguments.stream().filter(argument -> argument instanceof Value.Items(var items)
          && items.stream().noneMatch(Value.Fields.class::isInstance)).map(this::nodes)
          .filter(some -> all.stream().anyMatch(other -> other.size() > some.size() && other.containsAll(some)))
          .flatMap(Set::stream).collect(Collectors.toSet());
    }

    @Override
    public String title() {
      return CheckNames.of(function);
    }

    @Override
    public Finding ask(Frame readOnly) {
      var watch = Watch.of(call, readOnly);
      Optional<String> problem;
      try {
        problem = problem(Calls.call(function, arguments, call, watch.frame()));
      } catch (Failure failure) {
        if (!Set.of(Code.NOT_MET, Code.FAILED_BY_PLAYBOOK).contains(failure.bare().code())) {
          throw failure;
        }
        problem = Optional.of(failure.bare().title());
      }
      var unhealthy = problem.equals(Optional.of("")) ? watch.named() : Set.<String>of();
      return new Finding(problem.map(text -> text.isEmpty() && !watch.named().isEmpty()
          ? "false for " + String.join(", ", watch.named().stream().sorted().toList())
          : text), problem.isEmpty() ? covered(probed(readOnly)) : unhealthy);
    }

    /** A gate passes by returning true or an empty list of problems, or by completing. */
    static Optional<String> problem(Value result) {
      return switch (result) {
        case Value.Bool truth -> truth.value() ? Optional.empty() : Optional.of("");
        case Value.Items items -> items.values().stream().map(Value::show).reduce((one, other) -> one + "; " + other);
        default -> result.equals(Value.NOTHING) ? Optional.empty() : Optional.of("");
      };
    }
  }

  static Set<String> probed(Frame frame) {
    return frame.ledger().verdicts().probedNodes(frame.position());
  }
}

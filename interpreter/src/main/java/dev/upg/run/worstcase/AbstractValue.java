package dev.upg.run.worstcase;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What is known of a value before the run. */
sealed interface AbstractValue {
  /** More possible values than these are as good as unknown. */
  int MANY = 10_000;

  /**
   * One of these.
   *
   * @param possible by what tells them apart, see {@link #identity}
   */
  record Known(Map<Object, Value> possible) implements AbstractValue {
    public Known {
      possible = Collections.unmodifiableMap(new LinkedHashMap<>(possible));
    }
  }

  /** A list of so many items at most, each of which is like {@code item}. */
  record Listed(Count count, AbstractValue item) implements AbstractValue {}

  record Fields(Map<String, AbstractValue> values) implements AbstractValue {
    public Fields {
      values = Map.copyOf(values);
    }
  }

  /** A lambda with what it saw where it was written. */
  record Function(Expression.Lambda lambda, CheckedModule module,
      Map<String, AbstractValue> names) implements AbstractValue {}

  /** What has a name or text in the playbook, and no value before the playbook is bound or the function called. */
  record Named(String text) implements AbstractValue {}

  /** Only the run can tell. */
  record Unknown(String why) implements AbstractValue {}

  /** The value, if there can be only one. */
  default Optional<Value> only() {
    return this instanceof Known(var possible) && possible.size() == 1
        ? possible.values().stream().findFirst()
        : Optional.empty();
  }

  /** Whether it is true or false, when that is known. */
  default Optional<Boolean> truth() {
    return only().orElse(null) instanceof Value.Bool(var truth) ? Optional.of(truth) : Optional.empty();
  }

  /** The text of a single value, or of one that has a name. */
  default Optional<String> shown() {
    return this instanceof Named(var text) ? Optional.of(text) : only().map(Value::show);
  }

  /** The longest time that a duration stands for. */
  default TimeBound asTime() {
    return switch (this) {
      case Known(var possible) -> possible.values().stream()
          .map(value -> value instanceof Value.Time(var time) ? TimeBound.of(time) : TimeBound.ZERO)
          .reduce(TimeBound.ZERO, TimeBound::max);
      case Named(var text) -> TimeBound.of(new TimeBound.Named(text));
      case Unknown(var why) -> TimeBound.of(new TimeBound.Unknown(why));
      default -> throw new IllegalStateException("not a duration: " + getClass());
    };
  }

  /** @param wanted which items of a list count, where they are known */
  default Listed asList(Predicate<Value> wanted) {
    return switch (this) {
      case Known(var possible) -> {
        var lists = possible.values().stream()
            .map(value -> value instanceof Value.Items(var items) ? items : List.<Value>of())
            .map(items -> items.stream().filter(wanted).toList()).toList();
        yield new Listed(new Count.AtMost(lists.stream().mapToInt(List::size).max().orElse(0)),
            oneOf(lists.stream().flatMap(List::stream).toList()));
      }
      case Listed listed -> listed;
      case Named(var text) -> new Listed(new Count.Named(text), new Named(text + "[…]"));
      case Unknown unknown -> new Listed(new Count.Named("the items of " + unknown.why()), unknown);
      default -> throw new IllegalStateException("not a list: " + getClass());
    };
  }

  static AbstractValue of(Value value) {
    return new Known(Map.of(identity(value), value));
  }

  static AbstractValue oneOf(Collection<Value> values) {
    var possible = new LinkedHashMap<Object, Value>();
    values.forEach(value -> possible.put(identity(value), value));
    return possible.size() > MANY ? new Unknown("one of very many values") : new Known(possible);
  }

  /** What can be either. */
  static AbstractValue either(AbstractValue a, AbstractValue b) {
    if (a.equals(b) || b instanceof Known(var none) && none.isEmpty()) {
      return a;
    }
    return switch (a) {
      case Known(var possible) when possible.isEmpty() -> b;
      case Known(var possible) when b instanceof Known(var others) -> {
        var all = new LinkedHashMap<>(possible);
        all.putAll(others);
        yield oneOf(all.values());
      }
      case Listed(var count, var item) when b instanceof Listed(var otherCount, var other) ->
        new Listed(Count.max(count, otherCount), either(item, other));
      case Fields(var values) when b instanceof Fields(var others) && values.keySet().equals(others.keySet()) -> {
        var all = new LinkedHashMap<String, AbstractValue>();
        values.forEach((name, value) -> all.put(name, either(value, others.get(name))));
        yield new Fields(all);
      }
      case Unknown unknown -> unknown;
      default -> b instanceof Unknown ? b : new Unknown("one of two values, which the run chooses");
    };
  }

  static AbstractValue either(List<AbstractValue> values) {
    return values.stream().reduce(new Known(Map.of()), AbstractValue::either);
  }

  /** Two groups may have a node of one name with different variables, so for nodes the name isn't enough. */
  private static Object identity(Value value) {
    return switch (value) {
      case Value.NodeRef node -> List.of(node.name(), identities(node.variables().values()));
      case Value.Items(var values) -> identities(values);
      case Value.Fields(var type, var values) -> List.of(type, identities(values.values()));
      case Value.Entries(var values) -> List.of(identities(values.keySet()), identities(values.values()));
      case Value other -> other;
    };
  }

  private static List<Object> identities(Collection<Value> values) {
    return values.stream().map(AbstractValue::identity).toList();
  }
}

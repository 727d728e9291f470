package dev.upg.run.eval;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Value;
import dev.upg.run.state.Position;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Names and their values. A name gets its value once; inner blocks have an environment of their own. */
public final class Environment {
  private final Optional<Environment> outer;
  private final Map<String, Value> values = new HashMap<>();
  /** In a plan: after which change a name's value is certain. One without a value isn't known before at all. */
  private final Map<String, String> since = new HashMap<>();
  private final Map<String, Origin> origins = new HashMap<>();
  /** The condition on whose account a block runs. */
  private Optional<Expression> reason = Optional.empty();
  private boolean isHandler;
  private Optional<String> item = Optional.empty();

  Environment() {
    this.outer = Optional.empty();
  }

  private Environment(Environment outer) {
    this.outer = Optional.of(outer);
  }

  Environment inner() {
    return new Environment(this);
  }

  /** Of a branch that is taken because of a condition. */
  Environment inner(Expression condition) {
    var inner = inner();
    inner.reason = Optional.of(condition);
    return inner;
  }

  /** Of a block that deals with a failure: that is why it runs, whatever conditions are around it. */
  public Environment handler() {
    var inner = inner();
    inner.isHandler = true;
    return inner;
  }

  /**
   * What a name's value was made of.
   *
   * @param position of the statement that made it; nowhere for an argument, whose parts say more
   * @param module in which that stands
   */
  public record Origin(Position position, Expression value, Environment names, CheckedModule module) {}

  public void madeOf(String name, Origin origin) {
    origins.put(name, origin);
  }

  public Optional<Origin> origin(String name) {
    return values.containsKey(name)
        ? Optional.ofNullable(origins.get(name))
        : outer.flatMap(environment -> environment.origin(name));
  }

  /** The conditions on whose account a statement here runs, as far as the function says. */
  public List<Origin> reasons(CheckedModule module) {
    var reasons = new ArrayList<Origin>();
    for (var at = Optional.of(this); at.isPresent() && !at.get().isHandler; at = at.get().outer) {
      var names = at.get();
      names.reason.ifPresent(condition -> reasons.add(new Origin(Position.NOWHERE, condition, names, module)));
    }
    return reasons;
  }

  public void set(String name, Value value) {
    values.put(name, value);
  }

  public void set(String name, Value value, Optional<String> certain) {
    set(name, value);
    certain.ifPresent(change -> since.put(name, change));
  }

  /** Sets the variable of a loop to which {@code --limit} applies. */
  void setItem(String name, Value value) {
    set(name, value);
    item = Optional.of(name);
  }

  /** Whether an expression depends on the item of a loop, also through variables and arguments. */
  public boolean dependsOnItem(Expression expression) {
    return dependsOnItem(expression, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  /** @param seen ends the cycle in {@code let part = part(node)}, where the function's name also finds the variable */
  private boolean dependsOnItem(Expression expression, Set<Origin> seen) {
    return Children.any(expression, node -> node instanceof Expression.NameUse use && (isItem(use.name())
        || origin(use.name()).filter(origin -> seen.add(origin) && origin.names().dependsOnItem(origin.value(), seen))
            .isPresent()));
  }

  private boolean isItem(String name) {
    return item.filter(name::equals).isPresent() || outer.filter(environment -> environment.isItem(name)).isPresent();
  }

  public void unknown(String name, String certain) {
    since.put(name, certain);
  }

  /** In a plan: the change after which the value is certain; empty when it is now. */
  public Optional<String> since(String name) {
    var change = since.get(name);
    if (change != null || outer.isEmpty() || values.containsKey(name)) {
      return Optional.ofNullable(change);
    }
    return outer.get().since(name);
  }

  /** The checker has seen that the name is known. */
  public Value get(String name) {
    var value = values.get(name);
    if (value != null) {
      return value;
    }
    if (since.containsKey(name)) {
      throw new NotKnown(since.get(name));
    }
    if (outer.isEmpty()) {
      throw new IllegalStateException("unknown name " + name);
    }
    return outer.get().get(name);
  }

  public boolean has(String name) {
    return values.containsKey(name) || outer.map(environment -> environment.has(name)).orElse(false);
  }
}

package dev.upg.lint;

import dev.upg.language.command.CommandText;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Who wants to see which nodes. */
public final class Listeners {
  record Listener(Rule rule, BiConsumer<Node, Place> action) {}

  private final Map<Class<?>, List<Listener>> byKind = new HashMap<>();
  private Rule asking;

  Listeners(List<Rule> rules) {
    for (var rule : rules) {
      asking = rule;
      rule.listen().accept(this);
    }
  }

  /** Each node of this very class. */
  public <N extends Node> Listeners each(Class<N> kind, BiConsumer<N, Place> listener) {
    byKind.computeIfAbsent(kind, any -> new ArrayList<>())
        .add(new Listener(asking, (node, at) -> listener.accept(kind.cast(node), at)));
    return this;
  }

  /** The condition of each {@code wait}, {@code guard}, {@code ensure} and {@code require}. */
  public Listeners check(BiConsumer<Expression, Place> listener) {
    return each(WaitUntil.class, (wait, at) -> listener.accept(wait.condition(), at))
        .each(Statement.Guard.class, (guard, at) -> listener.accept(guard.condition(), at))
        .each(Statement.Ensure.class, (ensure, at) -> listener.accept(ensure.condition(), at))
        .each(Statement.Require.class, (require, at) -> listener.accept(require.condition(), at));
  }

  /** Each command, its text read as a shell reads it. */
  public Listeners command(BiConsumer<CommandText, Place> listener) {
    return each(Expression.RemoteCommand.class, (command, at) -> listener.accept(at.functions().text(command), at));
  }

  /** The file as a whole, once. */
  public Listeners file(Consumer<Place> listener) {
    return each(SourceUnit.Playbook.class, (any, at) -> listener.accept(at))
        .each(SourceUnit.Module.class, (any, at) -> listener.accept(at));
  }

  List<Listener> of(Class<?> kind) {
    return byKind.getOrDefault(kind, List.of());
  }
}

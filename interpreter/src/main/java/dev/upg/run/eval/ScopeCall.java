package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Results;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One scope that a {@code with} asks for: its call, or its call for one item of its list.
 *
 * @param item empty without a list
 * @param caller where the arguments are evaluated
 */
public record ScopeCall(Expression.Call call, Step.Scope step, Optional<Value> item, Frame caller) {
  /** The hidden variable of a scope that names its item for people. It is saved with the others. */
  public static final String LABEL = "(item)";
  /** Each item nests the run and its plan one level deeper. */
  private static final int MOST_ITEMS = 200;

  /** Evaluates the list of the scope with this index, if it has one. {@code --limit} doesn't apply to it. */
  public static List<ScopeCall> of(Statement.With with, int index, Frame frame) {
    var call = (Expression.Call) with.scopes().get(index);
    if (frame.module().called(call).orElseThrow().isAbsentScope()) {
      return List.of();
    }
    return with.list(index).map(list -> forItems(call, list, frame))
        .orElseGet(() -> List.of(new ScopeCall(call, new Step.Scope(index), Optional.empty(), frame)));
  }

  private static List<ScopeCall> forItems(Expression.Call call, Statement.ScopeList list, Frame frame) {
    var items = frame.context().interpreter()
        .traced(() -> ((Value.Items) Evaluator.evaluate(list.items(), frame)).values());
    if (items.value().size() > MOST_ITEMS) {
      throw Failure.of(Code.BAD_VALUE, "The list of this scope is too long", list.items().span(),
          "expected at most " + MOST_ITEMS + " items, found " + items.value().size());
    }
    var calls = new ArrayList<ScopeCall>();
    var counts = new HashMap<String, Integer>();
    for (var item : items.value()) {
      var name = item instanceof Value.NodeRef node
          ? node.name()
          : Results.digest(frame.reporter().hideSecrets(item.show()));
      var key = new Step.Item(name, counts.merge(name, 1, Integer::sum) - 1);
      var caller = frame.inner();
      caller.environment().set(list.variable().text(), item, items.since());
      calls.add(new ScopeCall(call, new Step.Scope(list.scope(), Optional.of(key)), Optional.of(item), caller));
    }
    return calls;
  }

  /** The scopes of a {@code with} that depend on neither a condition nor a list. Without any, it may be a plain block. */
  public static List<CheckedFunction> unconditional(Statement.With with, CheckedModule module) {
    return IntStream.range(0, with.scopes().size()).filter(index -> with.list(index).isEmpty())
        .mapToObj(index -> module.resolution((Expression.Call) with.scopes().get(index)).function().orElseThrow())
        .filter(scope -> ((Declaration.Scope) scope.declaration()).condition().isEmpty()).toList();
  }

  public CheckedFunction function() {
    return caller.module().resolution(call).function().orElseThrow();
  }

  /** The call as written, and its item. */
  public String shown() {
    return caller.reporter().hideSecrets(Lines.oneLine(call.span().text()))
        + item.map(value -> " for " + label(value)).orElse("");
  }

  /** Evaluates the arguments. */
  public Frame inside() {
    var inside = Calls.insideScope(call, caller);
    item.ifPresent(value -> inside.environment().set(LABEL, Value.text(label(value))));
    return inside;
  }

  /** The text of {@code enter as} or {@code leave as}, with the item unless it names that itself; may be empty. */
  public static String caption(Optional<Expression.Template> template, Frame inside) {
    var text = Caption.text(template, inside);
    if (text.isEmpty() || !inside.environment().has(LABEL)) {
      return text;
    }
    var label = inside.environment().get(LABEL).show();
    return (" " + text + " ").contains(" " + label + " ") ? text : text + " for " + label;
  }

  private String label(Value value) {
    return value.nodes().isEmpty()
        ? Lines.oneLine(caller.reporter().hideSecrets(value.show()))
        : String.join(", ", value.nodes().stream().map(Value.NodeRef::name).distinct().toList());
  }
}

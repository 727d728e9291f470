package dev.upg.run.plan;

import dev.upg.language.source.Lines;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.eval.AskedAhead;
import dev.upg.run.eval.Batches;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.LookingParts;
import dev.upg.run.eval.LoopItems;
import dev.upg.run.plan.PlanItem.Block;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** {@code foreach} in a plan. */
final class PlannedLoops {
  private final Foresight foresight;

  PlannedLoops(Foresight foresight) {
    this.foresight = foresight;
  }

  /** In a plan: the nodes of a batch one after the other. */
  Optional<Value> foresee(Foreach loop, Frame frame) {
    var header = foresight.traced(() -> chosen(loop, frame));
    var chosen = header.value();
    Supplier<Optional<Value>> body = () -> foreseeItems(loop, chosen.items(), frame);
    if (!chosen.isOfNodes()) {
      return foresight.with(header.since(), body);
    }
    var facts = new LinkedHashMap<String, String>();
    facts.put("nodes", String.join(", ", chosen.items().stream().map(Value::show).toList()));
    if (!chosen.skipped().isEmpty()) {
      facts.put("skipped", String.join(", ", chosen.skipped()));
    }
    facts.put("at once",
        new Batches(loop, chosen.items(), item -> false, chosen.items().size(), frame).most() + " of "
            + chosen.all());
    return foresight.block(Block.Kind.LOOP, "foreach " + loop.variable().text() + " in " + Lines.oneLine(loop.items()
        .span().text()), facts, header.since(), () -> foresight.with(header.since(), body));
  }

  private Optional<Value> foreseeItems(Foreach loop, List<Value> items, Frame frame) {
    var batches = new Batches(loop, items, item -> false, items.size(), frame);
    var ordered = new ArrayList<Value>();
    while (!batches.isEmpty()) {
      ordered.addAll(batches.next(List.of()));
    }
    if (LookingParts.usesLambdas(loop.body(), frame.environment())) {
      return foreseeInOrder(loop, ordered, index -> frame);
    }
    try (var ahead = AskedAhead.planned(ordered, (item, at) -> foresee(loop, item, at), frame)) {
      return foreseeInOrder(loop, ordered, ahead::planned);
    }
  }

  private Optional<Value> foreseeInOrder(Foreach loop, List<Value> items, IntFunction<Frame> frames) {
    for (int i = 0; i < items.size(); i++) {
      var item = items.get(i);
      var frame = frames.apply(i);
      var returned = item instanceof Value.NodeRef node
          ? foresight.block(Block.Kind.NODE, node.name(), Map.of("index", Integer.toString(i + 1)), Optional.empty(),
              () -> foresee(loop, item, frame))
          : foresee(loop, item, frame);
      if (returned.isPresent()) {
        return returned;
      }
    }
    return Optional.empty();
  }

  private static Optional<Value> foresee(Foreach loop, Value item, Frame frame) {
    var inside = frame.forItem(loop, item);
    return (item instanceof Value.NodeRef node
        ? inside.onNode(node.name())
        : inside).run(loop.body());
  }

  /**
   * What a loop goes through, as far as nothing was done before.
   *
   * @param all how many there are, without those beyond a limit
   */
  private record Chosen(List<Value> items, List<String> skipped, int all, boolean isOfNodes) {}

  private Chosen chosen(Foreach loop, Frame frame) {
    var all = ((Value.Items) Evaluator.evaluate(loop.items(), frame)).values();
    var items = LoopItems.chosen(loop, all, frame);
    var taken = new HashSet<>(items);
    var skipped = all.stream().filter(item -> LoopItems.isInLimit(loop, item, frame) && !taken.contains(item))
        .map(Value::show).toList();
    return new Chosen(items, skipped, all.size(), all.stream().allMatch(Value.NodeRef.class::isInstance));
  }
}

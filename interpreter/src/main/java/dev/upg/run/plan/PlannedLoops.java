package dev.upg.run.plan;

import dev.upg.language.check.PositionCalls;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.eval.AskedAhead;
import dev.upg.run.eval.Batches;
import dev.upg.run.eval.DownNodes;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.InnerLoops;
import dev.upg.run.eval.LookingParts;
import dev.upg.run.eval.LoopItems;
import dev.upg.run.eval.Slots;
import dev.upg.run.plan.PlanItem.Block;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@code foreach} in a plan. */
record PlannedLoops(Foresight foresight) {
  /** In a plan: the nodes of a batch one after the other. */
  Optional<Value> foresee(Foreach loop, Frame frame) {
    var header = foresight.traced(() -> chosen(loop, frame));
    var chosen = header.value();
    if (!chosen.isOfNodes()) {
      return foresight.with(header.since(), () -> foreseeItems(loop, chosen, frame));
    }
    var facts = new LinkedHashMap<String, String>();
    facts.put("nodes", names(loop.hasSlots() ? chosen.ordered() : chosen.items()));
    if (!chosen.skipped().isEmpty()) {
      facts.put("skipped", String.join(", ", chosen.skipped()));
    }
    Optional.of(LoopItems.role(loop, frame)).filter(role -> !role.isEmpty())
        .ifPresent(role -> facts.put(Block.ROLE, role));
    int most = chosen.waves().stream().mapToInt(wave -> wave.items().size()).max().orElse(0);
    facts.put("at once", most + " of " + chosen.all().size());
    if (loop.hasSlots() && (most > 1 || chosen.waves().stream().anyMatch(wave -> wave.limit().isPresent()))) {
      facts.put(Block.WAVES, chosen.waves().stream().map(PlannedLoops::text).collect(Collectors.joining("\n")));
    }
    if (frame.isInLibrary()) {
      facts.put(Block.LIBRARY, "true");
    }
    var title = "foreach " + loop.variable().text() + " in " + Lines.oneLine(loop.items().span().text());
    var waves = new Block.Loop(frame.place().route(),
        chosen.waves().stream().map(wave -> wave.items().stream().map(Value::show).toList()).toList());
    return foresight.block(items -> new Block(Block.Kind.LOOP, title, facts, items, header.since(), Optional.of(waves)),
        () -> foresight.with(header.since(), () -> foreseeItems(loop, chosen, frame)));
  }

  private static String text(Slots.Wave wave) {
    return Lines.oneLine(names(wave.items()) + wave.group().map(group -> " (" + group.show() + ")").orElse("")
        + wave.limit().map(limit -> "; " + limit).orElse(""));
  }

  private static String names(List<Value> items) {
    return String.join(", ", items.stream().map(Value::show).toList());
  }

  private Optional<Value> foreseeItems(Foreach loop, Chosen chosen, Frame frame) {
    Supplier<Optional<Value>> work = () -> foreseeAll(loop, chosen, frame);
    // What a probe or the library leaves out of a loop needn't be left out of the run.
    var returned = frame.looks() || (frame.isInLibrary() && chosen.items().isEmpty())
        ? work.get()
        : foresight.roster().loop(chosen.all().stream().flatMap(item -> serverOf(item).stream()).toList(),
            LoopItems.role(loop, frame), work);
    if (returned.isEmpty() && !chosen.heldBack().isEmpty()) {
      // No change before it makes room for them.
      var failure = Failure.of(Slots.failure(loop, chosen.heldBack()));
      throw foresight.choice().isEmpty() ? failure.decided() : failure;
    }
    return returned;
  }

  private Optional<Value> foreseeAll(Foreach loop, Chosen chosen, Frame frame) {
    var ordered = chosen.ordered();
    if (LookingParts.usesLambdas(loop.body(), frame.environment())) {
      return foreseeInOrder(loop, chosen, index -> frame);
    }
    try (var ahead = AskedAhead.planned(ordered, (item, at) -> foresee(loop, item, ordered.indexOf(item) + 1, at),
        frame)) {
      return foreseeInOrder(loop, chosen, ahead::planned);
    }
  }

  private Optional<Value> foreseeInOrder(Foreach loop, Chosen chosen, IntFunction<Frame> frames) {
    int index = 0;
    for (var wave : chosen.waves()) {
      int number = foresight.roster().nextWave();
      for (var item : wave.items()) {
        var returned = foreseeTurn(loop, item, index + 1, number, frames.apply(index));
        if (returned.isPresent()) {
          return returned;
        }
        index++;
      }
    }
    return Optional.empty();
  }

  private Optional<Value> foreseeTurn(Foreach loop, Value item, int position, int wave, Frame frame) {
    Supplier<Optional<Value>> work = () -> item instanceof Value.NodeRef node
        ? foresight.block(Block.Kind.NODE, node.name(), Map.of("index", Integer.toString(position)), Optional.empty(),
            () -> foresee(loop, item, position, frame))
        : foresee(loop, item, position, frame);
    return serverOf(item).map(node -> foresight.roster().turn(node, wave, work)).orElseGet(work);
  }

  /** The node that an item is, or the only one that it holds. */
  private static Optional<Value.NodeRef> serverOf(Value item) {
    var nodes = item.nodes().stream().filter(Value::isInventoryNode).distinct().toList();
    return nodes.size() == 1 ? Optional.of(nodes.getFirst()) : Optional.empty();
  }

  private static Optional<Value> foresee(Foreach loop, Value item, int position, Frame frame) {
    var inside = frame.forItem(loop, item);
    inside.environment().set(PositionCalls.variable(loop), new Value.Int(position));
    var turn = item.isInventoryNode() ? inside.onNode(item.show()) : inside;
    return new DownNodes(turn).turn(loop, item, () -> turn.run(loop.body()));
  }

  /**
   * What a loop goes through, as far as nothing was done before.
   *
   * @param all also those that it leaves out
   */
  private record Chosen(List<Value> items, List<String> skipped, List<Value> all, boolean isOfNodes,
      List<Slots.Wave> waves,
      Map<String, String> heldBack) {
    List<Value> ordered() {
      return waves.stream().flatMap(wave -> wave.items().stream()).toList();
    }
  }

  private Chosen chosen(Foreach loop, Frame frame) {
    var all = ((Value.Items) Evaluator.evaluate(loop.items(), frame)).values();
    var present = all.stream()
        .filter(item -> item.nodes().stream().noneMatch(node -> frame.context().run().ledger().isGivenUp(node.name())))
        .toList();
    InnerLoops.emptied(loop, present, frame)
        .ifPresent(warning -> foresight.tell(new PlanItem.Remark(PlanItem.Remark.Kind.SAY, warning, Optional.empty())));
    var items = LoopItems.chosen(loop, present, frame);
    var taken = new HashSet<>(items);
    var excluded = present.stream().filter(item -> LoopItems.isInLimit(loop, item, frame) && !taken.contains(item))
        .toList();
    new DownNodes(frame).excluded(loop, excluded.stream());
    var skipped = excluded.stream().map(Value::show).toList();
    var down = all.stream().filter(Predicate.not(new HashSet<>(present)::contains))
        .filter(item -> loop.hasSlots() || item instanceof Value.NodeRef).distinct().toList();
    boolean isOfNodes = LoopItems.areNodes(all);
    if (loop.hasSlots()) {
      var last = LoopItems.last(loop, items, frame);
      var slots = Slots.of(loop, items, last::contains, down, items.size() + down.size(), false, frame);
      return new Chosen(items, skipped, all, isOfNodes, slots.waves(down), slots.heldBack(down));
    }
    var batches = new Batches(loop, items, item -> false, items.size() + down.size(), frame);
    var waves = new ArrayList<Slots.Wave>();
    var heldBack = new LinkedHashMap<String, String>();
    while (!batches.isEmpty() && heldBack.isEmpty()) {
      var batch = batches.next(down);
      waves.add(new Slots.Wave(batch, Optional.empty(), Optional.empty()));
      batches.waiting(batch.isEmpty() ? items.size() : 0)
          .forEach(item -> heldBack.put(item.show(), "has no room in a batch while " + names(down) + " may be down"));
    }
    return new Chosen(items, skipped, all, isOfNodes, waves, heldBack);
  }
}

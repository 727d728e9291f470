package dev.upg.run.worstcase;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.library.Library;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.eval.InnerLoops;
import dev.upg.run.eval.LoopItems;
import dev.upg.run.eval.LoopRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** What {@code --limit} leaves of each loop, as far as that is known before the run. {@link InnerLoops} has the rule. */
final class LimitedLoops {
  /**
   * An item that a loop may have.
   *
   * @param nodes a value that holds the same nodes
   */
  private record Candidate(AbstractValue item, Value nodes) {}

  private record Cut(Foreach loop, List<Value> items) {}

  private final Analysis analysis;
  private final Optional<Bound> limited;
  private final List<Cut> cuts = new ArrayList<>();
  /** By the block around them, the loops that the limit empties though they serve others. */
  private final Map<Span, List<Cut>> emptied = new LinkedHashMap<>();
  /** The blocks in which a loop still changes nodes. */
  private final Set<Span> active = new HashSet<>();

  /** @param limited empty without a limit */
  LimitedLoops(Analysis analysis, Optional<Bound> limited) {
    this.analysis = analysis;
    this.limited = limited;
  }

  List<Diagnostic> refusals(Set<String> givenUp) {
    var all = new ArrayList<>(cuts);
    emptied.entrySet().stream().filter(block -> active.contains(block.getKey()))
        .forEach(block -> all.addAll(block.getValue()));
    var skipped = new LinkedHashMap<Foreach, Set<String>>();
    for (var cut : all) {
      cut.items().stream().flatMap(item -> item.nodes().stream()).map(Value.NodeRef::name)
          .filter(node -> !givenUp.contains(node))
          .forEach(node -> skipped.computeIfAbsent(cut.loop(), any -> new LinkedHashSet<>()).add(node));
    }
    return skipped.entrySet().stream()
        .map(loop -> InnerLoops.refusal(loop.getKey(), loop.getValue(), limited.orElseThrow())).toList();
  }

  Place inBodyOf(Statement block, Place place) {
    return limited.isEmpty() || place.module().isLibrary() ? place : place.inBodyOf(block.span());
  }

  boolean takes(Foreach loop, Value item, Place place) {
    if (limited.isEmpty() || LoopItems.ignoresLimit(loop, item)) {
      return true;
    }
    var bound = limited.get();
    return mustBeWhole(loop, place)
        ? !item.nodes().stream().allMatch(bound::isWithheld)
        : item.nodes().stream().anyMatch(bound::isInLimit)
            || InnerLoops.isKeptByRollback(loop, item, place.module(), bound);
  }

  private static boolean mustBeWhole(Foreach loop, Place place) {
    return place.around().work() == Place.Work.OTHER && !LoopItems.isOfLibrary(loop);
  }

  /**
   * Returns where the body of a loop begins, and notes the nodes that the limit takes from it.
   *
   * @param item what is known of each item
   */
  Place body(Foreach loop, AbstractValue list, AbstractValue item, Place place) {
    var variable = loop.variable().text();
    if (limited.isEmpty()) {
      return place.with(variable, item);
    }
    var all = list.asList(any -> true).item();
    var candidates = candidates(all);
    if (candidates.isEmpty()) {
      noteActive(loop, place);
      return place.with(variable, item).within(holdsNodes(all) ? Place.Work.UNKNOWN : Place.Work.OWN);
    }
    var taken = new ArrayList<Candidate>();
    var skipped = new ArrayList<Value>();
    for (var candidate : candidates.get()) {
      boolean isTaken = takes(loop, candidate.nodes(), place);
      if (isTaken && mayBeWanted(loop, candidate, place)) {
        taken.add(candidate);
      } else if (!isTaken && !LoopItems.isOfLibrary(loop) && mayBeWanted(loop, candidate, place)) {
        skipped.add(candidate.nodes());
      }
    }
    if (mustBeWhole(loop, place)) {
      cuts.add(new Cut(loop, skipped));
    } else if (taken.isEmpty()) {
      noteEmptied(new Cut(loop, skipped), place);
    } else if (taken.stream().anyMatch(one -> !one.nodes().nodes().isEmpty())) {
      noteActive(loop, place);
    }
    if (taken.isEmpty()) {
      return place.with(variable, item).within(Place.Work.UNKNOWN);
    }
    boolean areTurns = taken.stream()
        .allMatch(one -> one.nodes().nodes().stream().map(Value.NodeRef::name).distinct().count() == 1);
    return place.with(variable, either(taken)).within(areTurns ? Place.Work.OTHER : Place.Work.OWN);
  }

  private void noteActive(Foreach loop, Place place) {
    blockOf(place).filter(block -> !active.contains(block) && LoopRole.of(loop, place.module()) != LoopRole.READS)
        .ifPresent(active::add);
  }

  private void noteEmptied(Cut cut, Place place) {
    var block = blockOf(place);
    if (block.isPresent() && !cut.items().isEmpty() && servesOthers(cut.loop(), place)) {
      emptied.computeIfAbsent(block.get(), any -> new ArrayList<>()).add(cut);
    }
  }

  private static Optional<Span> blockOf(Place place) {
    return place.around().work() == Place.Work.OWN ? place.around().block() : Optional.empty();
  }

  private static boolean servesOthers(Foreach loop, Place place) {
    return switch (LoopRole.of(loop, place.module())) {
      case READS, ROLLS -> false;
      case UNCLEAR -> LoopRole.isPaired(loop, place.module());
      case SUPPORTS -> true;
    };
  }

  private boolean mayBeWanted(Foreach loop, Candidate candidate, Place place) {
    var one = place.with(loop.variable().text(), candidate.item()).within(Place.Work.UNKNOWN);
    return loop.where().map(where -> mayHold(analysis.expressions.evaluate(where, one).value())).orElse(true);
  }

  /** The list without the items that the test is known to reject. The library nests its tests too deeply to try each item. */
  AbstractValue filtered(AbstractValue.Listed list, UnaryOperator<AbstractValue> test, Span at) {
    if (limited.isEmpty() || at.file().name().startsWith(Library.PREFIX)) {
      return list;
    }
    return candidates(list.item())
        .map(all -> all.stream().filter(one -> mayHold(test.apply(one.item()))).toList())
        .map(kept -> new AbstractValue.Listed(list.count(), either(kept))).orElse(list);
  }

  /** A list that only the run can compute from the items of these. Under a limit, it matters which nodes it may have. */
  AbstractValue madeOf(List<AbstractValue> lists, Span at) {
    var unknown = Texts.unknown(at);
    boolean areLists = lists.stream().allMatch(LimitedLoops::isList);
    if (limited.isEmpty() || at.file().name().startsWith(Library.PREFIX) || !areLists) {
      return unknown;
    }
    var item = AbstractValue.either(lists.stream().map(list -> list.asList(any -> true).item()).toList());
    return holdsNodes(item) ? new AbstractValue.Listed(unknown.asList(any -> true).count(), item) : unknown;
  }

  private static boolean isList(AbstractValue value) {
    return value instanceof AbstractValue.Listed || (value instanceof AbstractValue.Known known
        && known.possible().values().stream().allMatch(Value.Items.class::isInstance));
  }

  /** Empty if only the run can tell. */
  Optional<AbstractValue> isSelected(AbstractValue node) {
    return limited.flatMap(bound -> node.only().filter(Value.NodeRef.class::isInstance)
        .map(known -> AbstractValue.of(Value.bool(bound.isInLimit((Value.NodeRef) known)))));
  }

  private static boolean mayHold(AbstractValue condition) {
    return condition.truth().orElse(true);
  }

  private static AbstractValue either(List<Candidate> candidates) {
    var items = candidates.stream().map(Candidate::item).toList();
    var known = items.stream().flatMap(item -> item.only().stream()).toList();
    return known.size() == items.size() ? AbstractValue.oneOf(known) : AbstractValue.either(items);
  }

  /** Each possible item, if its nodes are known. A record has one for each value of its only field with nodes. */
  private static Optional<List<Candidate>> candidates(AbstractValue item) {
    if (item instanceof AbstractValue.Known known) {
      return Optional
          .of(known.possible().values().stream().map(value -> new Candidate(AbstractValue.of(value), value)).toList());
    }
    if (!(item instanceof AbstractValue.Fields record)) {
      return Optional.empty();
    }
    var fields = record.values().entrySet().stream().filter(field -> holdsNodes(field.getValue())).toList();
    if (fields.size() != 1) {
      return Optional.empty();
    }
    var field = fields.getFirst();
    return candidates(field.getValue()).map(all -> all.stream().map(one -> {
      var values = new HashMap<>(record.values());
      values.put(field.getKey(), one.item());
      return new Candidate(new AbstractValue.Fields(values), new Value.Items(List.of(one.nodes())));
    }).toList());
  }

  private static boolean holdsNodes(AbstractValue value) {
    return switch (value) {
      case AbstractValue.Known known -> known.possible().values().stream().anyMatch(one -> !one.nodes().isEmpty());
      case AbstractValue.Listed list -> holdsNodes(list.item());
      case AbstractValue.Fields record -> record.values().values().stream().anyMatch(LimitedLoops::holdsNodes);
      default -> false;
    };
  }
}

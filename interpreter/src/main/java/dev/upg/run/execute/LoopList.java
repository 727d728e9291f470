package dev.upg.run.execute;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.IncompleteOutput;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Globals;
import dev.upg.run.eval.LookingParts;
import dev.upg.run.eval.LoopItems;
import dev.upg.run.history.History;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import dev.upg.run.revision.Wording;
import dev.upg.run.state.Results;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The items of a loop and their places. An item is its node, or its position in the list that was recorded when the loop began. */
record LoopList(Foreach loop, Frame frame, History history, Results results) {
  record Item(Value value, Place place) {}

  LoopList(Foreach loop, Frame frame) {
    this(loop, frame, frame.ledger().history(), frame.ledger().results());
  }

  /** The list of a loop that has begun a change isn't probed again, and no begun item drops out of it. */
  List<Item> items() {
    var listed = history.list(frame.place());
    var source = Results.digest(Wording.of(loop.items()));
    boolean changes = Purposes.changes(loop.items(), frame.module());
    boolean probes = !changes && probes(loop.items());
    boolean isFixed = probes && listed.isPresent() && !history.started(frame.place()).isEmpty();
    var recorded = recorded().orElseGet(() -> {
      if (isFixed) {
        throw IncompleteOutput.masked(loop.items().span());
      }
      return List.of();
    });
    // After accepted changes the list may have new nodes, which their names distinguish from the old ones.
    if (isFixed && listed.orElseThrow().source().equals(source)
        && !(history.isEarlier(frame.place()) && recorded.stream().noneMatch(item -> item.value().nodes().isEmpty()))) {
      return recorded;
    }
    List<Value> values;
    try {
      values = evaluate(changes ? frame : frame.unrecorded());
    } catch (Failure failure) {
      if (isFixed) {
        return recorded;
      }
      throw failure;
    }
    var items = merged(recorded, values);
    if (!items.equals(recorded)
        && (probes || !recorded.isEmpty() || !values.stream().allMatch(Value::isInventoryNode))) {
      var map = new LinkedHashMap<Value, Value>();
      items.forEach(item -> map.put(Value.text(item.place().after(frame.place().depth()).toString()), item.value()));
      var nodes = new LinkedHashMap<String, String>();
      map.forEach((step, value) -> Optional.of(value.nodes().stream().distinct().toList())
          .filter(held -> held.size() == 1).ifPresent(held -> nodes.put(step.show(), held.getFirst().name())));
      var stored = results.stored(new Answer.OfValue(new Value.Entries(map)));
      frame.ledger().write(now -> new Entry.Listed(now, frame.place(), source, stored, nodes));
    }
    return items;
  }

  /** For a loop that changes nothing: which items it takes, and in which order, is one answer. */
  List<Item> ofProbeFunction() {
    var position = frame.position();
    var key = frame.place().then(Step.Part.BODY).then(new Step.Effect(0));
    var request = results.request("", "foreach", List.of());
    boolean isRecorded = position.recorded() && (probes(loop.items()) || clausesProbe());
    var known = isRecorded
        ? results.probe(key, request, position.purpose()).flatMap(results::value)
        : Optional.<Value>empty();
    var chosen = known.map(list -> Globals.current(list, frame)).orElseGet(() -> new Value.Items(LoopItems.chosen(loop,
        evaluate(frame.unrecorded()).stream().filter(item -> goneNode(item).isEmpty()).toList(), frame.unrecorded())));
    if (isRecorded && known.isEmpty()) {
      results.probed(key, request, position.purpose(), new Answer.OfValue(chosen));
    }
    return placed(List.of(), ((Value.Items) chosen).values());
  }

  boolean clausesProbe() {
    return Stream.concat(loop.where().stream(), loop.orderBy().stream()).anyMatch(this::probes);
  }

  private boolean probes(Expression expression) {
    return LookingParts.looks(expression, frame.module()) || LookingParts.usesLambdas(expression, frame.environment());
  }

  /** A node in an item that was given up, or has left the inventory. */
  Optional<String> goneNode(Value item) {
    var run = frame.context().run();
    return item.nodes().stream().map(Value.NodeRef::name)
        .filter(name -> run.ledger().isGivenUp(name) || !run.hosts().addresses().containsKey(name)).findFirst();
  }

  List<Value> evaluate(Frame header) {
    return ((Value.Items) Evaluator.evaluate(loop.items(), header)).values();
  }

  /** Empty if there is no list, or it can't be decrypted. */
  Optional<List<Item>> recorded() {
    return history.list(frame.place()).flatMap(list -> results.value(list.items()))
        .map(map -> ((Value.Entries) Globals.current(map, frame)).values().entrySet().stream()
            .map(item -> new Item(item.getValue(), frame.place().then(Place.parse(item.getKey().show())))).toList());
  }

  /** These values, and then the begun items that aren't among them. */
  List<Item> merged(List<Item> recorded, List<Value> values) {
    var items = placed(recorded, values);
    var places = items.stream().map(Item::place).collect(Collectors.toSet());
    var variables = values.stream().flatMap(value -> value.nodes().stream()).findFirst()
        .map(node -> node.variables().keySet()).orElse(Set.of());
    for (var place : history.started(frame.place())) {
      if (!places.contains(place) && !history.isDone(place)) {
        recorded.stream().filter(item -> item.place().equals(place)).findFirst()
            .or(() -> Globals.node(((Step.Item) place.steps().getLast()).name(), frame)
                .filter(node -> history.isUnfinished(place) && node.variables().keySet().containsAll(variables)
                    && values.stream().allMatch(Value.NodeRef.class::isInstance))
                .map(node -> new Item(node, place)))
            .ifPresent(items::add);
      }
    }
    return items;
  }

  /** A value is the recorded item that equals it, or else the one that holds the same nodes. */
  private List<Item> placed(List<Item> recorded, List<Value> values) {
    var free = new ArrayList<>(recorded);
    var found = new HashMap<Integer, Item>();
    List<BiPredicate<Value, Value>> tests = List.of(Value::equals,
        (one, other) -> !one.nodes().isEmpty() && one.nodes().equals(other.nodes()));
    for (var same : tests) {
      for (int i = 0; i < values.size(); i++) {
        var value = values.get(i);
        var match = found.containsKey(i)
            ? Optional.<Item>empty()
            : free.stream().filter(item -> same.test(item.value(), value)).findFirst();
        if (match.isPresent()) {
          free.remove(match.get());
          found.put(i, history.isStarted(match.get().place()) ? match.get() : new Item(value, match.get().place()));
        }
      }
    }
    var taken = recorded.stream().map(Item::place).collect(Collectors.toCollection(HashSet::new));
    var items = new ArrayList<Item>();
    for (int i = 0; i < values.size(); i++) {
      items.add(found.containsKey(i) ? found.get(i) : new Item(values.get(i), newPlace(values, i, taken)));
    }
    return items;
  }

  private Place newPlace(List<Value> values, int index, Set<Place> taken) {
    var value = values.get(index);
    var first = value.isInventoryNode() ? new Step.Item(value.show(), 0) : new Step.Item("", index + 1);
    var place = history
        .olderItem(frame.place(), value, () -> Collections.frequency(values.subList(0, index), value))
        .orElseGet(() -> Stream.iterate(first, step -> new Step.Item(step.name(), step.number() + 1))
            .map(frame.place()::then).filter(free -> !taken.contains(free)).findFirst().orElseThrow());
    taken.add(place);
    return place;
  }
}

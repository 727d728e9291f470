package dev.upg.run.execute;

import dev.upg.language.check.PositionCalls;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.eval.Frame;
import dev.upg.run.execute.LoopList.Item;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.state.Ledger;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Numbers the items of a loop that calls {@code position}. A begun or finished item keeps its number; any other gets the lowest free one. */
final class LoopPositions {
  private final Foreach loop;
  private final Ledger ledger;
  private final boolean isUsed;
  private final boolean isRecorded;
  private final Map<Place, Integer> numbers = new HashMap<>();
  private final BitSet taken = new BitSet();

  LoopPositions(Foreach loop, Frame frame, List<Item> items) {
    this.loop = loop;
    this.ledger = frame.ledger();
    this.isUsed = PositionCalls.areIn(loop, frame.module());
    this.isRecorded = frame.position().recorded() && !frame.looks();
    var history = ledger.history();
    if (isUsed && isRecorded && (history.isKnown(frame.place()) || !history.started(frame.place()).isEmpty())) {
      Predicate<Place> keeps = item -> history.isStarted(item) || history.isDone(item);
      // A retry also has the numbers of this process.
      Stream.concat(Stream.of(history), ledger.now().stream()).flatMap(known -> known.all(Entry.Numbered.class))
          .filter(entry -> entry.item().parent().equals(frame.place()) && keeps.test(entry.item()))
          .forEach(entry -> numbers.put(entry.item(), entry.position()));
      numbers.values().forEach(taken::set);
      // These have none if an edit has added the call.
      items.stream().filter(item -> history.isDone(item.place())).forEach(this::assign);
    }
  }

  synchronized void assign(Item item) {
    if (isUsed && !numbers.containsKey(item.place())) {
      int number = taken.nextClearBit(1);
      taken.set(number);
      numbers.put(item.place(), number);
      if (isRecorded) {
        ledger.write(now -> new Entry.Numbered(now, item.place(), number));
      }
    }
  }

  /** For an item that {@code where} excludes at its turn. */
  synchronized void release(Item item) {
    Optional.ofNullable(numbers.remove(item.place())).ifPresent(taken::clear);
  }

  synchronized void set(Item item, Frame inside) {
    assign(item);
    Optional.ofNullable(numbers.get(item.place()))
        .ifPresent(number -> inside.environment().set(PositionCalls.variable(loop), new Value.Int(number)));
  }
}

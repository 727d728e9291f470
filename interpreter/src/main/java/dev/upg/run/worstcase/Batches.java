package dev.upg.run.worstcase;

import static dev.upg.run.eval.Batches.itemsIn;

import dev.upg.language.value.Value;

import java.util.List;

/** How many batches a loop can have. */
final class Batches {
  private Batches() {}

  /**
   * @param sizes the sizes one after the other, the last one again; a share is of all items
   * @param before how many nodes may have failed before the first batch: they take room in each
   * @param failures the same before the others
   */
  static Count count(Count items, List<Evaluated> sizes, long before, long failures) {
    var known = sizes.stream().flatMap(size -> size.value().only().stream())
        .filter(size -> !(size instanceof Value.None)).toList();
    return switch (items) {
      case Count.AtMost(var most) when known.size() == sizes.size() ->
        new Count.AtMost(count(most, known, before, failures));
      // A batch has one item at least.
      case Count.AtMost all -> all;
      case Count.Named(var text) -> new Count.Named("the batches of " + text);
    };
  }

  /** For {@code parallel}: the first item alone, then batches of this size. */
  static Count afterFirst(Count items, Evaluated size) {
    return count(items, List.of(Evaluated.at(AbstractValue.of(new Value.Int(1))), size), 0, 0);
  }

  /** Of shares, fewer items can make more batches: 25% of 8 are 4 batches of 2, of 7 they are 7 of 1. */
  private static long count(long most, List<Value> sizes, long before, long failures) {
    long largest = 0;
    boolean shares = sizes.stream().anyMatch(Value.Percent.class::isInstance);
    for (long items = shares ? 0 : most; items <= most; items++) {
      long batches = 0;
      for (long next = 0; next < items; batches++) {
        long size = Math.max(1, itemsIn(sizes.get((int) Math.min(batches, sizes.size() - 1)), items));
        next += Math.max(1, size - (batches == 0 ? before : failures));
      }
      largest = Math.max(largest, batches);
    }
    return largest;
  }
}

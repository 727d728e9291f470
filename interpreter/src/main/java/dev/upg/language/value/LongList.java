package dev.upg.language.value;

import java.util.AbstractList;
import java.util.HashSet;
import java.util.List;
import java.util.RandomAccess;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An immutable list that gets an index once it is searched often, so that {@code in} inside a loop doesn't grow with the square. Thread-safe. */
final class LongList extends AbstractList<Value> implements RandomAccess {
  /** A shorter list is searched as fast without an index. */
  static final int SHORTEST = 32;
  private static final int SEARCHES_WITHOUT_INDEX = 4;

  private final List<Value> values;
  private int searches;
  private @Nullable Set<Value> index;

  /** @param values must never change */
  LongList(List<Value> values) {
    this.values = values;
  }

  @Override
  public Value get(int position) {
    return values.get(position);
  }

  @Override
  public int size() {
    return values.size();
  }

  @Override
  public synchronized boolean contains(Object item) {
    if (index == null && ++searches > SEARCHES_WITHOUT_INDEX) {
      index = new HashSet<>(values);
    }
    return index == null ? values.contains(item) : index.contains(item);
  }
}

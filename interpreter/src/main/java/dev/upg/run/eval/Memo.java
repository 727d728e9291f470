package dev.upg.run.eval;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The recent results of a pure computation on text, such as the commands that every poll quotes again. It forgets them all when their texts
 * exceed its capacity. Thread-safe.
 */
final class Memo<K, V> {
  private final long capacity;
  private final Map<K, V> results = new HashMap<>();
  private long used;

  /** @param capacity in characters */
  Memo(long capacity) {
    this.capacity = capacity;
  }

  /**
   * Returns the known result, or computes it. A failure isn't remembered.
   *
   * @param length the number of characters in the key
   */
  V get(K key, long length, Supplier<V> computation) {
    synchronized (this) {
      var known = results.get(key);
      if (known != null) {
        return known;
      }
    }
    var result = computation.get();
    if (length <= capacity) {
      add(key, length, result);
    }
    return result;
  }

  private synchronized void add(K key, long length, V result) {
    if (used + length > capacity) {
      results.clear();
      used = 0;
    }
    results.put(key, result);
    used += length;
  }
}

package dev.upg.language.check;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The results of an analysis that depends only on a module and a key. They are stored in the module, so all files that import it share them,
 * and they go when it goes. Thread-safe.
 */
public final class ModuleCache<K, V> {
  /** Runs the analysis unless its result is known. It may use this cache, may run twice if two threads ask at once, and returns an immutable value. */
  public V get(CheckedModule module, K key, Supplier<V> analysis) {
    @SuppressWarnings("unchecked") // Only this object stores a map under itself.
    var results = (Map<K, V>) module.caches().computeIfAbsent(this, any -> new ConcurrentHashMap<>());
    var result = results.get(key);
    if (result == null) {
      result = analysis.get();
      results.put(key, result);
    }
    return result;
  }
}

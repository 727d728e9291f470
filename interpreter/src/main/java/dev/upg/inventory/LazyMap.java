package dev.upg.inventory;

import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A map whose values are computed when they are read, so that one without a value doesn't spoil the others. */
final class LazyMap extends AbstractMap<String, Object> {
  private final Set<?> keys;
  private final Function<String, Optional<Object>> value;

  LazyMap(Set<?> keys, Function<String, Optional<Object>> value) {
    this.keys = keys;
    this.value = value;
  }

  @Override
  public @Nullable Object get(Object key) {
    return value.apply(key.toString()).orElse(null);
  }

  @Override
  public boolean containsKey(Object key) {
    return keys.contains(key) || get(key) != null;
  }

  @Override
  public int size() {
    return keys.size();
  }

  @Override
  public Set<String> keySet() {
    return keys.stream().map(String::valueOf).collect(Collectors.toCollection(LinkedHashSet::new));
  }

  @Override
  public Set<Map.Entry<String, Object>> entrySet() {
    var entries = new LinkedHashMap<String, Object>();
    keySet().forEach(key -> value.apply(key).ifPresent(found -> entries.put(key, found)));
    return entries.entrySet();
  }
}

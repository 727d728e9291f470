package dev.upg.inventory;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads variables' values the way Ansible reads its own: a number or a truth may also come as text. */
public final class Values {
  private Values() {}

  static Optional<Long> wholeNumber(Object value) {
    return switch (value) {
      case Long number -> Optional.of(number);
      case String text when text.strip().matches("[-+]?[0-9]{1,18}") -> Optional.of(Long.valueOf(text.strip()));
      default -> Optional.empty();
    };
  }

  public static Optional<Boolean> truth(Object value) {
    return switch (value.toString().strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "y", "t", "1", "1.0" -> Optional.of(true);
      case "false", "no", "off", "n", "f", "0", "0.0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /** A copy in which everything but lists, maps and null is replaced. */
  static Object mapLeaves(Object value, Function<Object, @Nullable Object> change) {
    return switch (value) {
      case null -> null;
      case List<?> list -> list.stream().map(item -> mapLeaves(item, change)).toList();
      case Map<?, ?> map -> {
        var entries = new LinkedHashMap<Object, Object>();
        map.forEach((name, item) -> entries.put(name, mapLeaves(item, change)));
        yield entries;
      }
      default -> change.apply(value);
    };
  }

  /** Whether the test holds for the value, or for anything in its lists and maps. */
  static boolean hasLeaf(Object value, Predicate<Object> test) {
    return switch (value) {
      case Collection<?> items -> items.stream().anyMatch(item -> hasLeaf(item, test));
      case Map<?, ?> map -> hasLeaf(map.values(), test);
      case null, default -> test.test(value);
    };
  }

  /** For {@code hash_behaviour = merge}: maps are merged at every depth, and anything else is replaced. */
  static Object merged(Object weaker, Object stronger) {
    if (!(weaker instanceof Map<?, ?> one && stronger instanceof Map<?, ?> other)) {
      return stronger;
    }
    var entries = new LinkedHashMap<Object, Object>(one);
    other.forEach((name, item) -> entries.put(name, merged(one.get(name), item)));
    return entries;
  }

  /** A value in messages: text in quotes, the rest as it is written. */
  static String shown(Object value) {
    return value instanceof String text ? "\"" + text + "\"" : String.valueOf(value);
  }
}

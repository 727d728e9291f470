package dev.upg.run.eval;

import dev.upg.language.value.Value;
import dev.upg.run.effect.CommandEffect;
import java.util.List;
import java.util.Objects;

/**
 * Finds quickly that no function can distinguish two values. Equality doesn't show that: it ignores a node's variables, the order of a map, the
 * spelling of a version and the path of a JSON value. So most values are the same only if they are one object.
 */
@SuppressWarnings("ReferenceEquality") // As the comment says.
final class SameValues {
  /** Comparing a longer list for each of its items would grow with the square. */
  private static final int LONGEST_COMPARED = 32;

  private SameValues() {}

  static boolean all(List<Value> some, List<Value> others) {
    if (some.size() != others.size() || some.size() > LONGEST_COMPARED) {
      return false;
    }
    for (int i = 0; i < some.size(); i++) {
      if (!isSame(some.get(i), others.get(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isSame(Value one, Value other) {
    if (one == other) {
      return true;
    }
    if (one instanceof Value.Str || one instanceof Value.Int || one instanceof Value.Bool
        || one instanceof Value.Time) {
      return one.equals(other);
    }
    if (one instanceof Value.Json json && other instanceof Value.Json second) {
      return json.content().orElse(null) == second.content().orElse(null) && json.path().equals(second.path());
    }
    if (one instanceof Value.Items list && other instanceof Value.Items second) {
      return all(list.values(), second.values());
    }
    return one instanceof Value.Fields result && other instanceof Value.Fields second && isSameOutput(result, second);
  }

  /** Each use of a probe's answer makes a new record. Its {@code lines} follow from {@code stdout}. */
  private static boolean isSameOutput(Value.Fields one, Value.Fields other) {
    if (!one.type().equals(CommandEffect.RESULT) || !other.type().equals(CommandEffect.RESULT)
        || one.values().size() != other.values().size()) {
      return false;
    }
    for (var field : one.values().entrySet()) {
      if (!field.getKey().equals("lines") && !Objects.equals(field.getValue(), other.values().get(field.getKey()))) {
        return false;
      }
    }
    return true;
  }
}

package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Module {@code secret}. An error must quote nothing of the secret: its parts aren't masked yet. */
final class SecretNatives {
  private SecretNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("secret.get", call -> call.obtained(field(call)));
    natives.put("secret.item", call -> call.obtained(item(call)));
    natives.put("secret.find", call -> call.obtained(match(call)));
    natives.put("secret.reveal", call -> Value.text(field(call)));
  }

  private static String field(NativeCall call) throws NativeFailure {
    if (!(document(call) instanceof Map<?, ?> fields)) {
      throw new NativeFailure("The secret is not a JSON object",
          "Use `.find(regex)` for text, and `.item(0)` for an array.");
    }
    return text(fields.get(call.text(1)), "field `" + call.text(1) + "`");
  }

  private static String item(NativeCall call) throws NativeFailure {
    if (!(document(call) instanceof List<?> items)) {
      throw new NativeFailure("The secret is not a JSON array",
          "Use `.find(regex)` for text, and `.get(field)` for an object.");
    }
    long index = call.integer(1);
    return text(index >= 0 && index < items.size() ? items.get((int) index) : null, "item " + index);
  }

  private static String match(NativeCall call) throws NativeFailure {
    var found = TextNatives.findAll(call.revealed(0), call.text(1));
    if (found.isEmpty()) {
      throw new NativeFailure("The secret has no match for `" + call.text(1) + "`");
    }
    return found.getFirst();
  }

  private static @Nullable Object document(NativeCall call) {
    try {
      return ((Value.Json) JsonNatives.parse(call.revealed(0))).content().orElse(null);
    } catch (NativeFailure quotesTheSecret) {
      return null;
    }
  }

  private static String text(@Nullable Object part, String name) throws NativeFailure {
    if (part == null) {
      throw new NativeFailure("The secret has no " + name + ", or it is `null`");
    }
    return new Value.Json(Optional.of(part), "$").show();
  }
}

package dev.upg.run.builtin;

import dev.upg.language.diagnostic.Names;
import dev.upg.language.value.Value;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Module {@code json}. */
final class JsonNatives {
  private static final int DEEPEST = 1000;
  private static final ObjectMapper MAPPER = JsonMapper
      .builder(JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build()).build())
      .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
      .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
  private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]*");

  private JsonNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("json.parse", call -> parse(call.text(0)));
    natives.put("json.quote", JsonNatives::write);
    natives.put("json.write", JsonNatives::write);
    natives.put("json.of", call -> new Value.Json(Optional.ofNullable(content(call.argument(0))), "$"));
    natives.put("json.documents", JsonNatives::documents);
    natives.put("json.get", JsonNatives::get);
    natives.put("json.has", call -> Value.bool(
        json(call).content().orElse(null) instanceof Map<?, ?> fields && fields.containsKey(call.text(1))));
    natives.put("json.text", call -> Value.text(narrow(json(call), String.class, "a string")));
    natives.put("json.plain", call -> Value.text(json(call).show()));
    natives.put("json.int", JsonNatives::integer);
    natives.put("json.float", JsonNatives::number);
    natives.put("json.is_null", call -> Value.bool(json(call).content().isEmpty()));
    natives.put("json.bool", JsonNatives::bool);
    natives.put("json.items", JsonNatives::items);
    natives.put("json.entries", JsonNatives::entries);
  }

  private static Value.Json json(NativeCall call) {
    return (Value.Json) call.argument(0);
  }

  /** A string is shown with its quotes only inside an array, so the value is wrapped in one. */
  private static Value write(NativeCall call) throws NativeFailure {
    var array = new Value.Json(Optional.of(Collections.singletonList(content(call.argument(0).revealed()))), "$")
        .show();
    return call.derived(array.substring(1, array.length() - 1));
  }

  /** Returns null for {@code none}. */
  private static Object content(Value value) throws NativeFailure {
    return switch (value) {
      case Value.None none -> null;
      case Value.Bool(var truth) -> truth;
      case Value.Int(var number) -> number;
      case Value.Float(var number) -> number;
      case Value.Json json -> json.content().orElse(null);
      case Value.Items(var items) -> {
        var array = new ArrayList<Object>();
        for (var item : items) {
          array.add(content(item));
        }
        yield array;
      }
      case Value.Entries(var entries) -> object(entries);
      case Value.Fields(var type, var fields) -> object(fields);
      // Only an older library lets `json.of` get one.
      case Value.Secret secret -> throw new NativeFailure("A secret can't be converted to JSON",
          "The result would be shown and logged. Pass the secret to a command in `stdin` or `env`.");
      case Value other -> other.show();
    };
  }

  private static Map<String, Object> object(Map<?, Value> entries) throws NativeFailure {
    var object = new LinkedHashMap<String, Object>();
    for (var entry : entries.entrySet()) {
      object.put(entry.getKey() instanceof Value key ? key.show() : entry.getKey().toString(),
          content(entry.getValue()));
    }
    return object;
  }

  static Value parse(String text) throws NativeFailure {
    try (var parser = new WholeNumbers(MAPPER.createParser(text))) {
      var content = MAPPER.readValue(parser, Object.class);
      if (parser.nextToken() != null) {
        throw new NativeFailure("Invalid JSON: unexpected text after the document");
      }
      return new Value.Json(Optional.ofNullable(content), "$");
    } catch (StreamConstraintsException e) {
      throw new NativeFailure("JSON exceeds a limit: " + e.getOriginalMessage().replaceFirst(", from `.*", ")"));
    } catch (JacksonException e) {
      throw new NativeFailure(
          "Invalid JSON: " + e.getOriginalMessage().replaceAll(" \\(start marker at .*", "") + ", in line "
              + e.getLocation().getLineNr() + ", column " + e.getLocation().getColumnNr());
    }
  }

  private static Value documents(NativeCall call) {
    var found = new ArrayList<Value>();
    try (var values = MAPPER.readerFor(Object.class)
        .<Object>readValues(new WholeNumbers(MAPPER.createParser(call.text(0))))) {
      while (values.hasNextValue()) {
        found.add(new Value.Json(Optional.ofNullable(values.nextValue()), "$"));
      }
    } catch (JacksonException anythingElse) {
      return Value.NONE;
    }
    boolean structured = found.stream().allMatch(document -> ((Value.Json) document).content()
        .filter(content -> content instanceof Map || content instanceof List).isPresent());
    return found.isEmpty() || !structured ? Value.NONE : new Value.Items(found);
  }

  private static Value get(NativeCall call) throws NativeFailure {
    var json = json(call);
    Map<?, ?> fields = narrow(json, Map.class, "an object");
    var field = call.text(1);
    if (!fields.containsKey(field)) {
      var names = fields.keySet().stream().limit(12).map(String::valueOf).toList();
      throw new NativeFailure("The JSON object at `" + json.path() + "` has no field `" + field + "`",
          "Available fields: " + (names.isEmpty() ? "none" : Names.quoted(names)) + ".");
    }
    return field(json, field, fields.get(field));
  }

  private static Value integer(NativeCall call) throws NativeFailure {
    var json = json(call);
    return new Value.Int(switch (json.content().orElse(null)) {
      case Long number -> number;
      case BigInteger number -> small(json, number);
      case String digits when digits.matches("-?\\d{1,1000}") -> small(json, new BigInteger(digits));
      case null, default -> throw notThis(json, "a whole number");
    });
  }

  private static long small(Value.Json json, BigInteger number) throws NativeFailure {
    if (number.bitLength() >= Long.SIZE) {
      throw new NativeFailure("The JSON value at `" + json.path() + "` is " + number + ", too large for an `int`",
          "`.plain()` returns its digits as a string.");
    }
    return number.longValue();
  }

  private static Value number(NativeCall call) throws NativeFailure {
    var json = json(call);
    if (json.content().orElse(null) instanceof Number number && Double.isFinite(number.doubleValue())) {
      return new Value.Float(number.doubleValue());
    }
    throw notThis(json, "a number");
  }

  private static Value bool(NativeCall call) throws NativeFailure {
    var json = json(call);
    return Value.bool(switch (json.content().orElse(null)) {
      case Boolean truth -> truth;
      case String word when word.equals("true") || word.equals("false") -> word.equals("true");
      case null, default -> throw notThis(json, "true or false");
    });
  }

  private static Value items(NativeCall call) throws NativeFailure {
    var json = json(call);
    List<?> items = narrow(json, List.class, "an array");
    return Value.Items.ofIndexes(items.size(),
        index -> new Value.Json(Optional.ofNullable(items.get(index)), json.path() + "[" + index + "]"));
  }

  private static Value entries(NativeCall call) throws NativeFailure {
    var json = json(call);
    var entries = new LinkedHashMap<Value, Value>();
    Map<?, ?> fields = narrow(json, Map.class, "an object");
    fields.forEach((name, content) -> entries.put(Value.text(name.toString()), field(json, name.toString(), content)));
    return new Value.Entries(entries);
  }

  private static Value field(Value.Json object, String name, Object content) {
    var step = PLAIN_NAME.matcher(name).matches() ? "." + name : "[\"" + name + "\"]";
    return new Value.Json(Optional.ofNullable(content), object.path() + step);
  }

  private static <T> T narrow(Value.Json json, Class<T> wanted, String described) throws NativeFailure {
    if (!wanted.isInstance(json.content().orElse(null))) {
      throw notThis(json, described);
    }
    return wanted.cast(json.content().orElseThrow());
  }

  private static NativeFailure notThis(Value.Json json, String wanted) {
    var found = switch (json.content().orElse(null)) {
      case null -> "null";
      case String text -> "the string \"" + (text.length() > 40 ? text.substring(0, 39) + "…" : text) + "\"";
      case Boolean truth -> "`" + truth + "`";
      case Number number -> "the number " + number;
      case List<?> list -> "an array";
      case Map<?, ?> map -> "an object";
      case Object other -> other.getClass().getSimpleName();
    };
    return new NativeFailure("The JSON value at `" + json.path() + "`: expected " + wanted + ", found " + found);
  }

  /** Makes each whole number a {@code Long}, or a {@code BigInteger} where 64 bits are too few: no digit is lost. */
  private static final class WholeNumbers extends JsonParserDelegate {
    WholeNumbers(JsonParser parser) {
      super(parser);
    }

    @Override
    public Number getNumberValue() {
      var number = super.getNumberValue();
      return number instanceof Integer small ? (Number) small.longValue() : number;
    }
  }
}

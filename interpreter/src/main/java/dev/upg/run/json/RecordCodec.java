package dev.upg.run.json;

import dev.upg.run.json.JsonField.Written;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a record as a JSON object with a field for each component, and reads it back. An empty {@code Optional} is left out, an
 * {@code Instant} is ISO 8601, a {@code Duration} is milliseconds and its key ends with {@code Ms}. Thread-safe.
 */
public record RecordCodec(boolean lowerCaseEnums, List<Form<?>> forms) {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  /** Reflection makes its answers anew each time it is asked. */
  private static final Map<Class<?>, Shape> SHAPES = new ConcurrentHashMap<>();

  /** A type with a form of its own. */
  public record Form<T>(Class<T> type, Function<T, JsonNode> write, Function<JsonNode, T> read) {
    private JsonNode of(Object value) {
      return write.apply(type.cast(value));
    }
  }

  private record Field(String key, Method accessor, Type type, Written written) {}

  private record Shape(String name, List<Field> fields, Constructor<?> constructor) {}

  /** The records of a sealed interface by their names in JSON. */
  public static <T> Map<String, Class<? extends T>> kinds(Class<T> sealed) {
    return records(sealed).collect(Collectors.toMap(RecordCodec::name, kind -> kind.asSubclass(sealed)));
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(RecordCodec::records)
        : Stream.of(type);
  }

  /** {@code node-started} for {@code NodeStarted}. */
  public static String name(Class<?> kind) {
    return kind.getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  private static Shape shape(Class<?> kind) {
    return SHAPES.computeIfAbsent(kind, any -> {
      var components = List.of(kind.getRecordComponents());
      try {
        return new Shape(name(kind), components.stream().map(RecordCodec::field).toList(),
            kind.getDeclaredConstructor(components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new)));
      } catch (NoSuchMethodException e) {
        throw new IllegalStateException("a record without its constructor: " + kind, e);
      }
    });
  }

  private static Field field(RecordComponent component) {
    var given = Optional.ofNullable(component.getAnnotation(JsonField.class));
    var key = given.map(JsonField::name).filter(name -> !name.isEmpty())
        .orElse(component.getName() + (component.getType() == Duration.class ? "Ms" : ""));
    return new Field(key, component.getAccessor(), component.getGenericType(),
        given.map(JsonField::written).orElse(Written.ALWAYS));
  }

  /** @param kindKey the first field, which holds the record's name */
  public ObjectNode write(String kindKey, Object record) {
    return addFields(JSON.objectNode().put(kindKey, shape(record.getClass()).name()), record);
  }

  public ObjectNode addFields(ObjectNode json, Object record) {
    var last = JSON.objectNode();
    for (var field : shape(record.getClass()).fields()) {
      var value = component(record, field);
      if (field.written() == Written.ALWAYS && !value.equals(Optional.empty())) {
        json.set(field.key(), node(value));
      } else if (field.written() == Written.IF_SET && !List.of(false, 0, "", List.of()).contains(value)) {
        last.set(field.key(), node(value));
      }
    }
    return json.setAll(last);
  }

  private static Object component(Object record, Field field) {
    try {
      return field.accessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("can't read " + field.accessor(), e);
    }
  }

  private JsonNode node(Object value) {
    return switch (value) {
      case String text -> JSON.stringNode(text);
      case Integer number -> JSON.numberNode(number);
      case Long number -> JSON.numberNode(number);
      case Boolean bool -> JSON.booleanNode(bool);
      case Instant at -> JSON.stringNode(at.toString());
      case Duration length -> JSON.numberNode(length.toMillis());
      case Enum<?> constant when form(constant.getClass()).isEmpty() ->
        JSON.stringNode(lowerCaseEnums ? constant.name().toLowerCase(Locale.ROOT) : constant.name());
      case Optional<?> optional -> node(optional.orElseThrow());
      case List<?> items -> JSON.arrayNode().addAll(items.stream().map(this::node).toList());
      case Map<?, ?> entries -> {
        var object = JSON.objectNode();
        entries.forEach((key, entry) -> object.set((String) key, node(entry)));
        yield object;
      }
      default ->
        form(value.getClass()).map(form -> form.of(value)).orElseGet(() -> addFields(JSON.objectNode(), value));
    };
  }

  private Optional<Form<?>> form(Class<?> kind) {
    return forms.stream().filter(form -> form.type().isAssignableFrom(kind)).findFirst();
  }

  /**
   * Fields that the record doesn't have are ignored.
   *
   * @throws IllegalArgumentException when a field is missing or malformed
   */
  public <T> T read(JsonNode json, Class<T> kind) {
    var shape = shape(kind);
    var values = shape.fields().stream().map(field -> value(json.path(field.key()), field.type(), field)).toArray();
    try {
      return kind.cast(shape.constructor().newInstance(values));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("can't make a " + kind + " of " + json, e);
    }
  }

  private Object value(JsonNode json, Type type, Field field) {
    if (type instanceof ParameterizedType generic) {
      return container(json, generic, field);
    }
    if (json.isMissingNode() && field.written() == Written.ALWAYS) {
      throw new IllegalArgumentException("`" + field.key() + "` is missing");
    }
    try {
      return switch ((Class<?>) type) {
        case Class<?> kind when kind == String.class -> json.asString();
        case Class<?> kind when kind == int.class || kind == Integer.class -> json.asInt();
        case Class<?> kind when kind == long.class -> json.asLong();
        case Class<?> kind when kind == boolean.class || kind == Boolean.class -> json.asBoolean();
        case Class<?> kind when kind == Instant.class -> Instant.parse(json.asString());
        case Class<?> kind when kind == Duration.class -> Duration.ofMillis(json.asLong());
        case Class<?> kind when kind.isEnum() && form(kind).isEmpty() ->
          Arrays.stream(kind.getEnumConstants()).filter(one -> node(one).equals(json))
              .findFirst().orElseThrow(() -> new IllegalArgumentException("`" + field.key() + "` can't be " + json));
        case Class<?> kind -> form(kind).<Object>map(form -> form.read().apply(json)).orElseGet(() -> read(json, kind));
      };
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("`" + field.key() + "` is not a timestamp", e);
    }
  }

  private Object container(JsonNode json, ParameterizedType type, Field field) {
    var element = List.of(type.getActualTypeArguments()).getLast();
    if (type.getRawType() == Optional.class) {
      return json.isMissingNode() ? Optional.empty() : Optional.of(value(json, element, field));
    }
    if (type.getRawType() == List.class) {
      return json.valueStream().map(item -> value(item, element, field)).toList();
    }
    var entries = new LinkedHashMap<String, Object>();
    json.properties().forEach(entry -> entries.put(entry.getKey(), value(entry.getValue(), element, field)));
    return entries;
  }
}

package dev.upg.language.value;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A value of the language; immutable. */
public sealed interface Value {
  record Bool(boolean value) implements Value {}

  record Int(long value) implements Value {}

  record Float(double value) implements Value {
    public Float {
      // There is one zero: it compares and shows without a sign.
      value = value == 0 ? 0.0 : value;
    }
  }

  /** A string or a path. */
  record Str(String value) implements Value {}

  record Time(Duration value) implements Value {}

  record Size(long bytes) implements Value {}

  /** {@code 25} for 25 %. */
  record Percent(BigDecimal value) implements Value {
    @Override
    public boolean equals(Object other) {
      return other instanceof Percent that && value.compareTo(that.value) == 0;
    }

    @Override
    public int hashCode() {
      return value.stripTrailingZeros().hashCode();
    }
  }

  record VersionNumber(Version value) implements Value {}

  /** Never part of a text; its {@code toString} hides it. */
  record Secret(String value) implements Value {
    @Override
    public String toString() {
      return "<hidden>";
    }
  }

  /**
   * A node of the inventory, or this machine; two are the same when their names are.
   *
   * @param host its address or host name in the inventory
   * @param become the user that commands run as unless they say otherwise
   * @param variables those the playbook's inventory block declares
   */
  record NodeRef(String name, String host, Optional<String> become, Map<String, Value> variables)
      implements
        Value {
    /** The control machine. No inventory can have this name. */
    public static final String THIS_MACHINE = "this machine";

    public static NodeRef thisMachine() {
      return new NodeRef(THIS_MACHINE, "localhost", Optional.empty(), Map.of());
    }

    public NodeRef {
      variables = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(variables));
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof NodeRef that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }
  }

  record Items(List<Value> values) implements Value {
    public Items {
      if (!(values instanceof LongList)) {
        values = values.size() < LongList.SHORTEST ? List.copyOf(values) : new LongList(List.copyOf(values));
      }
    }

    /** Those of {@link String#lines}. */
    public static Items ofLines(String text) {
      return new Items(new LongList(new TextLines(text)));
    }

    /** A list whose items are made when they are used. {@code item} must be pure. */
    public static Items ofIndexes(int size, IntFunction<Value> item) {
      return new Items(new LongList(new AbstractList<>() {
        @Override
        public Value get(int index) {
          return item.apply(index);
        }

        @Override
        public int size() {
          return size;
        }
      }));
    }

    public static Items ofTexts(List<String> texts) {
      return new Items(texts.stream().<Value>map(Str::new).toList());
    }
  }

  record Entries(Map<Value, Value> values) implements Value {
    public Entries {
      values = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }
  }

  /** @param type its name, for messages */
  record Fields(String type, Map<String, Value> values) implements Value {
    public Fields {
      values = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }
  }

  /**
   * What came from outside and hasn't been told apart.
   *
   * @param content String, Boolean, Long, BigInteger beyond 64 bits, Double, List, Map, or empty for null
   * @param path where in its document: {@code $.details.address}
   */
  record Json(Optional<Object> content, String path) implements Value {
    /** The same content is the same value, wherever it was found. */
    @Override
    public boolean equals(Object other) {
      return other instanceof Json that && content.equals(that.content);
    }

    @Override
    public int hashCode() {
      return content.hashCode();
    }
  }

  /** {@code none}. */
  record None() implements Value {}

  /** The value of something that gives nothing back. */
  record Nothing() implements Value {}

  /** A lambda with what it saw where it was written. */
  non-sealed interface Function extends Value {
    Value apply(List<Value> arguments);
  }

  Value NONE = new None();
  Value NOTHING = new Nothing();

  static Value bool(boolean value) {
    return new Bool(value);
  }

  static Value text(String value) {
    return new Str(value);
  }

  /** The text of a value as {@code ${…}} writes it. */
  default String show() {
    return Show.text(this);
  }

  /** The same with a string in the place of each secret. It must be masked before it is shown or stored. */
  default Value revealed() {
    return mapped(part -> part instanceof Secret(var secret) ? text(secret) : part);
  }

  /** This value and all that it contains. A node's variables aren't included. */
  default Stream<Value> parts() {
    Stream<Value> inside = switch (this) {
      case Items items -> items.values().stream();
      case Entries entries -> Stream.concat(entries.values().keySet().stream(), entries.values().values().stream());
      case Fields fields -> fields.values().values().stream();
      default -> Stream.empty();
    };
    return Stream.concat(Stream.of(this), inside.flatMap(Value::parts));
  }

  /** Whether it is a node other than this machine, which has no server and gets no turn. */
  default boolean isInventoryNode() {
    return this instanceof NodeRef node && !node.name().equals(NodeRef.THIS_MACHINE);
  }

  /** The inventory's nodes among its {@link #parts}. */
  default List<NodeRef> nodes() {
    return parts().filter(Value::isInventoryNode).map(NodeRef.class::cast).toList();
  }

  /** The same with each of its {@link #parts} replaced, the innermost first. */
  default Value mapped(UnaryOperator<Value> change) {
    return change.apply(switch (this) {
      case Items items -> new Items(items.values().stream().map(item -> item.mapped(change)).toList());
      case Entries entries -> {
        var now = new LinkedHashMap<Value, Value>();
        entries.values().forEach((key, item) -> now.put(key.mapped(change), item.mapped(change)));
        yield new Entries(now);
      }
      case Fields fields -> {
        var now = new LinkedHashMap<>(fields.values());
        now.replaceAll((name, item) -> item.mapped(change));
        yield new Fields(fields.type(), now);
      }
      default -> this;
    });
  }
}

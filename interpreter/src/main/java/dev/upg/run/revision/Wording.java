package dev.upg.run.revision;

import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a part of a program says, without its layout and comments: equal texts mean the same. */
public final class Wording {
  /** Their values when they are absent. Journals have fingerprints of commands from before these clauses. */
  private static final Map<String, Object> LATER_CLAUSES = Map.of("retry", Optional.empty(), "isSecret", false);

  private final boolean withBlocks;
  private final StringBuilder text = new StringBuilder();
  private final List<Expression.Call> calls = new ArrayList<>();
  private boolean hasCommand;

  private Wording(Object part, boolean withBlocks) {
    this.withBlocks = withBlocks;
    read(part);
  }

  public static String of(Object part) {
    return new Wording(part, true).text.toString();
  }

  /** The same without what stands in blocks. */
  static String head(Node node) {
    return new Wording(node, false).text.toString();
  }

  /** The calls of a statement itself, not those in its blocks. */
  static List<Expression.Call> calls(Node node) {
    return new Wording(node, false).calls;
  }

  /** What is done in the blocks of a statement: the wordings of its commands and calls that stand on a line of their own. */
  static Set<String> done(Statement statement) {
    return Children.all(statement, Statement.class).stream()
        .filter(inner -> inner != statement && (inner instanceof Statement.Evaluate || inner instanceof Statement.Let))
        .map(Wording::of).collect(Collectors.toSet());
  }

  /** Whether a statement itself asks or changes anything, or calls something that may. */
  static boolean acts(Node node) {
    var wording = new Wording(node, false);
    return wording.hasCommand || !wording.calls.isEmpty();
  }

  private void read(Object part) {
    switch (part) {
      case Span layout -> {
      }
      case Block block when !withBlocks -> text.append("{}");
      case Optional<?> optional -> {
        text.append('?');
        optional.ifPresent(this::read);
      }
      case List<?> items -> {
        text.append('[');
        items.forEach(this::read);
        text.append(']');
      }
      case Record record -> {
        if (record instanceof Expression.Call call) {
          calls.add(call);
        }
        hasCommand |= record instanceof Expression.RemoteCommand;
        text.append(record.getClass().getSimpleName()).append('(');
        for (var component : record.getClass().getRecordComponents()) {
          var value = value(record, component);
          if (!value.equals(LATER_CLAUSES.get(component.getName()))) {
            read(value);
          }
        }
        text.append(')');
      }
      default -> {
        var plain = part.toString();
        text.append(plain.length()).append(':').append(plain);
      }
    }
  }

  private static Object value(Record record, RecordComponent component) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a component that can't be read: " + component, e);
    }
  }
}

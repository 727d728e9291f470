package dev.upg.inventory.jinja;

import dev.upg.grammar.JinjaParser.BlockContext;
import dev.upg.grammar.JinjaParser.CommentContext;
import dev.upg.grammar.JinjaParser.ForContext;
import dev.upg.grammar.JinjaParser.IfContext;
import dev.upg.grammar.JinjaParser.OutputContext;
import dev.upg.grammar.JinjaParser.RawContext;
import dev.upg.grammar.JinjaParser.SetContext;
import dev.upg.grammar.JinjaParser.TextContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Renders templates. */
public final class Jinja {
  /**
   * What a template can read, by name.
   *
   * @param values as {@link Python} has them, or {@link Undefined}
   */
  public record Variables(Function<String, Object> values, Function<String, Optional<String>> environment) {}

  private final Map<String, BlockContext> templates = new HashMap<>();

  /**
   * The value of the template's only expression, or else its text.
   *
   * @throws TemplateFailure if it has none
   */
  public Object render(String template, Variables variables) {
    var parts = new ArrayList<>();
    try {
      block(templates.computeIfAbsent(template, Syntax::parse),
          new Expressions(variables, new HashMap<>(), new AtomicLong()),
          parts);
    } catch (ArithmeticException e) {
      throw new TemplateFailure("divides by zero, or has a number out of range");
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new TemplateFailure("has an invalid or unsupported argument or regular expression");
    }
    if (parts.size() == 1 && !(parts.getFirst() instanceof String)) {
      return parts.getFirst();
    }
    parts.removeIf(Python.NONE::equals);
    var text = Python.join(parts, "");
    // Ansible restores the newlines that Jinja drops at the end.
    return text + "\n".repeat(Math.max(0, finalNewlines(template) - finalNewlines(text)));
  }

  private static int finalNewlines(String text) {
    return text.length() - text.replaceFirst("(?<!\n)\n+\\z", "").length();
  }

  /** The message doesn't quote the template, which may be a password with braces in it. */
  static TemplateFailure invalid() {
    return new TemplateFailure("has invalid or unsupported syntax");
  }

  private static void block(BlockContext block, Expressions scope, List<Object> parts) {
    for (var piece : block.piece()) {
      switch (piece) {
        case TextContext text -> parts.add(text.getText());
        case RawContext raw -> raw.TEXT().forEach(text -> parts.add(text.getText()));
        case CommentContext comment -> {
        }
        case OutputContext output -> {
          var value = scope.value(output.expression());
          parts.add(value.equals(Undefined.NO_ELSE) ? "" : Python.defined(value));
        }
        case IfContext choice -> IntStream.range(0, choice.block().size())
            .filter(i -> i == choice.expression().size() || Python.truth(scope.value(choice.expression(i)))).findFirst()
            .ifPresent(i -> block(choice.block(i), scope, parts));
        case ForContext loop -> loop(loop, scope, parts);
        case SetContext set when set.NAME().size() == 1 ->
          scope.locals().put(set.NAME(0).getText(), scope.value(set.expression()));
        case SetContext set -> throw Jinja.invalid();
        default ->
          throw TemplateFailure.unsupported("`{% " + piece.start.getText().replaceFirst("[-+{%\\s]+", "") + " %}`");
      }
    }
    Python.limit(parts.size());
  }

  private static void loop(ForContext loop, Expressions scope, List<Object> parts) {
    if (loop.ELSE_TAG() != null) {
      throw TemplateFailure.unsupported("`else` in a loop");
    }
    var names = loop.NAME();
    var turns = new ArrayList<Expressions>();
    for (var item : Python.items(scope.value(loop.operation()))) {
      var turn = scope.inner();
      for (int i = 0; i < names.size(); i++) {
        turn.locals().put(names.get(i).getText(), names.size() == 1 ? item : Python.item(item, (long) i));
      }
      if (loop.expression() == null || Python.truth(turn.value(loop.expression()))) {
        turns.add(turn);
      }
    }
    for (int i = 0; i < turns.size(); i++) {
      turns.get(i).locals().put("loop",
          Map.of("index", i + 1L, "index0", (long) i, "first", i == 0, "last", i == turns.size() - 1,
              "length", (long) turns.size()));
      block(loop.block(0), turns.get(i), parts);
    }
  }
}

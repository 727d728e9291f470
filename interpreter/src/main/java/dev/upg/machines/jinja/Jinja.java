package dev.upg.machines.jinja;

import jinjava.de.odysseus.el.tree.impl.ast.AstChoice;
import jinjava.de.odysseus.el.tree.impl.ast.AstNode;
import jinjava.de.odysseus.el.tree.impl.ast.AstNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders templates. Jinjava is loaded with this class. */
public final class Jinja {
  /** What a template can read. */
  public interface Variables {
    /** A value as {@link Python} has them, or {@link Undefined}. */
    Object get(String name);

    Optional<String> environment(String name);
  }

  private static final Pattern FOR = Pattern.compile("(?s)(\\w+(?:\\s*,\\s*\\w+)*)\\s+in\\b(.+)");
  private static final Pattern SET = Pattern.compile("(?s)(\\w+)\\s*=(.+)");

  private final Map<String, List<Piece>> templates = new HashMap<>();
  private final Map<String, AstNode> expressions = new HashMap<>();

  /**
   * The value of the template's only expression, or else its text.
   *
   * @throws TemplateFailure if it has none
   */
  public Object render(String template, Variables variables) {
    var parts = new ArrayList<>();
    try {
      block(templates.computeIfAbsent(template, Piece::parse), new Expressions(variables, new HashMap<>()),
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
    return text.length() - text.replaceFirst("\n+\\z", "").length();
  }

  /** The message doesn't quote the template, which may be a password with braces in it. */
  static TemplateFailure invalid() {
    return new TemplateFailure("has invalid or unsupported syntax");
  }

  private AstNode expression(String text) {
    return expressions.computeIfAbsent(text, ExpressionParser::parse);
  }

  private void block(List<Piece> pieces, Expressions scope, List<Object> parts) {
    pieces.forEach(piece -> piece(piece, scope, parts));
    Python.limit(parts.size());
  }

  private void piece(Piece tag, Expressions scope, List<Object> parts) {
    switch (tag.kind()) {
      case Piece.TEXT -> Optional.of(tag.text()).filter(text -> !text.isEmpty()).ifPresent(parts::add);
      case Piece.OUTPUT -> {
        var value = scope.value(expression(tag.text()));
        parts.add(value.equals(Undefined.NO_ELSE) ? "" : Python.defined(value));
      }
      case "if" -> block(branch(tag, scope), scope, parts);
      case "for" -> loop(tag, scope, parts);
      case "raw" -> block(tag.body(), scope, parts);
      case "set" -> {
        var head = head(SET, tag);
        scope.locals().put(head.group(1), scope.value(expression(head.group(2))));
      }
      default -> throw TemplateFailure.unsupported("`{% " + tag.kind() + " %}`");
    }
  }

  private List<Piece> branch(Piece tag, Expressions scope) {
    var chosen = new ArrayList<Piece>();
    boolean holds = Python.truth(scope.value(expression(tag.text())));
    for (var next : tag.body()) {
      if (next.kind().matches("elif|else")) {
        if (holds) {
          break;
        }
        holds = next.kind().equals("else") || Python.truth(scope.value(expression(next.text())));
      } else if (holds) {
        chosen.add(next);
      }
    }
    return chosen;
  }

  private void loop(Piece tag, Expressions scope, List<Object> parts) {
    if (tag.body().stream().anyMatch(node -> node.kind().equals("else"))) {
      throw TemplateFailure.unsupported("`else` in a loop");
    }
    var head = head(FOR, tag);
    var names = head.group(1).split("\\s*,\\s*", -1);
    var over = expression(head.group(2)).getChild(0);
    boolean filtered = over instanceof AstChoice && over.getChild(2) instanceof AstNull;
    var turns = new ArrayList<Expressions>();
    for (var item : Python.items(scope.value(filtered ? over.getChild(1) : over))) {
      var turn = new Expressions(scope.variables(), new HashMap<>(scope.locals()));
      for (int i = 0; i < names.length; i++) {
        turn.locals().put(names[i], names.length == 1 ? item : Python.item(item, (long) i));
      }
      if (!filtered || Python.truth(turn.value(over.getChild(0)))) {
        turns.add(turn);
      }
    }
    for (int i = 0; i < turns.size(); i++) {
      turns.get(i).locals().put("loop",
          Map.of("index", i + 1L, "index0", (long) i, "first", i == 0, "last", i == turns.size() - 1,
              "length", (long) turns.size()));
      block(tag.body(), turns.get(i), parts);
    }
  }

  private static Matcher head(Pattern form, Piece tag) {
    return Optional.of(form.matcher(tag.text().strip())).filter(Matcher::matches).orElseThrow(Jinja::invalid);
  }
}

package dev.upg.machines.jinja;

import com.hubspot.jinjava.Jinjava;
import com.hubspot.jinjava.JinjavaConfig;
import com.hubspot.jinjava.LegacyOverrides;
import com.hubspot.jinjava.interpret.JinjavaInterpreter;
import com.hubspot.jinjava.tree.Node;
import com.hubspot.jinjava.tree.TagNode;
import com.hubspot.jinjava.tree.parse.ExpressionToken;
import com.hubspot.jinjava.tree.parse.TextToken;
import jinjava.de.odysseus.el.tree.impl.ast.AstChoice;
import jinjava.de.odysseus.el.tree.impl.ast.AstNode;
import jinjava.de.odysseus.el.tree.impl.ast.AstNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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

  private static final Pattern OUTSIDE = Pattern.compile("(?s)\\{%-?\\s*raw\\b.*?endraw|\\{%.*?%}|\\{#.*?#}|\\{\\{");
  private static final Pattern INSIDE = Pattern.compile("'[^']*'|\"[^\"]*\"");
  private static final Pattern FOR = Pattern.compile("(?s)(\\w+(?:\\s*,\\s*\\w+)*)\\s+in\\b(.+)");
  private static final Pattern SET = Pattern.compile("(?s)(\\w+)\\s*=(.+)");

  private final Jinjava jinjava = new Jinjava(JinjavaConfig.newBuilder().withTrimBlocks(true)
      .withLegacyOverrides(LegacyOverrides.newBuilder().withUseNaturalOperatorPrecedence(true)
          .withParseWhitespaceControlStrictly(true).withUseTrimmingForNotesAndExpressions(true).build())
      .build());
  private final Map<String, Node> templates = new HashMap<>();
  private final Map<String, AstNode> expressions = new HashMap<>();

  /**
   * The value of the template's only expression, or else its text.
   *
   * @throws TemplateFailure if it has none
   */
  public Object render(String template, Variables variables) {
    var parts = new ArrayList<>();
    try {
      block(templates.computeIfAbsent(template, this::parse).getChildren(), new Expressions(variables, new HashMap<>()),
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

  private Node parse(String template) {
    return parsing(interpreter -> interpreter.parse(spaced(template.replaceFirst("\n\\z", ""))));
  }

  /** Adds a space after each map, because Jinjava takes the two braces that close nested maps for the end of the expression. */
  private static String spaced(String template) {
    var result = new StringBuilder();
    int depth = 0;
    for (int at = 0; at < template.length();) {
      var matcher = (depth == 0 ? OUTSIDE : INSIDE).matcher(template).region(at, template.length());
      var token = matcher.lookingAt() ? matcher.group() : template.substring(at, at + 1);
      at += token.length();
      result.append(token).append(depth > 2 && token.equals("}") ? " " : "");
      if (depth > 0 || token.equals("{{")) {
        depth += token.startsWith("{") ? token.length() : token.equals("}") ? -1 : 0;
      }
    }
    return result.toString();
  }

  private AstNode expression(String text) {
    return expressions.computeIfAbsent(text, any -> parsing(interpreter -> ExpressionParser.parse(text)));
  }

  /** Jinjava's parsers take their settings from the thread's interpreter, and throw several kinds of unchecked exceptions. */
  private <T> T parsing(Function<JinjavaInterpreter, T> parser) {
    try (var current = JinjavaInterpreter.closeablePushCurrent(jinjava.newInterpreter()).get()) {
      return Optional.of(parser.apply(current.value())).filter(any -> current.value().getErrorsCopy().isEmpty())
          .orElseThrow();
    } catch (RuntimeException e) {
      throw invalid();
    }
  }

  private void block(List<Node> nodes, Expressions scope, List<Object> parts) {
    for (var node : nodes) {
      if (node instanceof TagNode tag) {
        tag(tag, scope, parts);
      } else if (node.getMaster() instanceof ExpressionToken token) {
        // Ansible takes a backslash literally here, but not in a tag.
        var value = scope.value(expression(token.getExpr().replace("\\", "\\\\")));
        parts.add(value.equals(Undefined.NO_ELSE) ? "" : Python.defined(value));
      } else if (node.getMaster() instanceof TextToken token && !token.output().isEmpty()) {
        parts.add(token.output());
      }
      Python.limit(parts.size());
    }
  }

  private void tag(TagNode tag, Expressions scope, List<Object> parts) {
    switch (tag.getName()) {
      case "if" -> block(branch(tag, scope), scope, parts);
      case "for" -> loop(tag, scope, parts);
      case "raw" -> block(tag.getChildren(), scope, parts);
      case "set" -> {
        var head = head(SET, tag);
        scope.locals().put(head.group(1), scope.value(expression(head.group(2))));
      }
      default -> throw TemplateFailure.unsupported("`{% " + tag.getName() + " %}`");
    }
  }

  private List<Node> branch(TagNode tag, Expressions scope) {
    var chosen = new ArrayList<Node>();
    boolean holds = Python.truth(scope.value(expression(tag.getHelpers())));
    for (var node : tag.getChildren()) {
      if (node instanceof TagNode next && next.getName().matches("elif|else")) {
        if (holds) {
          break;
        }
        holds = next.getName().equals("else") || Python.truth(scope.value(expression(next.getHelpers())));
      } else if (holds) {
        chosen.add(node);
      }
    }
    return chosen;
  }

  private void loop(TagNode tag, Expressions scope, List<Object> parts) {
    if (tag.getChildren().stream().anyMatch(node -> node.getName().equals("else"))) {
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
      block(tag.getChildren(), turns.get(i), parts);
    }
  }

  private static Matcher head(Pattern form, TagNode tag) {
    return Optional.of(form.matcher(tag.getHelpers().strip())).filter(Matcher::matches).orElseThrow(Jinja::invalid);
  }
}

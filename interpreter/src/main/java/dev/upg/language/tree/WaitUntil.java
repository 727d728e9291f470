package dev.upg.language.tree;

import dev.upg.language.source.Span;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * {@code wait until C [N times] [every D] timeout D [as "text"] [repeating [every D] { … }] [else { … }]}.
 *
 * @param times how many polls in a row must find C true; 1 when not given
 * @param timeout absent only in a program with errors: the checker asks for it
 */
public record WaitUntil(Span span, Expression condition, Optional<Expression> times, Optional<Expression> every,
    Optional<Expression> timeout, Optional<Expression.Template> text, Optional<Repeating> repeating,
    Optional<Block> otherwise) implements Statement {

  /** The nudge, issued at once and then on its own interval. */
  public record Repeating(Optional<Expression> every, Block body) {}

  /** The calls in the text that the condition makes too, each with its counterpart there. They aren't evaluated again. */
  public Map<Expression, Expression> repeatedCalls() {
    var made = new HashMap<String, Expression>();
    calls(condition, call -> made.putIfAbsent(spelling(call), call));
    var repeated = new IdentityHashMap<Expression, Expression>();
    text.ifPresent(template -> calls(template,
        call -> Optional.ofNullable(made.get(spelling(call))).ifPresent(same -> repeated.put(call, same))));
    return repeated;
  }

  /** A call in a lambda has no single value. */
  private static void calls(Node node, Consumer<Expression> each) {
    if (node instanceof Expression.Call call) {
      each.accept(call);
    }
    if (!(node instanceof Expression.Lambda)) {
      Children.each(node, child -> calls(child, each));
    }
  }

  private static String spelling(Expression call) {
    return call.span().text().replaceAll("\\s*\\n\\s*", "");
  }
}

package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.type.Signature;
import dev.upg.language.value.Value;
import dev.upg.run.effect.CommandEffect;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The recent results of the library's parsers, so that a large response is converted once however many checks read it. A parser is a {@code fun} whose
 * only argument is a whole JSON document, or a long output. Thread-safe.
 */
public final class ParsedResponses {
  /** For each parser, so that the responses of several servers don't replace each other. */
  private static final int KEPT = 8;
  private static final int LONG_OUTPUT = 1024;

  private record Parsed(Value response, Value result) {}

  private final Map<CheckedFunction, Deque<Parsed>> recent = new HashMap<>();

  ParsedResponses() {}

  static boolean isParser(CheckedFunction function, List<Value> arguments) {
    return arguments.size() == 1 && isResponse(arguments.getFirst())
        && function.signature().kind() == Signature.Kind.FUN && LibrarySource.contains(function.declaration().span());
  }

  private static boolean isResponse(Value value) {
    return switch (value) {
      case Value.Json json -> json.path().equals("$");
      case Value.Str text -> text.value().length() >= LONG_OUTPUT;
      case Value.Fields result -> result.type().equals(CommandEffect.RESULT)
          && result.values().get("stdout") instanceof Value.Str output && isResponse(output);
      default -> false;
    };
  }

  /** Returns the known result, or parses. A failure isn't remembered. */
  Value get(CheckedFunction parser, Value response, Supplier<Value> parse) {
    var known = find(parser, response);
    if (known.isPresent()) {
      return known.get();
    }
    var result = parse.get();
    add(parser, new Parsed(response, result));
    return result;
  }

  private synchronized Optional<Value> find(CheckedFunction parser, Value response) {
    return resultsOf(parser).stream().filter(parsed -> isSame(parsed.response(), response)).map(Parsed::result)
        .findFirst();
  }

  /** Two documents that differ only in the order of their fields are equal, but may give other results. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(Value one, Value other) {
    if (one instanceof Value.Json document && other instanceof Value.Json second) {
      return document.content().orElse(null) == second.content().orElse(null);
    }
    if (one instanceof Value.Fields result && other instanceof Value.Fields second) {
      return Stream.of("code", "stdout", "stderr")
          .allMatch(field -> Objects.equals(result.values().get(field), second.values().get(field)));
    }
    return one.equals(other);
  }

  private synchronized void add(CheckedFunction parser, Parsed parsed) {
    var results = resultsOf(parser);
    results.addFirst(parsed);
    if (results.size() > KEPT) {
      results.removeLast();
    }
  }

  private Deque<Parsed> resultsOf(CheckedFunction parser) {
    return recent.computeIfAbsent(parser, absent -> new ArrayDeque<>());
  }
}

package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;
import dev.upg.language.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The recent results of each {@code fun} of the library, so that a large response is converted and compared once however many checks read it. A
 * call with {@linkplain SameValues the same} arguments gets the same object, so a function that is given that result has its own reused, too.
 * Thread-safe.
 */
public final class RecentResults {
  /** For each function, so that the calls for several servers don't replace each other. */
  private static final int KEPT = 12;

  /** @param reason the elements that decided the value; null unless a watched condition made the call */
  private record Result(List<Value> arguments, Value value, Watched.@Nullable Reason reason) {}

  private static final class History {
    private final @Nullable Result[] results = new Result[KEPT];
    private int next;

    synchronized @Nullable Result find(List<Value> arguments) {
      for (int age = 1; age <= KEPT; age++) {
        var result = results[(next + KEPT - age) % KEPT];
        if (result == null || SameValues.all(result.arguments(), arguments)) {
          return result;
        }
      }
      return null;
    }

    synchronized void add(Result result) {
      results[next] = result;
      next = (next + 1) % KEPT;
    }
  }

  private final Map<CheckedFunction, Optional<History>> histories = new ConcurrentHashMap<>();

  RecentResults() {}

  /** Returns the known result, or evaluates the body. A failure isn't remembered. */
  Value get(CheckedFunction function, List<Value> arguments, Expression.Call call, Frame frame, Supplier<Value> body) {
    var history = histories
        .computeIfAbsent(function, absent -> isReusable(absent) ? Optional.of(new History()) : Optional.empty())
        .orElse(null);
    if (history == null) {
      return body.get();
    }
    var watched = frame.watched().orElse(null);
    var known = history.find(arguments);
    if (known != null && watched == null) {
      return known.value();
    }
    if (known != null && watched != null && known.reason() != null) {
      watched.tell(call, known.reason());
      return known.value();
    }
    var computed = body.get();
    var value = known == null ? computed : known.value();
    history.add(new Result(arguments, value, watched == null ? null : watched.reasonOf(call)));
    return value;
  }

  /**
   * A lambda may probe, and a user's function may {@code say} something, also when an interface calls it. Which elements a condition names for a
   * {@code bool} depends on the value that it needs.
   */
  private static boolean isReusable(CheckedFunction function) {
    var signature = function.signature();
    return signature.kind() == Signature.Kind.FUN && signature.result() != Type.Simple.BOOL
        && LibrarySource.contains(function.module().host().unit().span()) && signature.parameters().stream()
            .noneMatch(parameter -> Types.holds(parameter.type(), Type.FunctionOf.class::isInstance));
  }
}

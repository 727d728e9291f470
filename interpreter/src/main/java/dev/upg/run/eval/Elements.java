package dev.upg.run.eval;

import dev.upg.language.diagnostic.Names;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.OnResume;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.NativeFailure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * One call of a function that asks about each element of a list, in a condition that is watched: keeps the names of those for which the
 * answer was yes, and was no. Of one thread.
 */
public final class Elements {
  /** So many are named. */
  static final int NAMED = 10;
  private static final int LONGEST = 60;
  /** {@code all} and {@code any} end at the element that decides; the others are asked for so long, to be named, too. */
  private static final Duration REST = Duration.ofSeconds(10);
  private static final Set<String> FUNCTIONS = Set.of("list.all", "list.any", "list.count", "list.where");

  private final Watched watched;
  private final Expression.Call call;
  private final Expression.Lambda lambda;
  private final List<String> yes = new ArrayList<>();
  private final List<String> no = new ArrayList<>();

  private Elements(Watched watched, Expression.Call call, Expression.Lambda lambda) {
    this.watched = watched;
    this.call = call;
    this.lambda = lambda;
  }

  /** Whether a function asks about each element. */
  public static boolean areAskedBy(String function) {
    return FUNCTIONS.contains(function);
  }

  /** The first names, and how many more there are. */
  static String named(List<String> names, int count) {
    var shown = String.join(", ", names.subList(0, Math.min(NAMED, names.size())));
    return count > NAMED ? shown + Names.more(count - NAMED) : shown;
  }

  /** Empty unless each of them has a name. */
  private static String named(List<String> names) {
    return names.contains("") ? "" : named(names, names.size());
  }

  /** Those that {@link #named} tells, without what is told of them. */
  static List<String> names(String named) {
    return Arrays.stream(named.split(", ")).map(name -> name.replaceFirst(" \\(.*", "")).toList();
  }

  /** Calls such a function with a list and a lambda. */
  static Value ask(String function, NativeFunction java, Value.Items list, Expression.Call call,
      Expression.Lambda lambda, AskedAhead ahead, Frame frame) throws NativeFailure, InterruptedException {
    var watched = frame.watched().orElseThrow();
    var elements = new Elements(watched, call, lambda);
    var heard = elements.heard(ahead.inOrder(lambda, frame), frame);
    var value = java.call(new NativeCall(List.of(list, heard), frame, call.span(), OnResume.ASK));
    if (watched.isAgainst(call, value)) {
      elements.askRest(list.values(), ahead, frame);
    }
    watched.tell(call, elements.reason(function, value));
    return value;
  }

  private Value.Function heard(Value.Function function, Frame frame) {
    return arguments -> watched.element(call, lambda.body(), () -> function.apply(arguments),
        (isTrue, inside) -> (isTrue ? yes : no).add(name(arguments.getFirst(), inside, frame)));
  }

  /** One that can't be asked is as bad as the one that decided. */
  private void askRest(List<Value> items, AskedAhead ahead, Frame frame) {
    var clock = frame.clock();
    var end = clock.awake().plus(REST);
    var bad = !yes.isEmpty() && no.isEmpty() ? yes : no;
    var heard = heard(ahead.inOrder(lambda, frame.unrecorded().until(end)), frame);
    for (var item : items.subList(yes.size() + no.size(), items.size())) {
      if (!hasName(item) || !clock.awake().isBefore(end) || !ahead.isNextKnownBefore(end)) {
        return;
      }
      try {
        heard.apply(List.of(item));
      } catch (Failure failure) {
        frame.stopping().checkpoint(frame);
        bad.add(name(item, "can't be checked", frame));
      }
    }
  }

  private Watched.Reason reason(String function, Value value) {
    boolean isTrue = Value.bool(true).equals(value);
    return switch (function) {
      case "list.all" -> new Watched.Reason(isTrue ? "" : named(no), "");
      case "list.any" -> isTrue ? new Watched.Reason("", named(yes)) : new Watched.Reason(named(no), "");
      default -> new Watched.Reason(named(no), named(yes));
    };
  }

  private static boolean hasName(Value element) {
    return element instanceof Value.NodeRef || element instanceof Value.Str;
  }

  private static String name(Value element, String inside, Frame frame) {
    if (!hasName(element)) {
      return inside;
    }
    var name = frame.reporter().excerpt(element.show(), LONGEST);
    return inside.isEmpty() ? name : name + " (" + inside + ")";
  }
}

package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.eval.Arithmetic;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Module {@code list}. */
final class ListNatives {
  /** A list that is longer is a mistake, found before the memory is full. */
  private static final int LONGEST = 10_000_000;

  private ListNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("list.map", call -> new Value.Items(call.list(0).stream().map(item -> apply(call, item)).toList()));
    natives.put("list.flat_map", ListNatives::flatMap);
    natives.put("list.where", call -> new Value.Items(call.list(0).stream().filter(item -> test(call, item)).toList()));
    natives.put("list.any", call -> Value.bool(call.list(0).stream().anyMatch(item -> test(call, item))));
    natives.put("list.all", call -> Value.bool(call.list(0).stream().allMatch(item -> test(call, item))));
    natives.put("list.count", call -> new Value.Int(call.list(0).stream().filter(item -> test(call, item)).count()));
    natives.put("list.size", call -> new Value.Int(call.list(0).size()));
    natives.put("list.is_empty", call -> Value.bool(call.list(0).isEmpty()));
    natives.put("list.sum", ListNatives::sum);
    natives.put("list.min", call -> call.list(0).stream().min(Arithmetic::compare).orElse(Value.NONE));
    natives.put("list.max", call -> call.list(0).stream().max(Arithmetic::compare).orElse(Value.NONE));
    natives.put("list.first", call -> call.list(0).isEmpty() ? Value.NONE : call.list(0).getFirst());
    natives.put("list.last", call -> call.list(0).isEmpty() ? Value.NONE : call.list(0).getLast());
    natives.put("list.sort_by", ListNatives::sortBy);
    natives.put("list.group_by", ListNatives::groupBy);
    natives.put("list.distinct", call -> new Value.Items(List.copyOf(new LinkedHashSet<>(call.list(0)))));
    natives.put("openmldb._range",
        call -> new Value.Items(LongStream.range(0, call.integer(0)).<Value>mapToObj(Value.Int::new).toList()));
    natives.put("list.join", call -> Value
        .text(call.list(0).stream().map(Value::show).collect(Collectors.joining(call.text(1)))));
  }

  private static Value apply(NativeCall call, Value item) {
    return call.function(1).apply(List.of(item));
  }

  private static Value flatMap(NativeCall call) throws NativeFailure {
    var all = new ArrayList<Value>();
    for (var item : call.list(0)) {
      all.addAll(((Value.Items) apply(call, item)).values());
      if (all.size() > LONGEST) {
        throw new NativeFailure("The list is too long: it has more than " + LONGEST + " items");
      }
    }
    return new Value.Items(all);
  }

  private static boolean test(NativeCall call, Value item) {
    return ((Value.Bool) apply(call, item)).value();
  }

  private static Value sum(NativeCall call) throws NativeFailure {
    try {
      return new Value.Int(
          call.list(0).stream().mapToLong(item -> ((Value.Int) item).value()).reduce(0, Math::addExact));
    } catch (ArithmeticException e) {
      throw new NativeFailure("The sum is too large");
    }
  }

  private static Value sortBy(NativeCall call) {
    record Keyed(Value key, Value item) {}
    return new Value.Items(call.list(0).stream().map(item -> new Keyed(apply(call, item), item))
        .sorted(Comparator.comparing(Keyed::key, Arithmetic::compare)).map(Keyed::item).toList());
  }

  private static Value groupBy(NativeCall call) {
    return new Value.Entries(call.list(0).stream().collect(Collectors.groupingBy(item -> apply(call, item),
        LinkedHashMap<Value, Value>::new, Collectors.collectingAndThen(Collectors.toList(), Value.Items::new))));
  }
}

package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.eval.ServerFacts;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The functions of {@code report} that only a plan heeds. */
final class PlanNatives {
  private PlanNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("report.is_plan", call -> Value.bool(call.plan().isPlan()));
    natives.put("report.planned_servers", call -> {
      call.list(0).forEach(server -> call.plan().showServer(facts((Value.Fields) server, call)));
      return Value.NOTHING;
    });
    natives.put("report.planned_hook", call -> {
      call.plan().showHook(call.text(0), call.text(1));
      return Value.NOTHING;
    });
    natives.put("report._planned_no_return", call -> {
      call.plan().showNoReturn(call.text(0));
      return Value.NOTHING;
    });
  }

  private static ServerFacts facts(Value.Fields server, NativeCall call) {
    Function<String, Value> field = name -> Objects.requireNonNull(server.values().get(name));
    Function<String, Optional<String>> text = name -> Optional.of(call.masked(field.apply(name).show()))
        .filter(value -> !value.isEmpty());
    return new ServerFacts((Value.NodeRef) field.apply("node"), text.apply("role").orElse(""), text.apply("running"),
        text.apply("goal"), field.apply("is_down").equals(Value.bool(true)),
        field.apply("takes_turn").equals(Value.bool(true)));
  }
}

package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.event.HostState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** {@code report.hosts}. The library's declarations have the contract. */
record HostTableNative(NativeCall call) {
  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("report.hosts", call -> {
      // After a change, a resume has the rows from its journal, and they are out of date.
      if (!call.hasChanged()) {
        call.showHosts(call.list(0).stream().map(new HostTableNative(call)::host).toList());
      }
      return Value.NOTHING;
    });
  }

  private HostState host(Value row) {
    return new HostState(text(row, "name"), items(row, "servers").stream().map(this::server).toList(),
        texts(row, "updates"), texts(row, "left_out"), given(row, "reboot"), texts(row, "services"));
  }

  private HostState.Server server(Value row) {
    return new HostState.Server(text(row, "database"), text(row, "node"), text(row, "role"), given(row, "version"),
        field(row, "is_healthy").equals(Value.bool(true)));
  }

  private Optional<String> given(Value row, String name) {
    return Optional.of(text(row, name)).filter(text -> !text.isEmpty());
  }

  private String text(Value row, String name) {
    return call.masked(field(row, name).show());
  }

  private List<String> texts(Value row, String name) {
    return items(row, name).stream().map(item -> call.masked(item.show())).toList();
  }

  private static List<Value> items(Value row, String name) {
    return ((Value.Items) field(row, name)).values();
  }

  private static Value field(Value row, String name) {
    return Objects.requireNonNull(((Value.Fields) row).values().get(name));
  }
}

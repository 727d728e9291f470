package dev.upg.run.builtin;

import dev.upg.language.source.Lines;
import dev.upg.language.value.Value;
import dev.upg.language.value.Version;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.journal.Moment;
import dev.upg.run.state.StateRemarks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Modules {@code core}, {@code number}, {@code time}, {@code map} and {@code report}. */
final class CoreNatives {
  private static final int LONGEST_REMARK = 2000;

  private CoreNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("core.version", CoreNatives::version);
    natives.put("core.part", CoreNatives::part);
    natives.put("core.this_machine", call -> Value.NodeRef.thisMachine());
    natives.put("core.position", call -> {
      throw new NativeFailure("A position is known only while its loop runs");
    });
    natives.put("core.text", call -> Value.text(call.argument(0).show()));
    natives.put("number.text", call -> Value.text(call.argument(0).show()));
    natives.put("number.bytes", call -> new Value.Int(((Value.Size) call.argument(0)).bytes()));
    natives.put("number.modulo", CoreNatives::modulo);
    natives.put("time.milliseconds", CoreNatives::milliseconds);
    natives.put("time.seconds", call -> new Value.Int(call.duration(0).toSeconds()));
    natives.put("time.of_milliseconds", call -> new Value.Time(Duration.ofMillis(call.integer(0))));
    natives.put("time.now", call -> new Value.Time(Duration.ofMillis(call.now().toEpochMilli())));
    natives.put("service.declares",
        call -> Value.bool(call.declares(call.text(0), call.optional(1).map(Value::show))));
    natives.put("time.refresh", NativeCall::discardAnswers);
    natives.put("time.timestamp", call -> Value.text(Instant.ofEpochMilli(milliseconds(call).value()).toString()));
    natives.put("map.keys", call -> new Value.Items(entries(call).keySet().stream().toList()));
    natives.put("map.values", call -> new Value.Items(entries(call).values().stream().toList()));
    natives.put("map.size", call -> new Value.Int(entries(call).size()));
    natives.put("report.version", CoreNatives::reportVersion);
    natives.put("report.rollback_with", call -> call.recordOnce(
        new Moment.RollbackParameter(call.now(), call.node(0).name(), call.text(1), call.maskedText(2).strip())));
    natives.put("report.no_rollback", call -> call
        .recordOnce(new Moment.NoRollback(call.now(), call.node(0).name(), Lines.oneLine(call.maskedText(1)))));
    natives.put("report.installing", call -> call
        .recordOnce(new Moment.Installing(call.now(), call.node(0).name(), call.optional(1).map(Value::show))));
    natives.put("report.installed",
        call -> call.recordOnce(new Moment.Installed(call.now(), call.node(0).name(), call.argument(1).show())));
    natives.put("report.remark", call -> call.recordOnce(new Moment.Remark(call.now(), line(call, 0), line(call, 1))));
    natives.put("report.remark_state", call -> {
      call.note(StateRemarks.key(line(call, 0)), "");
      return call.recordOnce(new Moment.Remark(call.now(), line(call, 0), line(call, 1)));
    });
    natives.put("report.longest",
        call -> call.recordOnce(new Moment.Measured(call.now(), line(call, 0), line(call, 1), call.duration(2))));
    natives.put("report.longest_with", call -> call.recordOnce(
        new Moment.Measured(call.now(), line(call, 0), line(call, 1), call.duration(2), Optional.of(line(call, 3)))));
    natives.put("report.revision", CoreNatives::reportVersion);
    natives.put("alertmanager._block_has_completed", call -> Value.bool(call.blockHasCompleted()));
    natives.put("openmldb._block_has_completed", call -> Value.bool(call.blockHasCompleted()));
    natives.put("report._emit", CoreNatives::emit);
    natives.put("report._login_advice", call -> Value.text(call.adviceToSet("To log in", List.of())));
    natives.put("report._reason", call -> call.acceptance(call.text(0)).<Value>map(Value::text).orElse(Value.NONE));
    natives.put("report._offer", call -> {
      call.offerToAccept(call.text(0), call.list(1).stream().map(Value::show).toList(),
          call.argument(2).equals(Value.bool(true)));
      return Value.NOTHING;
    });
    natives.put("report._has_changed", call -> Value.bool(call.hasChanged()));
    natives.put("report._accept", call -> {
      call.accept(call.text(0), call.optional(1).map(node -> call.node(1).name()), call.text(2), call.text(3));
      return Value.NOTHING;
    });
  }

  private static String line(NativeCall call, int index) {
    return call.excerpt(call.text(index), LONGEST_REMARK);
  }

  private static Value.Int milliseconds(NativeCall call) throws NativeFailure {
    try {
      return new Value.Int(call.duration(0).toMillis());
    } catch (ArithmeticException e) {
      throw new NativeFailure("The duration is too long to convert to milliseconds");
    }
  }

  private static Map<Value, Value> entries(NativeCall call) {
    return ((Value.Entries) call.argument(0)).values();
  }

  private static Value version(NativeCall call) throws NativeFailure {
    try {
      return new Value.VersionNumber(Version.parse(call.text(0)));
    } catch (IllegalArgumentException e) {
      throw new NativeFailure(e.getMessage());
    }
  }

  private static Value part(NativeCall call) throws NativeFailure {
    var version = call.argument(0).show();
    long position = call.integer(1);
    if (position < 1) {
      throw new NativeFailure("A version has no part " + position, "The major version is `part(1)`.");
    }
    var parts = version.replaceFirst("(?s)[-+].*", "").split("\\.");
    var part = position > parts.length ? "0" : parts[(int) position - 1];
    try {
      return new Value.Int(Long.parseLong(part));
    } catch (NumberFormatException e) {
      throw new NativeFailure(
          "Part " + position + " of version " + version + ": expected an `int`, found `" + part + "`");
    }
  }

  private static Value modulo(NativeCall call) throws NativeFailure {
    if (call.integer(1) == 0) {
      throw new NativeFailure("Division by zero");
    }
    return new Value.Int(Math.floorMod(call.integer(0), call.integer(1)));
  }

  private static Value emit(NativeCall call) {
    for (var finding : call.list(0)) {
      var fields = ((Value.Fields) finding).values();
      var node = Optional.of(fields.get("node")).filter(Value.NodeRef.class::isInstance)
          .map(value -> ((Value.NodeRef) value).name());
      UnaryOperator<String> text = name -> ((Value.Str) fields.get(name)).value();
      call.finding(text.apply("code"), node, text.apply("text"), text.apply("advice"));
    }
    return Value.NOTHING;
  }

  private static Value reportVersion(NativeCall call) {
    call.versionSeen(call.node(0), call.optional(1).map(Value::show), call.optional(2).map(Value::show));
    return Value.NOTHING;
  }
}

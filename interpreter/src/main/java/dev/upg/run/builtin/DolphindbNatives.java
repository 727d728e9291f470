package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.NativeEffect;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.transport.dolphindb.DolphindbConnection;
import dev.upg.transport.dolphindb.Login;
import dev.upg.transport.dolphindb.ServerFailure;
import dev.upg.transport.host.HostFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Module {@code dolphindb}. Lambdas, since the vendor's API is to be loaded by the first script only. */
final class DolphindbNatives {
  private DolphindbNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("dolphindb.evaluate", call -> call.look(effect(call)));
    natives.put("dolphindb.reply", call -> HttpNatives.lookOrNone(call, effect(call)));
    natives.put("dolphindb.execute", call -> call.change(effect(call)));
    natives.put("dolphindb.apply", call -> call.change(effect(call)));
  }

  private static NativeEffect effect(NativeCall call) {
    return new NativeEffect(call.node(0),
        "dolphindb " + call.text(1) + ":" + call.integer(2) + " " + call.text(4), call.duration(5),
        (network, limit) -> run(call, network, limit));
  }

  private static Value run(NativeCall call, NativeEffect.Network network, Duration limit)
      throws NativeFailure, InterruptedException {
    var site = call.text(1) + ":" + call.integer(2);
    try {
      var scripted = network.scripted();
      if (scripted.isPresent()) {
        return JsonNatives.parse(scripted.get().body());
      }
      boolean isTunnel = call.field(3, "way").show().equals("tunnel");
      var way = network.way(isTunnel, call.text(1), Math.toIntExact(call.integer(2)));
      var login = new Login(call.field(3, "user").show(), call.field(3, "password").revealed().show(),
          ((Value.Bool) call.field(3, "tls")).value());
      var value = DolphindbConnection.evaluate(way, login, call.text(4), limit);
      return new Value.Json(Optional.ofNullable(value), "$");
    } catch (HostFailure.Unreachable e) {
      throw NativeFailure.transport(site + " can't be reached: " + e.getMessage(), e.remedy());
    } catch (HostFailure e) {
      throw new NativeFailure(e.getMessage(), e.remedy());
    } catch (ServerFailure e) {
      throw told(site, e);
    }
  }

  private static NativeFailure told(String site, ServerFailure failure) {
    var message = site + " reports: " + failure.getMessage();
    return switch (failure.kind()) {
      case NOT_NOW ->
        NativeFailure.transport(message, "This may be temporary, during a leader election or while a node starts.");
      case END_UNKNOWN -> NativeFailure.endUnknown(site + ": " + failure.getMessage(),
          "The script may have run: check before you continue.");
      case REFUSED -> failure.refId()
          .map(key -> new NativeFailure(message, "The vendor's error reference explains " + key + "."))
          .orElseGet(() -> new NativeFailure(message));
    };
  }
}

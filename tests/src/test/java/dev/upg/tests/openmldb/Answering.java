package dev.upg.tests.openmldb;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.upg.language.value.Value;
import dev.upg.machines.host.CommandResult;
import dev.upg.machines.host.Connector;
import dev.upg.machines.host.Host;
import dev.upg.machines.host.HostAddress;
import dev.upg.run.builtin.Natives;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.tests.CaseFile;
import dev.upg.tests.CaseFile.Exchange;
import dev.upg.tests.library.JoblessHost;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The nodes of a case. */
final class Answering implements Connector {
  private static final ObjectMapper JSON = JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS)
      .build();
  private static final Map<String, String> NODES = Map.of("172.24.4.39:7527", "ns1", "172.24.4.40:7527", "ns2",
      "172.24.4.39:10921", "tablet1", "172.24.4.40:10921", "tablet2", "172.24.4.56:10921", "tablet3",
      "172.24.4.40:9080", "apiserver", "172.24.4.40:9902", "taskmanager");

  private final CaseFile recorded;
  private final Generation generation;
  /** By identity, as a case may have the same exchange twice. */
  private final Map<Exchange, Integer> asked = new IdentityHashMap<>();
  private final List<String> unexpected = new ArrayList<>();

  Answering(CaseFile recorded, Generation generation) {
    this.recorded = recorded;
    this.generation = generation;
  }

  /** What was asked that isn't in the case, and what is in the case and wasn't asked. */
  List<String> differences() {
    var all = new ArrayList<>(unexpected);
    recorded.exchanges().stream().filter(exchange -> !asked.containsKey(exchange))
        .forEach(exchange -> all.add("not asked: " + exchange.node() + " " + exchange.request()));
    return all;
  }

  private Optional<Exchange> next(String node, String what) {
    var fitting = recorded.exchanges().stream()
        .filter(one -> one.node().equals(node) && (one.request().equals(what)
            || one.request().startsWith("$ ") && what.startsWith("$ ") && what.contains(one.request().substring(2))))
        .toList();
    if (fitting.isEmpty()) {
      unexpected.add("not in the case: " + node + " " + what);
      return Optional.empty();
    }
    var next = fitting.stream().filter(one -> !asked.containsKey(one)).findFirst().orElse(fitting.getLast());
    asked.merge(next, 1, Integer::sum);
    return Optional.of(next);
  }

  Map<String, NativeFunction> natives() {
    var natives = new TreeMap<>(Natives.all());
    natives.put("http.get", call -> orNone(() -> get(call)));
    natives.put("http.ask", this::post);
    natives.put("http.tell", this::post);
    natives.put("http.tell_once", this::post);
    natives.put("http.reply", call -> orNone(() -> post(call)));
    natives.put("http.query", call -> orNone(() -> query(call)));
    natives.put("http.host_responds", call -> new Value.Bool(true));
    return natives;
  }

  private interface Asking { Value ask() throws NativeFailure; }

  private static Value orNone(Asking asking) throws NativeFailure {
    try {
      return asking.ask();
    } catch (NativeFailure e) {
      if (e.isTransport()) {
        return Value.NONE;
      }
      throw e;
    }
  }

  private Value get(NativeCall call) throws NativeFailure {
    var line = answer(node(call), "GET " + call.text(1));
    return Value.text(line.word().equals("out") ? line.rest() : sample(line.rest()));
  }

  /** {@code json BODY}, or {@code exit STATUS}. */
  private Value query(NativeCall call) throws NativeFailure {
    var line = answer(node(call), call.text(1).substring(call.text(1).lastIndexOf('/') + 1));
    long status = line.word().equals("exit") ? Long.parseLong(line.rest().strip()) : 200;
    return new Value.Fields("Response", Map.of("status", new Value.Int(status), "body", Value.text(line.rest())));
  }

  private Value post(NativeCall call) throws NativeFailure {
    var method = call.text(1).substring(call.text(1).lastIndexOf('/') + 1);
    var line = answer(node(call), method + " " + call.text(2));
    try {
      return new Value.Json(Optional.ofNullable(switch (line.word()) {
        case "json" -> JSON.readValue(line.rest(), Object.class);
        case "json-file" -> JSON.readValue(sample(line.rest()), Object.class);
        case "told" -> Samples.told(method, Arrays.asList(line.rest().split(" ")));
        case "skipped" -> null;
        default -> throw line.unknown();
      }), "$");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private CaseFile.Line answer(String node, String what) throws NativeFailure {
    var exchange = next(node, what);
    if (exchange.isEmpty() || exchange.get().answer().getFirst().word().equals("fail")) {
      throw NativeFailure.transport(node + " can't be reached", "Later.");
    }
    return exchange.get().answer().getFirst();
  }

  private static String node(NativeCall call) {
    var server = ((Value.Fields) call.argument(0)).values();
    return NODES.get(server.get("host").show() + ":" + server.get("port").show());
  }

  private static String sample(String name) {
    try {
      return Samples.text(name.strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Host host(HostAddress address) {
    return new JoblessHost((command, output) -> run(address.host(), command.text()));
  }

  private CommandResult run(String node, String text) {
    var stdout = new StringBuilder();
    var stderr = new StringBuilder();
    int code = 0;
    for (var line : next(node, "$ " + text).map(Exchange::answer).orElse(List.of())) {
      switch (line.word()) {
        case "out-file" -> stdout.append(generation.tells(sample(line.rest())));
        case "out" -> stdout.append(line.rest().stripTrailing()).append('\n');
        case "err-file" -> stderr.append(sample(line.rest()));
        case "err" -> stderr.append(line.rest().stripTrailing()).append('\n');
        case "exit" -> code = Integer.parseInt(line.rest().strip());
        default -> throw line.unknown();
      }
    }
    return new CommandResult(code, stdout.toString(), stderr.toString(), false, Duration.ofMillis(1));
  }

  @Override
  public void close() {
    // There is nothing to close.
  }
}

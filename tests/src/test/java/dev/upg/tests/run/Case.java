package dev.upg.tests.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.CaseFile;
import dev.upg.cases.Expectation;
import dev.upg.cases.Request;
import dev.upg.cases.Response;
import dev.upg.cases.Script;
import dev.upg.cases.ScriptedHosts;
import dev.upg.language.value.Quantities;
import dev.upg.tests.library.JoblessHost;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A case of a golden run. It has the additional words in {@code tests/README.md}, and commands that it doesn't list succeed. */
final class Case {
  final Map<String, Object> settings = new LinkedHashMap<>();
  final List<String> limit = new ArrayList<>();
  private final List<CaseFile.Exchange> exchanges = new ArrayList<>();
  private final List<String> happened = new ArrayList<>();
  boolean ignoresAfter;
  String confirm = "nobody";
  Optional<String> stopAt = Optional.empty();
  Optional<String> stopNowAt = Optional.empty();
  Optional<Duration> stopAfter = Optional.empty();
  Optional<String> pauseAt = Optional.empty();
  Optional<Duration> goOnAfter = Optional.empty();
  int retries;
  boolean checksHealth;
  boolean byNode;
  boolean requests;

  static Case read(Path file) {
    var found = new Case();
    if (Files.exists(file)) {
      var written = CaseFile.read(file);
      written.settings().forEach(found::setting);
      found.settings.putAll(written.parameters());
      found.exchanges.addAll(written.exchanges());
    }
    found.exchanges.add(new CaseFile.Exchange(0, "*", "", true, List.of()));
    return found;
  }

  private void setting(CaseFile.Line line) {
    var rest = line.rest();
    switch (line.word()) {
      case "param" -> {
      }
      case "limit" -> limit.add(rest);
      case "confirm" -> confirm = rest;
      case "stop-at" -> stopAt = Optional.of(rest);
      case "stop-now-at" -> stopNowAt = Optional.of(rest);
      case "stop-after" -> stopAfter = Quantities.duration(rest);
      case "pause-at" -> pauseAt = Optional.of(rest);
      case "go-on-after" -> goOnAfter = Quantities.duration(rest);
      case "retries" -> retries = Integer.parseInt(rest);
      case "checks-health" -> checksHealth = true;
      case "by-node" -> byNode = true;
      case "requests" -> requests = true;
      default -> throw line.invalid("unknown setting " + line.word());
    }
  }

  /** @param started is told {@code NODE: TEXT} of each command before it is answered */
  Connector hosts(HandClock clock, Consumer<String> started) {
    var script = new Script(exchanges.stream().map(Case::expectation).toList(), true);
    return new Connector() {
      @Override
      public Host host(HostAddress address) {
        return new JoblessHost((command, output) -> {
          var line = address.host() + ": " + command.text();
          assertTrue(clock.isAtWork(), () -> "the clock doesn't know that this is waited for: " + line);
          happened("started " + line);
          started.accept(line);
          if (Thread.interrupted()) {
            throw new InterruptedException();
          }
          try {
            var next = script.next(new Request(address.host(), command.text(), command.stdin().orElse(""), true, false))
                .orElseThrow();
            var result = new ScriptedHosts(request -> delayed(next, clock), clock).host(address).execute(command,
                output);
            return next.written().all("much").isEmpty()
                ? result
                : new CommandResult(result.code(), "x".repeat(CommandResult.KEPT_CHARACTERS), result.stderr(), true,
                    result.took());
          } finally {
            happened("ended " + line);
          }
        });
      }

      @Override
      public void close() {}
    };
  }

  private static Expectation expectation(CaseFile.Exchange written) {
    var plain = Expectation.of(
        written.with(written.lines().stream().filter(line -> !line.word().matches("after|suspended|much")).toList()),
        Path.of(""));
    return new Expectation(written, plain.matches(), plain.times(), plain.response());
  }

  private Response delayed(Expectation next, HandClock clock) throws InterruptedException {
    for (var event : ignoresAfter ? List.<String>of() : next.written().all("after")) {
      await(event);
    }
    next.written().all("suspended").forEach(time -> clock.suspend(Quantities.duration(time).orElseThrow()));
    return next.response();
  }

  /** Releases the commands that wait for this. */
  synchronized void happened(String what) {
    happened.add(what);
    notifyAll();
  }

  /** The order of threads is fixed where a case needs it. */
  private synchronized void await(String text) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (happened.stream().noneMatch(line -> line.contains(text))) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        throw new IllegalStateException("nothing happened that has " + text);
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
  }
}

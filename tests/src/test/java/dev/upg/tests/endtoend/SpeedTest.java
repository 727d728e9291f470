package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.clusters.openmldb.OpenmldbLayout;
import dev.upg.clusters.openmldb.OpenmldbPractice;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.bind.Binder;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.plan.Planning;
import dev.upg.tests.check.Programs;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** What makes a cluster or an operator wait, counted in work and not in time. */
final class SpeedTest {
  /** @param calls of native functions, which every loop over a response makes */
  private record Work(long calls, long requests) {}

  @Test
  void aPlanGrowsWithThePartitionsAndNotWithTheirSquare() throws IOException {
    var small = plan(20);
    var large = plan(200);
    // No request returns the terms of several replicas. A plan reads the three of an idle partition three times.
    int terms = (200 - 20) * 3 * 3;
    assertTrue(large.calls() <= 10 * small.calls() && large.requests() - terms <= 2 * small.requests(),
        small + " and " + large);
  }

  private static Work plan(int partitions) throws IOException {
    var calls = new AtomicLong();
    var requests = new AtomicLong();
    var natives = new HashMap<String, NativeFunction>();
    Natives.all().forEach((name, function) -> natives.put(name, call -> {
      calls.incrementAndGet();
      return function.call(call);
    }));
    var clock = Clock.leaping();
    var options = new PracticeOptions(clock, List.of("many-partitions=" + partitions), PracticeShape.USUAL);
    try (var cluster = new OpenmldbPractice(OpenmldbLayout.of(PracticeShape.USUAL), options);
        var connector = new MachineConnector(SshOptions.ofUser().withConfigFiles(List.of(cluster.sshConfig())))) {
      var program = Programs.compile(OpenmldbUpgrade.PLAYBOOKS.resolve("restart.upg")).program().orElseThrow();
      var diagnostics = new Diagnostics();
      var bound = Binder.bind(program, InventoryReader.read(cluster.inventory(), diagnostics), Map.of(),
          List.of("tablet-1"), diagnostics).orElseThrow();
      var planned = new Planning(new Program(bound, natives), connector, clock,
          event -> requests.addAndGet(event instanceof RunEvent.CommandStarted ? 1 : 0)).execute();
      assertEquals(Optional.empty(), planned.failure());
    }
    return new Work(calls.get(), requests.get());
  }

  /** The server responds long before its partitions are back. */
  @Test
  void theReportSaysWhenTheClusterWasShortOfAServer(@TempDir Path folder) throws IOException {
    try (var cluster = Upgrade.ofJob()) {
      var session = cluster.session(folder);
      var run = session.run(cluster.command(Upgrade.UPGRADE, "--limit", "replica-1"));
      assertEquals(0, run.code(), run::seen);
      var report = new ObjectMapper().readTree(session.run("report", "--format", "json", "--out", "-").out());
      var steps = new HashMap<String, Instant>();
      report.path("steps")
          .forEach(step -> steps.put(step.path("title").asString(), Instant.parse(step.path("start").asString())));
      var periods = report.findValues("outOfService");
      assertEquals(List.of(1), periods.stream().map(list -> list.size()).toList());
      var start = Instant.parse(periods.getFirst().get(0).path("start").asString());
      var end = Instant.parse(periods.getFirst().get(0).path("end").asString());
      assertTrue(start.isAfter(steps.get("downgrade the secondaries"))
          && start.isBefore(steps.get("close and flush the replicas"))
          && end.isAfter(steps.get("wait for all partitions")), start + " to " + end + " in " + steps);
    }
  }
}

package dev.upg.tests.rehearse;

import static dev.upg.tests.rehearse.ToyRehearsal.CAREFUL;
import static dev.upg.tests.rehearse.ToyRehearsal.ROLL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.language.source.Span;
import dev.upg.practice.HostProcesses;
import dev.upg.practice.PracticeException;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.Outage;
import dev.upg.rehearse.RehearsalListener;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.engine.Rehearser;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFolder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Gate
final class RehearserTest {
  @TempDir
  private Path directory;
  private ToyRehearsal toy;

  @BeforeEach
  void copyThePracticeDirectory() throws IOException {
    toy = new ToyRehearsal(directory);
  }

  @Test
  void aCarefulPlaybookSurvivesEachKind() throws IOException {
    Files.writeString(toy.file("faults/disk-full"),
        "#!/bin/sh\nif [ \"$1\" = undo ]; then rm disk-full; else touch disk-full; fi\n");
    Files.writeString(toy.file("move-leader"), "#!/bin/sh\n");
    // The playbook names no way back, and this store has neither a `leads` script nor processes.
    var absent = Set.of(Disaster.Kind.ROLLBACK, Disaster.Kind.ELECTION, Disaster.Kind.FREEZE);
    var kinds = Stream.of(Disaster.Kind.values()).filter(kind -> !absent.contains(kind)).toList();
    var trials = toy.run(CAREFUL, kinds.size()).trials();
    assertEquals(kinds, trials.stream().map(trial -> trial.disaster().orElseThrow().kind()).toList());
    assertEquals(List.of(), trials.stream().filter(trial -> trial.verdict() != TrialResult.Verdict.PASSED).toList());
    assertFalse(Files.exists(directory.resolve(".upg")));
  }

  /** The postcondition fails in every trial with a resume, so that its run is kept. */
  @Test
  void aKilledRunDoesNothingMoreWhileItsJobGoesOn() throws IOException {
    var log = directory.resolve("log");
    var statements = "with balancer_off(kv[0]) { remote kv[1] \"cat ../balancer >> '%s'; grep stopped= ../kv-3/upg-lock/machine >> '%1$s'\" }"
        .formatted(log);
    var during = planned(statements, 1).stream()
        .filter(one -> one.kind() == Disaster.Kind.KILL && one.description().contains("during `cat")).findAny()
        .orElseThrow();
    Files.delete(log);
    toy.describe("postcondition:\n  first run: test $(wc -l < '" + log + "') = 2");
    var trial = toy.run(statements, 1, during.id()).trials().getFirst();
    assertEquals(List.of("off", "stopped=false", "off", "stopped=false"), Files.readAllLines(log));
    var kept = new RunFolder(trial.run().orElseThrow());
    var entries = JournalFile.read(kept.journal()).entries().stream()
        .dropWhile(entry -> !(entry instanceof Entry.Intent intent && intent.what().startsWith("cat")))
        .filter(entry -> !(entry instanceof Entry.Started)).map(entry -> entry.getClass().getSimpleName());
    assertEquals(List.of("Intent", "Began", "Result"), entries.limit(3).toList());
    assertTrue(Files.readString(kept.log()).contains("Checking kv-2 for the result"));
  }

  @Test
  void theSeedSetsTheOrderButNotTheIds() throws IOException {
    var first = ids(1);
    var other = ids(2);
    assertEquals(first, ids(1));
    assertNotEquals(first, other);
    assertEquals(Set.copyOf(first), Set.copyOf(other));
    assertEquals(first.size(), Set.copyOf(first).size());
  }

  @Test
  void eachKindIsTriedAtEachStatementBeforeAnyOfThemTwice() throws IOException {
    var order = planned(CAREFUL, 1).stream().map(one -> List.of(one.kind(), one.at())).toList();
    var distinct = order.stream().distinct().toList();
    assertTrue(distinct.size() > 2 * Disaster.Kind.values().length && order.size() > distinct.size(), order::toString);
    assertEquals(distinct, order.subList(0, distinct.size()));
  }

  @Test
  void theStatementsOfAFunctionAreDistinctToo() throws IOException {
    var order = planned("""
        action work(node: node) { remote node "echo 1"; remote node "echo 2"; remote node "echo 3" }
        foreach node in kv { work(node) }""", 1).stream().filter(one -> one.kind() == Disaster.Kind.REBOOT)
        .map(one -> one.description().replaceAll(".*`(.*)`.*", "$1")).toList();
    assertEquals(Set.of("echo 1", "echo 2", "echo 3"), Set.copyOf(order.subList(0, 3)));
  }

  @Test
  void aChangeThatNoRunReachesIsAmongTheStatements() throws IOException {
    var result = toy.run("remote kv[0] \"true\"\nif not healthy(kv) { restart(kv[1]) }", 1, "fail:24");
    assertEquals(
        List.of("remote node in node.home on resume rerun timeout 2m \"./kv restart\"", "remote kv[0] \"true\"",
            "if not healthy(kv) { restart(kv[1]) }", "restart(kv[1])"),
        result.statements().stream().map(Span::text).filter(text -> !text.startsWith("return ")).toList());
    assertEquals(List.of("remote kv[0] \"true\""), result.trials().getFirst().hit().stream().map(Span::text).toList());
    assertTrue(result.rest().isPositive());
  }

  @Test
  void aRunWithManyStrikesHitsTheirStatements() throws IOException {
    var statements = "remote kv[0] \"true\"\nremote kv[1] \"true\"";
    var result = toy.run(statements, 4, planned(statements, 1).stream().map(Disaster::id)
        .filter(id -> id.startsWith("drops:during")).toArray(String[]::new));
    assertEquals(Set.copyOf(result.statements()),
        result.trials().stream().flatMap(trial -> trial.hit().stream()).collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      0 | remote kv[0] "true"
      1 | foreach node in kv { restart(node); wait until healthy(kv) timeout 1m }
      2 | foreach node in kv batch 2 { restart(node); pause 1m; wait until healthy([node]) timeout 1m }
      3 | foreach node in kv { remote node "./kv stop" }; foreach node in kv { remote node "./kv start" }; wait until healthy(kv) timeout 1m
      3 | remote kv[0] "rm ../*/running"; remote kv[0] "for d in ../kv-?; do echo 1.0 > $d/running; done"
      """)
  void serversDownOnPurposeAreCountedToo(int down, String statements) throws IOException {
    var run = toy.run(statements, 0).undisturbed();
    assertEquals(List.of(), run.violations());
    assertEquals(down, run.outage().servers().size());
    assertEquals(down < 2 ? List.of() : List.of(run.outage().servers()),
        run.outage().majorities().stream().map(Outage.Majority::nodes).toList());
  }

  @Test
  void aMarkedActionTakesDownTheNodeThatItWasGiven() throws IOException {
    var run = toy.run("foreach node in [kv[0]] { restart(kv[1]); wait until healthy(kv) timeout 1m }", 0).undisturbed();
    assertEquals(List.of(), run.violations());
    assertEquals(List.of("kv-2"), run.outage().servers());
  }

  @Test
  void theListenerLearnsWhatTheRunIsWaitingFor() throws IOException {
    var seen = new ArrayList<String>();
    new Rehearser(toy.request("""
        foreach node in [kv[1]] {
          restart(node)
          wait until healthy(kv) timeout 1m
          pause 30s
          wait until healthy(kv) timeout 1m as "settling"
        }""", 1, 0),
        new RehearsalListener() {
          @Override
          public void waiting(Optional<String> what) {
            seen.add(what.orElse(""));
          }
        }).execute();
    assertEquals(List.of("starting the practice cluster", "kv-2: running `./kv restart`",
        "kv-2: waiting until healthy(kv)", "kv-2: pausing for 30s", "kv-2: settling"),
        seen.stream().filter(text -> !text.isEmpty()).distinct().toList());
    assertEquals("", seen.get(seen.indexOf("kv-2: pausing for 30s") + 1));
    assertEquals("", seen.getLast());
  }

  @Test
  void aCrashThatDoesNotHappenDoesNotPass() throws IOException {
    Files.writeString(toy.file("stop"), "#!/bin/sh\n");
    assertEquals(TrialResult.Verdict.NOT_TRIGGERED, toy.run(ROLL, 1, "crash").trials().getFirst().verdict());
  }

  /** Like a replica during a switchover, kv-3 is unhealthy while kv-1 restarts. */
  @Test
  void theCrashOfAServerThatIsBrieflyUnhealthyCounts() throws IOException {
    Files.writeString(toy.file("check"), Files.readString(toy.file("check")).replace("#!/bin/sh\n",
        "#!/bin/sh\nif [ \"$HOST\" = kv-3 ]; then grep -qx 0 ../kv-1/lag || exit; fi\n"));
    var trial = toy.run(ROLL, 1, "crash:kv-3:kv-1").trials().getFirst();
    assertEquals(TrialResult.Verdict.PASSED, trial.verdict(), trial::toString);
    assertEquals("kv-3 crashes while kv-1 is down", trial.story().getFirst());
    assertEquals(List.of("kv-1", "kv-3"), trial.outage().servers());
  }

  @Test
  void aFaultWithoutEffectDoesNotPass() throws IOException {
    Files.writeString(toy.file("faults/never-starts"), "#!/bin/sh\n");
    assertEquals(TrialResult.Verdict.NOT_TRIGGERED, toy.run(ROLL, 1, "never-starts").trials().getFirst().verdict());
  }

  @Test
  void anUnknownDisasterIsRefused() {
    assertEquals("This playbook has no disaster `kil`",
        assertThrows(PracticeException.class, () -> toy.run("say \"hi\"", 1, "kil")).diagnostics().getFirst().title());
  }

  @Test
  void aNodeOutsideThePracticeClusterIsRefused() throws IOException {
    toy.describe("variables:\n  ansible_connection: local");
    assertEquals("`kv-1` doesn't point to a practice host",
        assertThrows(PracticeException.class, () -> toy.run("say \"hi\"", 1)).diagnostics().getFirst().title());
  }

  @Test
  void aStopLeavesNoProcessAndNoDirectory() throws Exception {
    var fifo = directory.resolve("fifo");
    ScriptFiles.run("mkfifo", fifo.toString());
    var rehearser = new Rehearser(toy.request("remote kv[0] \"echo $$ $PWD > '" + fifo + "'; exec sleep 600\"", 1, 1),
        new RehearsalListener() {});
    var job = new FutureTask<>(() -> {
      var words = Files.readString(fifo).strip().split(" ", 2);
      rehearser.stop("test");
      return words;
    });
    Thread.ofPlatform().daemon().start(job);
    assertThrows(InterruptedIOException.class, rehearser::execute);
    assertFalse(HostProcesses.isAlive(Long.parseLong(job.get()[0])));
    assertFalse(Files.exists(Path.of(job.get()[1])));
  }

  private List<String> ids(long seed) throws IOException {
    return planned(CAREFUL, seed).stream().map(Disaster::id).toList();
  }

  private List<Disaster> planned(String statements, long seed) throws IOException {
    var planned = new ArrayList<Disaster>();
    var rehearser = new AtomicReference<Rehearser>();
    rehearser.set(new Rehearser(toy.request(statements, seed, Integer.MAX_VALUE), new RehearsalListener() {
      @Override
      public void planned(String cluster, TrialResult undisturbed, List<Disaster> selected, int available) {
        planned.addAll(selected);
        rehearser.get().stop("test");
      }
    }));
    assertTrue(rehearser.get().execute().stopped());
    return planned;
  }
}

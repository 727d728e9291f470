package dev.upg.tests.rehearse;

import static dev.upg.tests.rehearse.ToyRehearsal.ROLL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.Violation.Invariant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each invariant catches a wrong playbook, and lets a similar right one pass. */
@Gate
final class InvariantsTest {
  private static final String UNSCOPED = "remote kv[0] \"./kv balancer off\"\n" + ROLL
      + "\nremote kv[0] \"./kv balancer on\"";
  private static final String HAND_OVER = """
      if (probe node "cat ../leader").stdout.trim() == node.name { remote node "echo kv-2 > ../leader" }""";
  private static final String INSTALL = "remote node \"./kv install 1.0\"";

  private ToyRehearsal toy;

  @BeforeEach
  void copyThePracticeDirectory(@TempDir Path directory) throws IOException {
    toy = new ToyRehearsal(directory);
  }

  @Test
  void theFirstDisasterFindsAnUndoThatAKillSkips() throws IOException {
    afterDisaster(toy.run(UNSCOPED, 1), Invariant.SETTINGS_RESTORED, "balancer on kv-1 is `off`, expected `on`");
  }

  @Test
  void settingsThatCannotBeReadAreReportedAsUnchecked() throws IOException {
    Files.delete(toy.file("settings"));
    var result = toy.run(UNSCOPED, 0);
    assertTrue(result.unsupported().getFirst().startsWith("Settings were not compared"));
  }

  @Test
  void theSecondDisasterFindsAGateThatIsTrueTooEarly() throws IOException {
    var found = afterDisaster(
        toy.run("""
            ## @gate node
            probe up(node: node { home: path }) -> bool { return status(node) != "down" }
            foreach node in kv { restart(node); wait until up(node) 3 times timeout 1m }""", 2),
        Invariant.AVAILABILITY, "was not healthy: 2 down at once, 1 allowed");
    assertEquals("remote node in node.home on resume rerun timeout 2m \"./kv restart\"",
        found.at().orElseThrow().text());
  }

  @Test
  void aGateForOneNodeMissesAnotherOnesCrash() throws IOException {
    afterDisaster(toy.run(ROLL.replace("healthy(kv)", "healthy([node])"), 1, "crash:kv-3:kv-1"), Invariant.AVAILABILITY,
        "kv-2 was taken down while kv-3 was not healthy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause 1s", "wait until status(node) == \"ok\" timeout 1m",
      "wait until not healthy([node]) timeout 1m",
      "try { wait until healthy(kv) and status(node) == \"new\" every 1s timeout 5s } rescue e { say e }"})
  void aDisruptedServerIsDownUntilAGatePasses(String after) throws IOException {
    find(List.of(withALaxCheck(after).undisturbed()), Invariant.AVAILABILITY,
        "kv-2 was taken down before a `@gate` check had passed for kv-1: 2 down at once, 1 allowed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wait until healthy(kv) timeout 1m", "wait until all_well() timeout 1m", "await_leader(node)",
      "require (probe node \"cat running\").code == 0", "confirm \"is it back?\""})
  void everyKindOfGateCounts(String after) throws IOException {
    assertEquals(List.of(), withALaxCheck(after).undisturbed().violations());
  }

  @ParameterizedTest
  @ValueSource(strings = {"settle(node)", "let _ = settled(node)", "let _ = gates.holds(n -> settled(n), node)"})
  void aNamesakeOfAGateIsNoGate(String after) throws IOException {
    find(List.of(withNamesakes(after).undisturbed()), Invariant.AVAILABILITY,
        "kv-2 was taken down before a `@gate` check had passed for kv-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gates.settle(node)", "let _ = gates.holds(n -> is_back(n), node)"})
  void aGateOfAModuleCounts(String after) throws IOException {
    assertEquals(List.of(), withNamesakes(after).undisturbed().violations());
  }

  @Test
  void aGateBetweenTheStopAndTheStartDoesNotCount() throws IOException {
    Files.writeString(toy.file("check"), "#!/bin/sh\ncat running\n");
    var result = toy.run("""
        ## @disrupts
        action halt(node: node { home: path }) { remote node "./kv stop" }
        ## @gate node
        probe quiet(node: node { home: path }) -> bool { return status(node) != "" }
        foreach node in kv { halt(node); wait until quiet(node) timeout 1m; remote node "./kv start" }""", 0);
    find(List.of(result.undisturbed()), Invariant.AVAILABILITY,
        "kv-2 was taken down before a `@gate` check had passed for kv-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wait until not healthy([node]) timeout 1m; launch(node)",
      "launch(node); wait until not healthy([node]) timeout 1m"})
  void aServerThatWasStartedIsNotMeantToStayDown(String afterTheStop) throws IOException {
    var result = toy.run("""
        ## @starts
        action launch(node: node) { remote node "true" }
        foreach node in [kv[2]] { remote node "./kv stop"; %s }""".formatted(afterTheStop), 0);
    find(List.of(result.undisturbed()), Invariant.NO_FALSE_SUCCESS, "kv-3 is not healthy");
  }

  private RehearsalResult withNamesakes(String afterEachRestart) throws IOException {
    Files.writeString(toy.file("check"), "#!/bin/sh\ncat running\n");
    toy.use("gates", """
        ## @gate node
        action settle(node: node) { remote node "true" }
        ## @gate node
        probe settled(node: node) { probe node "true" }
        ## @gate node
        probe back(node: node) { probe node "true" }
        probe holds(test: (node) -> bool, node: node) -> bool { return test(node) }
        """);
    return toy.run("""
        action settle(node: node) { remote node "true" }
        probe settled(node: node) -> bool { probe node "true"; return true }
        probe is_back(node: node) -> bool { gates.back(node); return true }
        foreach node in kv { restart(node); %s }""".formatted(afterEachRestart), 0);
  }

  /** This cluster's check doesn't notice that a server is still catching up. */
  private RehearsalResult withALaxCheck(String afterEachRestart) throws IOException {
    Files.writeString(toy.file("check"), "#!/bin/sh\ncat running\n");
    return toy.run("""
        probe all_well() -> bool { return healthy(kv) }
        ## @gate node
        action await_leader(node: node { home: path }) { remote node "true" }
        foreach node in kv { restart(node); %s }""".formatted(afterEachRestart), 0);
  }

  @Test
  void aMissingGateIsFoundWithoutMarksOrDisasters() throws IOException {
    var result = toy.run("foreach node in kv { remote node \"./kv restart\" }", 5);
    find(List.of(result.undisturbed()), Invariant.AVAILABILITY, "kv-2 was taken down while kv-1");
    find(List.of(result.undisturbed()), Invariant.NO_FALSE_SUCCESS, "kv-3 is not healthy");
    assertEquals(List.of(), result.trials());
  }

  @ParameterizedTest
  @ValueSource(strings = {"foreach node in kv batch 2 { restart(node); wait until healthy([node]) timeout 1m }", """
      foreach node in kv { remote node "./kv stop" }
      foreach node in kv { remote node "./kv start" }
      wait until healthy(kv) timeout 1m""",
      """
          foreach node in kv.where(n -> n != kv[0]) { remote node "./kv stop"; wait until not healthy([node]) timeout 1m }"""})
  void aPlaybookMayTakeSeveralDownOnPurpose(String statements) throws IOException {
    assertEquals(List.of(), toy.run(statements, 0).undisturbed().violations());
  }

  @Test
  void aPointIsFoundAgainInALoopOverValuesThatDifferBetweenClusters() throws IOException {
    var result = toy.run("foreach home in kv.map(node -> node.home) { remote kv[0] in home \"true\" }", 1, "kill");
    assertEquals(1, result.trials().getFirst().strikes());
  }

  @Test
  void aServerMayStayStoppedWhileTheOthersAreChecked() throws IOException {
    assertEquals(List.of(), toy.run("""
        foreach node in [kv[2]] {
          remote node "./kv stop"
          wait until not healthy([node]) timeout 1m
          wait until healthy([kv[0], kv[1]]) timeout 1m
        }""", 0).undisturbed().violations());
  }

  @Test
  void theClusterCanSetALowerLimit() throws IOException {
    toy.describe("max_down: 0");
    find(List.of(toy.run(ROLL, 0).undisturbed()), Invariant.AVAILABILITY, "1 down at once, 0 allowed");
  }

  /** The server exits only after the command has returned: here, during the probe. */
  @ParameterizedTest
  @ValueSource(strings = {"signal(node)", "remote node accept [0, 1] \"kill -TERM 99999999\""})
  void aStopThatTakesEffectLaterIsNoticed(String stop) throws IOException {
    toy.describe("max_down: 0");
    Files.writeString(toy.file("check"), "#!/bin/sh\ncat running\n");
    find(List.of(toy.run("""
        ## @disrupts
        action signal(node: node) { remote node "true"; remote node "true" }
        foreach node in kv {
          %s
          probe node "rm running"
          remote node "./kv start"
          wait until healthy(kv) timeout 1m
        }""".formatted(stop), 0).undisturbed()), Invariant.AVAILABILITY, "1 down at once, 0 allowed");
  }

  @Test
  void aRestartThatAResumeRepeats() throws IOException {
    afterDisaster(toy.run("""
        scope maintenance(node: node { home: path }) {
          enter on resume rerun { restart(node); wait until healthy([node]) timeout 1m }
          leave { remote node "true" }
        }
        with maintenance(kv[0]) {
          remote kv[1] "true"
        }""", 1, "kill:29"), Invariant.CHANGED_ONCE, "kv-1 was restarted 2 times, expected once");
  }

  @Test
  void aSecondRestartThatTheUndisturbedRunNeverReached() throws IOException {
    afterDisaster(killedAfterTheProbe("""
        restart(kv[0]); wait until healthy(kv) timeout 1m
        if not first { remote kv[0] "./kv restart"; wait until healthy(kv) timeout 1m }"""),
        Invariant.CHANGED_ONCE, "kv-1 was restarted 2 times, expected once");
  }

  /** The probe has a side effect, so it answers differently if upg is killed before it records the answer. */
  private RehearsalResult killedAfterTheProbe(String statements) throws IOException {
    var text = "let first = (probe kv[0] accept [0, 1] \"mkdir probed.log\").code == 0\n" + statements;
    return toy.run(text, 2, "kill:24");
  }

  @Test
  void aChangeThatRunsTwice() throws IOException {
    afterDisaster(killedAfterTheProbe("remote kv[1] \"true\"\nif not first { remote kv[1] \"true\" }"),
        Invariant.CHANGED_ONCE, "`true` on kv-2 ran 2 times, expected once");
  }

  @Test
  void aChangeThatAResumeSendsToAnotherNode() throws IOException {
    var result = killedAfterTheProbe("let node = if first then kv[1] else kv[2]\nremote node \"true\"");
    afterDisaster(result, Invariant.SAME_REQUESTS, "the run sent `true` on kv-3 instead of `true` on kv-2");
    afterDisaster(result, Invariant.NO_FALSE_SUCCESS, "the run succeeded without changing kv-2");
  }

  @Test
  void aCommandMayHaveARandomPathOrTheTime() throws IOException {
    assertEquals(TrialResult.Verdict.PASSED, toy.run("""
        let name = (probe kv[0] "mktemp -u; date +%s").stdout
        remote kv[0] "echo ${name}\"""", 1, "kill:25").trials().getFirst().verdict());
  }

  @Test
  void aLoopRestartsAnotherNodeThanItsOwn() throws IOException {
    toy.limit("kv-1");
    assertEquals(List.of(),
        toy.run(ROLL + "\nrestart(kv[2]); wait until healthy(kv) timeout 1m", 0).undisturbed().violations());
    find(
        List.of(toy.run("foreach node in kv { remote kv[1] \"./kv restart\"; wait until healthy(kv) timeout 1m }", 0)
            .undisturbed()),
        Invariant.LIMIT, "a loop took down kv-2, which is outside --limit");
  }

  @Test
  void aSecretThatAKillLeavesOnANode() throws IOException {
    Files.writeString(toy.file("cluster.yml"),
        Files.readString(toy.file("cluster.yml")).replace("version: 2.0", "token: hunter2222"));
    var result = toy.run("param token: secret\nremote kv[0] env { TOKEN: token } \"echo $TOKEN\"", 9, "kill:25");
    afterDisaster(result, Invariant.SECRETS, "a file in ~/.upg on kv-1 contained a secret");
  }

  @Test
  void aLeaderThatIsLookedUpOnlyOnce() throws IOException {
    Files.writeString(toy.file("install"), "echo kv-3 > ../leader\n", StandardOpenOption.APPEND);
    Files.writeString(toy.file("move-leader"), "#!/bin/sh\ngrep -x \"$HOST\" ../leader && echo kv-1 > ../leader\n");
    toy.describe("postcondition:\n  the leader has a snapshot: test -e \"../$(cat ../leader)/snapshot.log\"");
    var result = toy.run("""
        let leader = (probe kv[0] "cat ../leader").stdout.trim()
        remote kv[0] "true"
        remote kv[0] "touch ../${leader}/snapshot.log\"""", 9, "leader:26");
    assertEquals(List.of(), result.undisturbed().violations());
    for (var cause : List.of("upg is killed", "fails")) {
      find(result.trials().stream()
          .filter(trial -> trial.story().getFirst().contains(cause) && trial.story().contains("the leader moves"))
          .toList(), Invariant.CUSTOM, "\"the leader has a snapshot\" doesn't hold");
    }
  }

  @Test
  void aLeaderThatNeverHandsOver() throws IOException {
    toy.addLeader();
    find(List.of(toy.run(ROLL, 0).undisturbed()), Invariant.HAND_OVER, "kv-3 was taken down while it was the leader");
  }

  @ParameterizedTest
  @CsvSource({INSTALL + ", change", "pause 1m, pause"})
  void anElectionAfterTheHandOver(String between, String opening) throws IOException {
    toy.addLeader();
    afterDisaster(toy.run(restartAfter(HAND_OVER, between), 1, "election:kv-1:" + opening + "-1"), Invariant.HAND_OVER,
        "kv-1 was taken down while it was the leader");
  }

  @Test
  void aHandOverDirectlyBeforeTheStopSurvivesEachElection() throws IOException {
    toy.addLeader();
    passes(3, toy.run(restartAfter(INSTALL, HAND_OVER), 9, "election"));
  }

  @Test
  void aHangAfterTheHealthCheck() throws IOException {
    toy.addProcesses();
    afterDisaster(toy.run(restartAfter("require healthy(kv)", INSTALL), 1, "freeze:kv-2:kv-1:change-1"),
        Invariant.AVAILABILITY, "kv-1 was taken down while kv-2 was not responding");
  }

  @Test
  void aCheckOfProcessesMissesAHang() throws IOException {
    toy.addProcesses();
    var check = "require kv.all(other -> (probe other accept [0, 1] \"kill -0 $(cat pid)\").code == 0)";
    afterDisaster(toy.run(restartAfter(check), 1, "freeze:kv-2:kv-1:resume"), Invariant.AVAILABILITY,
        "kv-1 was taken down while kv-2 was not responding");
  }

  @Test
  void aHealthCheckDirectlyBeforeTheStopSurvivesEachHang() throws IOException {
    toy.addProcesses();
    passes(3, toy.run(restartAfter(INSTALL, "require healthy(kv)"), 9, "freeze:kv-2"));
  }

  /** Restarts only kv-1. */
  private static String restartAfter(String... statements) {
    return ROLL.replace("in kv {", "in [kv[0]] {\n" + String.join("\n", statements) + "\n");
  }

  private static void passes(int disasters, RehearsalResult result) {
    assertEquals(Collections.nCopies(disasters, TrialResult.Verdict.PASSED),
        result.trials().stream().map(TrialResult::verdict).toList(), result::toString);
  }

  @Test
  void aRunIsResumedWithoutADeadNodeIfItsBatchHasRoom() throws IOException {
    var trial = toy.run("foreach node in [kv[2]] batch 2 { remote node \"true\" }", 1, "dead").trials().getFirst();
    assertEquals(List.of(), trial.violations());
    assertEquals(List.of("the operator gives up kv-3", "`upg resume` succeeds"), trial.story().subList(2, 4));
  }

  @Test
  void aSettingThatOnlyADeadNodeCanRestore() throws IOException {
    var result = toy.run(
        """
            scope drained(via: node) { enter { remote via "echo 0 > ../kv-2/weight" }; leave { remote via "echo 100 > ../kv-2/weight" } }
            with drained(kv[0]) {
              remote kv[0] "true"
            }""",
        1, "dead:26");
    afterDisaster(result, Invariant.SETTINGS_RESTORED, "weight on kv-2 is `0`, expected `100`");
    assertEquals("`upg abort` succeeds", result.trials().getFirst().story().getLast());
  }

  @Test
  void aTemporaryFileThatAFailureLeaves() throws IOException {
    afterDisaster(toy.run("""
        try { remote kv[0] "touch package.tmp"; remote kv[0] "rm package.tmp" } rescue e { say e }""", 2, "fail"),
        Invariant.NOTHING_LEFT, "kv-1 has files that the undisturbed run doesn't leave: package.tmp");
  }

  @Test
  void aFileMayBeOnAnotherHostThanInTheUndisturbedRun() throws IOException {
    assertEquals(TrialResult.Verdict.PASSED,
        toy.run("try { remote kv[0] \"touch snapshot-1\" } rescue e { remote kv[1] \"touch snapshot-2\" }", 1, "fail")
            .trials().getFirst().verdict());
  }

  @Test
  void aJobDirectoryThatStays() throws IOException {
    find(List.of(toy.run("remote kv[1] \"mkdir .upg/jobs/stale\"", 0).undisturbed()), Invariant.NOTHING_LEFT,
        "~/.upg/jobs on kv-2");
  }

  @Test
  void aSwallowedFailure() throws IOException {
    afterDisaster(toy.run("try { remote kv[0] \"./kv install 2.0\" } rescue e { say e }\n" + ROLL, 1, "fail:24"),
        Invariant.NO_FALSE_SUCCESS, "kv-1 runs 1.0 instead of 2.0");
  }

  @Test
  void theSummaryMissesASettingOutsideAScope() throws IOException {
    afterDisaster(toy.run("remote kv[0] \"./kv balancer off\"\nremote kv[0] \"./kv balancer on\"", 1, "fail:25"),
        Invariant.TRUE_SUMMARY,
        "the run reported \"still set: nothing\", but balancer on kv-1 is `off`, expected `on`");
  }

  @Test
  void theSummaryMissesAServerAfterAnotherProgramsStart() throws IOException {
    afterDisaster(
        toy.run(
            """
                foreach node in [kv[0]] { remote node "./kv stop"; remote node "false start || true"; require status(node) != "" }
                remote kv[1] "true"
                remote kv[0] "./kv start"; wait until healthy(kv) timeout 1m""",
            1, "fail:25"),
        Invariant.TRUE_SUMMARY,
        "the run took kv-1 down, and it is not healthy");
  }

  @Test
  void theSummaryMissesANodeThatAnotherOnesWorkRestarted() throws IOException {
    find(
        List.of(
            toy.run("foreach node in [kv[0]] { remote kv[1] \"./kv restart\"; wait until healthy(kv) timeout 1m }", 0)
                .undisturbed()),
        Invariant.TRUE_SUMMARY, "\"kv-2: not touched\", but the run stopped or restarted kv-2");
  }

  @Test
  void theSummarySaysDoneAfterASwallowedFailure() throws IOException {
    afterDisaster(toy.run("""
        foreach node in [kv[0]] {
          try { remote node "./kv install 2.0" } rescue e { say e }
          restart(node); wait until healthy(kv) timeout 1m
        }
        require (probe kv[0] "./kv version").stdout.trim() == "2.0\"""", 1, "fail:25"), Invariant.TRUE_SUMMARY,
        "\"kv-1: done\", but kv-1 runs 1.0 instead of 2.0");
  }

  @Test
  void theSummaryRepeatsAHealthCheckThatMissesADownServer() throws IOException {
    afterDisaster(toy.run("""
        ## @gate
        probe reachable(nodes: list<node { home: path }>) -> bool { return nodes.all(node -> status(node) != "") }
        remote kv[0] "./kv stop"; remote kv[0] "false start || true"; require reachable(kv)
        remote kv[1] accept [1] "false stop node_exporter"
        remote kv[0] "./kv start"; wait until healthy(kv) timeout 1m""", 1, "fail:27"), Invariant.TRUE_SUMMARY,
        "\"health check passes\", but kv-1 is not healthy");
  }

  @Test
  void aRunThatCannotBeResumed() throws IOException {
    afterDisaster(toy.run("""
        remote kv[0] "touch package"
        try { remote kv[0] "cat package" } always { remote kv[0] "rm -f package" }""", 2, "fail:25"),
        Invariant.SAME_END, "the run can't be finished");
  }

  @Test
  void anAbortMayRunAnAlwaysBlock() throws IOException {
    assertEquals(TrialResult.Verdict.PASSED,
        toy.run("try { " + ROLL + " } always { remote kv[0] \"true\" }", 1).trials().getFirst().verdict());
  }

  @Test
  void secretsAreHidden() throws IOException {
    Files.writeString(toy.file("cluster.yml"),
        Files.readString(toy.file("cluster.yml")).replace("version: 2.0", "token: hunter2222"));
    Files.writeString(toy.file("settings"), "#!/bin/sh\n[ ! -e leaked ] || echo password=hunter2222\n");
    find(List.of(toy.run("param token: secret\nremote kv[0] \"touch leaked\"", 0).undisturbed()),
        Invariant.SETTINGS_RESTORED, "password on kv-1 is `<hidden>`");
  }

  @Test
  void lostWrites() throws IOException {
    Files.writeString(toy.file("cluster.yml"), Files.readString(toy.file("cluster.yml")).replace("model: true", ""));
    find(List.of(toy.run("remote kv[0] \": > ../data\"", 0).undisturbed()), Invariant.NO_LOST_WRITES, "Lost ");
  }

  @Test
  void theUsersOwnConditions() throws IOException {
    toy.describe("invariant:\n  gets traffic: grep -x 100 weight\npostcondition:\n  upgraded: grep 2.0 running");
    var trials = List
        .of(toy.run("remote kv[1] \"echo 0 > weight\"; remote kv[1] \"echo 100 > weight\"", 0).undisturbed());
    find(trials, Invariant.CUSTOM, "after `echo 0 > weight` on kv-2, \"gets traffic\" doesn't hold on kv-2");
    find(trials, Invariant.CUSTOM, "after the run, \"upgraded\" doesn't hold on kv-1");
  }

  private static Violation afterDisaster(RehearsalResult result, Invariant invariant, String message) {
    assertEquals(List.of(), result.undisturbed().violations());
    return find(result.trials(), invariant, message);
  }

  private static Violation find(List<TrialResult> trials, Invariant invariant, String message) {
    return trials.stream().flatMap(trial -> trial.violations().stream())
        .filter(violation -> violation.invariant() == invariant && violation.message().contains(message)).findFirst()
        .orElseThrow(() -> new AssertionError(trials));
  }
}

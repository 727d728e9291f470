package dev.upg.cli;

import static dev.upg.cli.CommandsInFolder.assertEnds;
import static dev.upg.cli.StoredCluster.runName;
import static dev.upg.cli.StoredCluster.upg;
import static dev.upg.cli.UpgradedStore.UPGRADE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code upg rollback}, what offers it, and what it takes from the run that it undoes. */
@Gate
@Execution(ExecutionMode.CONCURRENT)
final class RollbackCommandTest extends WithUpgradedStore {
  /** Returns the run's name. */
  private String failAt(String node, String options) throws IOException {
    store.touch(node + "/broken-2.0");
    return runName(upg(3, session, UPGRADE + options));
  }

  private List<String> states() {
    return upg(0, session, "runs").out().lines().map(line -> line.split(" +", -1)[1]).sorted().toList();
  }

  @Test
  void theCommandsOnTheScreenReturnTheChangedNodesAndCloseBothRuns() throws IOException {
    store.touch("kv-2/broken-2.0");
    var failed = upg(3, session, UPGRADE + " --set note=! --set archive=.tgz");
    assertEnds(failed, 3, "continue     upg resume", "rollback     upg rollback   returns kv-2, kv-1 to 1.0");
    var run = runName(failed);
    assertEnds(session.run("show"), 0, "rollback     upg rollback   returns");
    assertEnds(session.run("show", run), 0, "rollback     upg rollback " + run);
    assertEnds(session.run("rollback"), 2, "Rollback, planned from the record", "may be down  kv-2",
        "restores     kv-2: leaders off kv-2",
        "Return kv-2, kv-1 to 1.0, and end run " + run + "?",
        "add `--yes`");
    assertEquals("2.0 down(away) 1.0 on", store.state());
    assertEquals(Set.of(run), store.lockHolders());

    assertEnds(session.run("rollback", run, "--yes"), 0, "restored the state before `leaders off kv-2`",
        "running now  kv-1, kv-2, kv-3: 1.0",
        "health check passes", "Succeeded");
    assertEquals("kv-1=2.0!.tgz kv-2=2.0!.tgz kv-2=1.0! kv-1=1.0!", store.changes());
    assertEquals(OLD, store.state());
    assertEquals(Set.of(), store.lockHolders());
    assertEquals(List.of("aborted", "succeeded"), states());
    assertEnds(session.run("show", run), 0, "rolled back  kv-1, kv-2, by run ",
        "nodes        kv-3: not touched\nstill set    nothing");
    assertEnds(session.run("rollback"), 2, "Run " + run + " has been rolled back already");
  }

  @Test
  void theLastLineHasTheOptionThatTheRefusalAsksFor() throws IOException {
    Files.writeString(root.resolve("parameters.yml"), "note: a\n");
    var run = failAt("kv-2", " --set-file parameters.yml --accept no-room=checked");
    Files.writeString(root.resolve("parameters.yml"), "note: b\n");
    var again = "rollback " + run + " --yes --accept-changes";
    assertEnds(session.run("rollback", "--yes"), 2, "\n  upg " + again + "\n");
    var screen = upg(0, session, again).seen();
    assertFalse(screen.contains("was not used") || screen.contains("Loops are limited"), screen);
  }

  @Test
  void aRollbackThatItsChecksRefuseLeavesTheRunAsItWas() throws IOException {
    var run = failAt("kv-2", "");
    Files.writeString(root.resolve("balancer"), "off\n");
    var refused = store.checkout(root, "").answering("y").run("rollback", "--set", "note=a b");
    assertEnds(refused, 2, "the balancer is off", "may be down", "upg rollback " + run + " --set note='a b'");
    assertFalse(refused.seen().contains("upg resume") || refused.seen().contains("or stop?"), refused.seen());
    assertEquals(Set.of(run), store.lockHolders());

    Files.writeString(root.resolve("balancer"), "on\n");
    store.remove("kv-2/broken-2.0");
    upg(0, session, "resume --rerun");
    assertEquals("2.0 2.0 2.0 on", store.state());
  }

  @ParameterizedTest
  @CsvSource({"rollback --yes, 1", "rollback --yes -v, 2"})
  void onlyTheFullPlanRepeatsThePreflight(String command, int probes) throws IOException {
    failAt("kv-1", "");
    var playbook = root.resolve("rollback.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("kv.roll(",
        "require (probe servers[0] in servers[0].home \"sh ../count\").code == 0\nkv.roll("));
    Files.writeString(root.resolve("count"), "echo probe >> ../probes");
    upg(0, session, command);
    assertEquals(probes, Files.readAllLines(root.resolve("probes")).size());
  }

  @Test
  void aRefusalNeverAdvisesResumingTheUpgrade() throws IOException {
    var run = failAt("kv-1", "");
    var playbook = root.resolve("rollback.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("kv.roll(",
        "require servers.is_empty() else \"Start it, then run `upg resume`\"\nkv.roll("));
    assertEnds(session.run("rollback", "--yes"), 2, "Start it, then run `upg rollback " + run + " --yes`");
  }

  @Test
  void theAdviceOfARefusalKeepsTheOverrides() throws IOException {
    var run = failAt("kv-1", "");
    var playbook = root.resolve("rollback.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("kv.roll(",
        "require servers.is_empty() else \"Not now\"\nconfirm back: \"Return?\"\nkv.roll("));
    var options = " --give-up kv-3 --reason burnt --approve back --yes";
    assertEnds(session.run(("rollback" + options).split(" ", -1)), 2, "upg rollback " + run + options);
  }

  @Test
  void theFailurePromptOffersIt() throws IOException {
    store.touch("kv-1/broken-2.0");
    var result = session.answering("rollback", "y").run(UPGRADE.split(" "));
    assertEnds(result, 3, "rollback or stop? ", "return kv-1 to 1.0", "Succeeded");
    assertFalse(result.seen().contains("continue     upg resume"), result.seen());
    assertEquals(OLD, store.state());
    assertEquals(List.of("aborted", "succeeded"), states());
  }

  @Test
  void aRunThatRollsItselfBackHasStillFailed() throws IOException {
    store.touch("kv-3/broken-2.0");
    assertEnds(session.run((UPGRADE + " --on-failure rollback").split(" ")), 3, "Failed after",
        "running now  kv-1, kv-2, kv-3: 1.0", "has failed, and was rolled back.");
    assertEquals(OLD, store.state());
    assertEnds(session.run("run rollback.upg -i hosts.ini --set version=1.0 --on-failure rollback".split(" ")), 2,
        "names its rollback");
  }

  @Test
  void eachNodeReturnsToItsOwnVersionAndALimitLeavesTheRestForLater() throws IOException {
    store.start("1.0", "1.1", "1.2");
    var run = failAt("kv-3", "");
    assertEnds(session.run("rollback", "--yes", "--limit", "kv-1"), 2, "kv-3 may be down, and must go first");
    assertEnds(session.run("rollback", "--yes", "--limit", "!kv-2"), 0,
        "This takes 2 runs: kv-3 to 1.2; kv-1 to 1.0.",
        "Not rolled back: kv-2. To return them too: `upg rollback " + run + "`");
    assertEquals("1.0 2.0 1.2 on", store.state());
    assertEquals(Set.of(), store.lockHolders());
    upg(0, session, "rollback --yes");
    assertEquals("kv-1=2.0 kv-2=2.0 kv-3=2.0 kv-3=1.2 kv-1=1.0 kv-2=1.1", store.changes());
  }

  @Test
  void aNodeThatHasLeftTheInventoryIsNamedAndLeftOut() throws IOException {
    upg(0, session, UPGRADE);
    Files.writeString(root.resolve("hosts.ini"),
        Files.readString(root.resolve("hosts.ini")).replaceAll("kv-3 .*\n", ""));
    assertEnds(session.run("rollback", "--yes"), 2, "not rolled back: kv-3", "--accept-changes");
    upg(0, session, "rollback --yes --accept-changes");
    assertEquals("1.0 1.0 2.0 on", store.state());
  }

  @Test
  void aRunThatSucceededReturnsOnlyWhatItChanged() throws IOException {
    store.start("2.0", "1.0", "1.0");
    upg(0, session, UPGRADE);
    upg(0, session, "rollback --yes");
    assertEquals("2.0 1.0 1.0 on", store.state());
  }

  @Test
  void aFailedRollbackListsBothRunsSettingsAndIsResumed() throws IOException {
    var run = failAt("kv-2", " --set token=s3cret-token");
    store.touch("kv-1/broken-1.0");
    var failed = session.run("rollback", "--yes", "--set", "token=s3cret-token");
    assertEnds(failed, 3, "kv-2: leaders off kv-2, from run " + run, "leaders off kv-1",
        "upg resume --set-file FILE");
    assertFalse(failed.seen().contains("upg rollback"), failed.seen());
    assertEnds(session.run("rollback"), 2, "is an unfinished rollback of run " + run);

    store.remove("kv-1/broken-1.0");
    store.touch("kv-2/stuck");
    assertEnds(session.run("resume", "--rerun", "--set", "token=s3cret-token"), 3,
        "kv-2: leaders off kv-2, from run " + run);
    assertEquals("1.0 1.0(away) 1.0 on", store.state());
    assertEquals(1, store.lockHolders().size());

    store.remove("kv-2/stuck");
    assertEnds(session.run("resume", "--set", "token=s3cret-token"), 0, "running now  kv-1, kv-2, kv-3: 1.0");
    assertEquals(OLD, store.state());
    assertEquals(List.of("aborted", "succeeded"), states());
  }

  private void killWhileTheSecondNodeIsDown() throws Exception {
    store.touch("kv-2/hold");
    try (var child = Child.start(root, (UPGRADE + " -vv").split(" "))) {
      child.readUntil("holding");
      child.signal("KILL");
      child.end();
    }
    store.remove("kv-2/hold");
  }

  @Test
  void aRunThatDiedHasItsSettingsRestoredBeforeThePlan() throws Exception {
    killWhileTheSecondNodeIsDown();
    assertEnds(session.run("rollback", "--yes"), 0, "Before the rollback", "Succeeded");
    assertEquals(OLD, store.state());
    assertEquals(Set.of(), store.lockHolders());
  }

  @Test
  void afterANoTheRunCanStillBeResumed() throws Exception {
    killWhileTheSecondNodeIsDown();
    assertEnds(store.checkout(root, "").answering("n").run("rollback"), 2, "Nothing was rolled back.");
    assertEquals("2.0 2.0(away) 1.0 on", store.state());
    upg(0, session, "resume");
    assertEquals("2.0 2.0 2.0 on", store.state());
    assertEquals("kv-1=2.0 kv-2=2.0 kv-3=2.0", store.changes());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      finalize()                                                 | the run has finalized the upgrade
      report.no_rollback(servers[1], "kv-2 has the new format")  | kv-2 has the new format
      finalize(); report.no_rollback(servers[1], "use a backup") | use a backup
      """)
  void whereItIsImpossibleEveryScreenSaysWhy(String statement, String reason) throws IOException {
    session = store.checkout(root, "## @finalizes\naction finalize() { remote servers[0] \"true\" }\n" + statement
        + "\nrequire not kv.up(servers[0])\n");
    var failed = session.answering("rollback", "stop").run(UPGRADE.split(" "));
    assertEnds(failed, 3, "A rollback is not possible: " + reason, "Type retry or stop.", "rollback     not possible");
    assertEnds(session.run("rollback", "--yes"), 2, "can't be rolled back: " + reason);
    assertEquals("2.0 2.0 2.0 on", store.state());
  }

  @Test
  void itIsNotOfferedWithoutAChangeOrWithoutItsPlaybook() throws IOException {
    Files.writeString(root.resolve("balancer"), "off\n");
    assertFalse(upg(3, session, UPGRADE).seen().contains("upg rollback"));
    assertEnds(session.run("rollback"), 2, "it has changed no server");

    store.start("1.0", "1.0", "1.0").touch("kv-1/broken-2.0");
    store.remove("rollback.upg");
    var failed = upg(3, session, UPGRADE);
    assertEnds(failed, 3, "`@rollback` names `rollback.upg`, which doesn't exist");
    assertFalse(failed.out().contains("upg rollback"), failed.out());
    assertEnds(session.run("rollback"), 2, "its playbook named no rollback", "--take-over " + runName(failed));
  }

  @Test
  void aNodeThatWasDownNeedsItsVersionFromTheOperator() throws IOException {
    store.remove("kv-2/running");
    failAt("kv-2", "");
    assertEnds(session.run("rollback", "--yes"), 2, "Add `--set version=VERSION`");
    assertEnds(session.run("rollback", "--yes", "--set", "version=1.0", "--set", "nope=1"), 2, "nope");
    upg(0, session, "rollback --yes --set version=1.0");
    assertEquals(OLD, store.state());
  }

  @Test
  void whatALaterRunHasChangedIsNotUndoneUnasked() throws IOException {
    var first = runName(upg(0, session, UPGRADE));
    upg(0, session, UPGRADE.replace("2.0", "3.0"));
    assertEnds(session.run("rollback", first, "--yes"), 2, "Other runs changed this cluster after run " + first);
    assertEquals("3.0 3.0 3.0 on", store.state());
    upg(0, session, "rollback " + first + " --yes --accept-changes");
    assertEquals(OLD, store.state());
  }

  @Test
  void anAbortEndsWithWhatItFindsAndNotWithWhatTheRunLeft() throws IOException {
    var run = failAt("kv-2", "");
    upg(0, session, "run rollback.upg -i hosts.ini --set version=1.0 --take-over " + run);
    var aborted = session.run("abort", run, "--accept-changes");
    assertEnds(aborted, 0, "running now  kv-1, kv-2, kv-3: 1.0", "health check passes");
    assertFalse(aborted.out().matches("(?s).*(may be down|  2\\.0).*"), aborted.out());
  }

  @Test
  void anAbortNamesTheServerThatIsStillDown() throws IOException {
    store.remove("kv-2/running");
    failAt("kv-2", "");
    assertEnds(session.run("abort"), 0, "kv-1, kv-3: 1.0", "kv-2: not responding",
        "health check FAILS: kv.status(…): kv-2 is down");
  }

  @Test
  void aTakeOverThatChangesNothingLeavesTheLockWithTheOldRun() throws IOException {
    var run = failAt("kv-2", "");
    var other = store.checkout(root.resolve("other"), "");
    var back = "run rollback.upg -i hosts.ini --set version=1.0";
    Files.writeString(root.resolve("balancer"), "off\n");
    for (var operator : List.of(session, other)) {
      upg(3, operator, back + " --take-over " + run);
      assertEquals(Set.of(run), store.lockHolders());
      assertEnds(operator.run(back.split(" ")), 4, run);
    }
    upg(0, other, "abort");
    assertEquals(Set.of(run), store.lockHolders());

    Files.writeString(root.resolve("balancer"), "on\n");
    upg(0, session, "resume");
    assertEquals("1.0 1.0(away) 1.0 on", store.state());
    assertEnds(session.run("show", run), 0, "taken over");
  }

  @Test
  void anotherMachineRollsBackARunInAStore() throws IOException {
    var url = PostgresServer.shared().newDatabase().url();
    session = store.checkout(root.resolve("first"), "").with("UPG_STORE", url);
    var run = failAt("kv-2", " --cluster kv");
    session = store.checkout(root.resolve("second"), "").with("UPG_STORE", url);
    store.touch("kv-1/broken-1.0");
    var rollback = upg(3, session, "rollback " + run + " --yes");
    assertEnds(rollback, 3, "upg resume ");

    store.remove("kv-1/broken-1.0");
    session = store.checkout(root.resolve("third"), "").with("UPG_STORE", url);
    assertEnds(session.run("resume", "--cluster", "kv", "--rerun"), 0, "running now  kv-1, kv-2, kv-3: 1.0");
    assertEquals(OLD, store.state());
    assertEquals(Set.of(), store.lockHolders());
    assertEnds(session.run("runs", "--cluster", "kv"), 0, "aborted", "succeeded");
    assertEnds(session.run("show", run), 0, "rolled back  kv-1, kv-2");
  }
}

package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.Session;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a user's module gets from {@code rolling}, on three real processes of which {@code a} leads. */
@Gate
class RollingTest extends ToyServers {
  private static final List<String> NODES = List.of("a", "b", "c");

  @Test
  void theLeaderHandsOverAndGoesLastThenTheUpgradeIsFinalized() throws IOException {
    assertEnds(upgrade(INSTALL, "--approve", "finalize"), 0, "done    1.0 → 2.0");
    assertEquals("( stop-b start-b ) ( stop-c start-c ) hand-over ( stop-a start-a ) finalize", events());
    assertEnds(upgrade(INSTALL), 0, "no server of this run was due");
    assertTrue(events().endsWith("finalize"));
  }

  @Test
  void aMemberThatIsDownGoesFirst() throws IOException {
    kill("c");
    assertEnds(upgrade(INSTALL, "--approve", "finalize"), 0, "already down, and so first: c");
    assertTrue(events().startsWith("( start-c ) ( stop-b"), events());
  }

  @Test
  void anAcceptedFindingSkipsNoLaterCheckAndHoldsForTheRollback() throws IOException {
    Files.writeString(folder.resolve("c/start"), ": --wipe\n" + Files.readString(folder.resolve("c/start")));
    Files.createFile(folder.resolve("c/broken-2.0"));
    var room = List.of("--set", "room=1000TiB", "--accept", "no-room=it grows", "--on-failure", "rollback");
    assertEnds(upgrade(INSTALL, room.toArray(String[]::new)), FAILED,
        "c: the next start of toyd gets --wipe from " + folder);
    assertEquals("", events());
    assertEnds(
        upgrade(INSTALL,
            Stream.concat(room.stream(), Stream.of("--accept", "unsafe-at-restart=inert")).toArray(String[]::new)),
        FAILED, "running now  a, b, c: 1.0", "was rolled back");
  }

  @Test
  void anOptionThatAppearsDuringTheRunKeepsItsServerUp() throws IOException {
    assertEnds(upgrade(INSTALL + "; echo ': --wipe' >> ../c/start"), FAILED, "c was not stopped",
        "[unsafe-at-restart]");
    assertFalse(events().contains("stop-c"), events());
  }

  @Test
  void aCheckGivesTheCauseInsteadOfTheSymptom() throws IOException {
    Files.writeString(folder.resolve("check.upg"), """
        playbook "Check"
        use "./toy.upg" as toy
        inventory { group db: toy.Member { nodes 3 } }
        toy.check_health(db)
        """);
    kill("c");
    assertTrue(run("check.upg").seen().contains("c is not responding"));
    Files.writeString(folder.resolve("locked"), "yes");
    var seen = run("check.upg").seen();
    assertTrue(seen.contains("Unlock it [locked]") && !seen.contains("not responding"), seen);
  }

  @Test
  void aRepairedServerMustStillBeUpAtTheEnd() throws IOException {
    kill("c");
    Files.writeString(folder.resolve("upgrade.upg"), Files.readString(folder.resolve("upgrade.upg")).replace(
        "toy.roll(db, rollout)", """
            toy.roll_member(db, db[2], rollout, [])
            remote db[2] in db[2].home timeout 1m "sh stop"
            toy.conclude(db, rollout, [])"""));
    assertEnds(upgrade(INSTALL), FAILED, "c is down again");
  }

  @Test
  void noServerStopsWhileAnotherIsDown() throws IOException {
    var result = upgrade(INSTALL + "; rm -f ../c/running", "--set", "heal_timeout=3s");
    assertEnds(result, FAILED, "health check FAILS: toy.problems(…): c is silent",
        "b: responding but not verified");
    assertEquals("( stop-b start-b )", events());
  }

  @Test
  void aServerWithALabelIsFoundRespondingToo() throws IOException {
    var module = folder.resolve("toy.upg");
    var failing = Files.readString(module).replace("is silent\")",
        "is silent\") + _read(cluster[0], \"../sick\").lines()");
    Files.writeString(module, failing + """
        fun label(cluster: Cluster, node: Member) -> string { return "toyd of ${node.name}" }
        """);
    assertEnds(upgrade(INSTALL + "; echo lagging > ../sick", "--set", "heal_timeout=3s"), FAILED,
        "b: responding but not verified");
  }

  @Test
  void theOutlineOfARollbackBeginsWithWhetherTheClusterWasServing() throws IOException {
    assertEnds(upgrade(INSTALL + "; echo off > fsync"), FAILED, "fsync was on, is off");
    assertEnds(new Session(folder).run("rollback", "--color", "always"), 2,
        "plans each step)\ncluster      serving: all servers respond");
  }

  @Test
  void aServerThatStopsBesideTheFailedOneIsNamedAmongTheNodes() throws IOException {
    var failed = upgrade(INSTALL + "; rm ../c/running; exit 1");
    assertEnds(failed, FAILED, "c: not touched, but NOT RESPONDING");
  }

  @Test
  void aFailedHealthCheckNamesTheOtherServerThatHasStopped() throws IOException {
    var failed = upgrade(INSTALL + "; rm ../c/running", "--set", "heal_timeout=3s");
    assertEnds(failed, FAILED, "upg resume     after repairing c: the rest is healthy");
    assertEnds(new Session(folder).run("rollback"), 2, "not verified b");
  }

  @Test
  void aRefusedRollbackSaysWhetherTheClusterServesNow() throws IOException {
    assertEnds(upgrade(INSTALL + "; echo off > fsync"), FAILED, "fsync was on, is off");
    kill("c");
    var refused = new Session(folder).run("rollback", "--yes");
    assertEnds(refused, 2, "(when the run ended, at ", "cluster      serving without c");
  }

  @Test
  void aChangedSettingStopsTheRunAtTheFirstServer() throws IOException {
    assertEnds(upgrade(INSTALL + "; echo off > fsync"), FAILED, "fsync was on, is off",
        "health check passes: toy.problems(…)");
    assertEquals("( stop-b start-b )", events());
  }

  @Test
  void aServerThatComesBackOnItsOldVersionFails() throws IOException {
    var result = upgrade("true");
    assertEnds(result, FAILED, "toyd on b is running, but not version 2.0: it reports 1.0",
        "finalize: whether to pass a point of no return\nRun upg");
    assertFalse(result.seen().contains("--set version"), result.seen());
    assertTrue(!events().contains("stop-c"), events());
  }

  @Test
  void aMistypedVersionLeavesTheServerUpAndCanBeCorrected() throws IOException {
    assertEnds(run("upgrade.upg", "--set", "version=2.1", "--set", "archive=" + archive("2.0")), FAILED,
        "but not version 2.1", "b: was 1.0, unfinished", "health check passes", "returns b to 1.0",
        "`upg resume --set version=2.0 --accept-changes`");
    assertEnds(session.run("resume", "--set", "version=2.0", "--accept-changes", "--approve", "finalize"), 0);
  }

  @Test
  void aWaitThatCannotEndFailsWithTheServersReason() throws IOException {
    editModule("action hand_over", """
        probe has_started(node: Member) -> bool { return _read(node, "stuck") == "" }
        probe fatal_problems(node: Member) -> list<string> { return _read(node, "stuck").lines() }
        action hand_over""");
    assertEnds(upgrade(INSTALL + "; echo no donor > stuck", "--limit", "b"), FAILED,
        "b was started, but can't recover: no donor");
    Files.delete(folder.resolve("b/stuck"));
    assertEnds(session.run("resume"), 0);
  }

  @Test
  void aPlanAnnouncesNoSecondRestart() {
    var plan = session.run("plan", "upgrade.upg", "-i", "hosts.ini", "--set", "version=2.0", "--set",
        "install_command=" + INSTALL);
    assertEnds(plan, 0);
    assertFalse(plan.seen().contains("stopping it again"), plan.seen());
  }

  @Test
  void aRefusedHandOverLeavesTheLeaderUp() throws IOException {
    editModule("rm -f ../leader", "./refuse");
    assertEnds(upgrade(INSTALL, "--limit", "a,b"), FAILED, "a: 1.0, not restarted", "health check passes",
        "returns b to 1.0");
  }

  @Test
  void aRetryAcceptsARestartedServerThatStaysUp() throws IOException {
    Files.writeString(folder.resolve("c/bounce"),
        "cd ../b; rm running; while [ -e /proc/$(cat pid)/exe ]; do sleep 0.05; done; sh start\n");
    session = session.answering("retry");
    assertEnds(upgrade(INSTALL + "; [ ! -e bounce ] || sh bounce", "--approve", "finalize"), 0,
        "may be in a crash loop", "has now been up for 30s");
  }

  @Test
  void aScopeWithoutTextsIsNotShownAsTheLibrarysCall() throws IOException {
    editModule("leave { _log(node, \")\") }", "leave { remote node timeout 1m \"false\" }");
    for (var result : List.of(upgrade(INSTALL), session.run("show"), session.run("abort"))) {
      assertTrue(result.seen().contains("the settings of toy.around_stop"), result.seen());
      assertFalse(result.seen().contains("around_stop("), result.seen());
    }
  }

  @Test
  void aLenientGateDoesNotClearASilentLeader() throws IOException {
    editModule("rm -f ../leader", ": > running; ./refuse");
    editModule("not in excused and running_version(node) == none", "not in excused and node.shard == \"none\"");
    assertEnds(upgrade(INSTALL, "--limit", "a"), FAILED, "holds, but a may be down");
  }

  @Test
  void aHealthyClusterDoesNotClearAFailedStop() throws IOException {
    Files.writeString(folder.resolve("b/stop"), "exit 1\n");
    assertEnds(upgrade(INSTALL), FAILED, "holds, but b may be down");
  }

  @Test
  void aHealthyClusterDoesNotClearAFailedRecovery() throws IOException {
    editModule("action hand_over", "probe recovery_problems() -> list<string> { return [\"lags\"] }\naction hand_over");
    assertEnds(upgrade(INSTALL, "--set", "heal_timeout=3s"), FAILED, "holds, but b may be down", "lags. b's log ends");
  }

  @Test
  void aMemberOutsideTheLimitIsNotAnnouncedAsFirst() throws IOException {
    kill("b");
    kill("c");
    var seen = upgrade(INSTALL, "--limit", "b", "--set", "heal_timeout=3s").seen();
    assertTrue(seen.contains("and so first: b\n") && seen.contains("outside this run's limit: c\n"), seen);
  }

  @Test
  void membersOfOneShardAreNeverDownTogether() throws IOException {
    Files.writeString(folder.resolve("leader"), "nobody");
    var alone = "case $PWD in */a) test -e ../b/running;; */b) test -e ../a/running;; esac; ";
    assertEnds(upgrade(alone + INSTALL, "--set", "at_once=3", "--approve", "finalize"), 0, "Succeeded");
    for (var node : NODES) {
      assertEquals("2.0\n", Files.readString(folder.resolve(node).resolve("running")));
    }
  }

  @Test
  void aClaimThatNoChangeFollowedLapsesOnResume() throws IOException {
    assertEnds(resumeClaims(false, "b"), FAILED, "out of service: [b]");
  }

  @Test
  void aLapsedClaimIsMadeAgain() throws IOException {
    assertEnds(resumeClaims(false, "a"), FAILED, "out of service: [a]");
  }

  @Test
  void aClaimThatAChangeFollowedHoldsOnResume() throws IOException {
    assertEnds(resumeClaims(true, "b"), FAILED, "out of service: [a]");
  }

  /** The run fails after {@code a} has passed its check. Then the order of the loop puts {@code next} first. */
  private Session.Result resumeClaims(boolean changes, String next) throws IOException {
    Files.writeString(folder.resolve("claims.upg"), """
        playbook "Claims"
        use service
        use "./toy.upg" as toy
        inventory { group db: toy.Member { nodes 3 } }
        let servers = db.map(node -> toy.server(node))
        let rollout = service.Rollout(service.Release(version("2.0")), at_once: 2)
        foreach node in db order by not toy.leads(node) {
          require toy.server(node).claim(servers, rollout, busy -> []).is_empty()
          if %s { remote node "true" }
          require node.name == "none" else "out of service: ${service.out_of_service(servers)}"
        }
        """.formatted(changes));
    Files.writeString(folder.resolve("leader"), "a");
    assertEnds(run("claims.upg"), FAILED, "out of service: [a]");
    Files.writeString(folder.resolve("leader"), next);
    return new Session(folder).run("resume");
  }

  @Test
  void thePreflightRefusesBeforeAnyStop() throws IOException {
    assertEnds(run("rollback.upg", "--set", "version=0.9"), FAILED, "[nothing-to-restore]");
    assertEnds(run("upgrade.upg", "--set", "version=0.9", "--set", "install_command=true"), FAILED,
        "a, b, c: runs 1.0, which is newer than 0.9");
    assertEnds(run("upgrade.upg", "--set", "version=9.0", "--set", "install_command=true"), FAILED,
        "a, b, c: can't run 9.0 [too-new]");
    assertEquals("", events());
  }

  @Test
  void theMaintenanceWindowHoldsForTheLoop() throws IOException {
    var playbook = folder.resolve("upgrade.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("toy.roll(", "pause 50m\ntoy.roll("));
    var result = new Session(folder).on(Clock.virtual(Instant.parse("2026-01-01T00:00:00Z"))).run("run", "upgrade.upg",
        "-i", "hosts.ini",
        "--set", "version=2.0", "--set", "install_command=" + INSTALL, "--window", "00:00-01:00 UTC", "--node-time",
        "20m");
    assertEnds(result, FAILED, "window");
    assertEquals("", events());
  }

  @Test
  void aGivenUpMemberHoldsBackThoseOfItsShard() throws IOException {
    kill("b");
    assertEnds(upgrade(INSTALL, "--give-up", "b", "--reason", "disk failed"), FAILED, "disk failed");
    assertEquals("( stop-c start-c )", events());
  }

  @Test
  void aRollbackLeavesTheFilesOfAServerThatWasStoppedButNotUpgraded() throws IOException {
    assertEnds(install("2.0"), FAILED, "Waiting");
    assertEnds(new Session(folder).run("abort"), 0, "running now  a, b, c: 2.0");
    Files.writeString(folder.resolve("c/stop"), "exit 1\n", StandardOpenOption.APPEND);
    assertEnds(install("3.0"), FAILED, "rollback     upg rollback   returns c");
    Files.writeString(folder.resolve("c/stop"), "rm -f running\n");
    assertEnds(new Session(folder).run("rollback", "--yes"), 0, "running now  a, b, c: 2.0");
  }

  @Test
  void aRollbackDoesNotTrustTheFilesOfAServerThatWasDownBefore() throws IOException {
    Files.createFile(folder.resolve("b/broken-2.0"));
    Files.createFile(folder.resolve("b/broken-3.0"));
    assertEnds(install("2.0"), FAILED, "returns b to 1.0");
    assertEnds(new Session(folder).run("abort"), 0, "b: not responding");
    assertEnds(install("3.0"), FAILED, "returns b to 1.0");
    assertEnds(new Session(folder).run("rollback", "--yes"), 2, "[other-earlier-version]");
    assertEnds(new Session(folder).run("rollback", "--yes", "--set", "archive=" + archive("1.0")), 0,
        "running now  a, b, c: 1.0");
  }

  @Test
  void rollbacksFindTheKeptFilesOfEachEarlierUpgrade() throws IOException {
    var session = new Session(folder);
    for (var version : List.of("1.0.1", "1.0.2")) {
      assertEnds(install(version), FAILED, "Waiting");
    }
    assertEnds(session.run("rollback", "--yes", "--to", "1.0"), 0, "running now  a, b, c: 1.0\n");
  }

  @Test
  void aRollbackUndoesBothArchivesOfAResumedRun() throws IOException {
    Files.createFile(folder.resolve("c/broken-2.0"));
    Files.createFile(folder.resolve("c/broken-2.1"));
    assertEnds(install("2.0"), FAILED);
    var session = new Session(folder);
    assertEnds(session.run("resume", "--set", "version=2.1", "--set", "archive=" + archive("2.1"), "--accept-changes",
        "--edited", "rerun"), FAILED);
    assertEquals("2.1\n", Files.readString(folder.resolve("c/installed")));
    assertEnds(session.run("rollback", "--yes"), 0, "running now  a, b, c: 1.0");
  }

  @Test
  void aServerThatHangsInItsStartIsRolledBack() throws IOException {
    assertEnds(upgrade("echo $VERSION | sed /2.0/d > installed", "--set", "heal_timeout=20s"), FAILED,
        "returns b to 1.0");
    assertEnds(session.run("rollback", "--yes"), 0, "running now  a, b, c: 1.0");
  }

  @Test
  void aRollbackDoesNotStartTheFilesOfAnInstallCommandAgain() throws IOException {
    Files.createFile(folder.resolve("b/broken-2.0"));
    assertEnds(upgrade("echo 2.0 > installed", "--on-failure", "rollback"), FAILED, "[nothing-to-restore]");
  }

  @Test
  void aRollbackRunsTheInstallCommandUnlessThatNamesTheNewVersion() throws IOException {
    Files.createFile(folder.resolve("c/broken-2.0"));
    assertEnds(upgrade(INSTALL, "--on-failure", "rollback"), FAILED, "running now  a, b, c: 1.0", "was rolled back");
    assertEnds(upgrade("echo 2.0 > installed", "--on-failure", "rollback"), FAILED, "[nothing-to-restore]",
        "is not complete");
  }

  private Path archive(String version) throws IOException {
    ScriptFiles.run("sh", "-ec", "cd \"$0\"; mkdir $1; echo $1 > $1/installed; tar czf $1.tgz $1", folder.toString(),
        version);
    return folder.resolve(version + ".tgz");
  }

  /** Leaves the question whether to finalize unanswered. */
  private Session.Result install(String version) throws IOException {
    return run("upgrade.upg", "--set", "version=" + version, "--set", "archive=" + archive(version));
  }
}

package dev.upg.cli;

import static dev.upg.cli.StoredCluster.assertSays;
import static dev.upg.cli.StoredCluster.runName;
import static dev.upg.cli.StoredCluster.start;
import static dev.upg.cli.StoredCluster.upg;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.store.Controller;
import dev.upg.run.store.PostgresStore;
import dev.upg.run.store.StoreTimeouts;
import dev.upg.run.store.postgres.PgBouncer;
import dev.upg.run.store.postgres.PostgresAddress;
import dev.upg.run.store.postgres.PostgresServer;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.local.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on runs in PostgreSQL, from several directories. */
@Gate
final class StoredRunsTest {
  private static final String RUN = "run a.upg -i hosts.ini";

  private final PostgresServer.Database database = PostgresServer.shared().newDatabase();
  private final String shownUrl = database.url().replace(":" + PostgresServer.PASSWORD, "");
  @TempDir
  Path root;
  private StoredCluster cluster;

  @BeforeEach
  void createCluster() {
    cluster = new StoredCluster(root, database.url());
  }

  private Session.Result failHalfway(String line) throws IOException {
    cluster.touch("go", "broken");
    var failed = upg(3, cluster.checkout("first"), line);
    Files.delete(root.resolve("broken"));
    Files.move(root.resolve("first"), root.resolve("gone"));
    return failed;
  }

  @Test
  void thePrintedCommandResumesWithNothingButTheInventory() throws IOException {
    cluster.touch("release.tgz");
    var first = root.resolve("first");
    var failed = failHalfway(
        "run " + first + "/a.upg -i " + first + "/hosts.ini --set archive=" + root + "/release.tgz");
    Files.delete(root.resolve("release.tgz"));
    var resume = "resume " + runName(failed) + " --store " + shownUrl;
    assertSays("upg " + resume, failed);
    assertSays("upg " + resume, upg(0, cluster.machine("second"), "show"));
    assertFalse(Files.exists(root.resolve("gone/.upg")));

    assertSays("needs files that aren't here:\n  -i hosts.ini\n", upg(2, cluster.machine("second"), resume));
    assertSays("release.tgz` (parameter `archive`) was on the machine",
        upg(0, cluster.withInventory("second"), resume));
    assertEquals("set stop restore set start restore", cluster.changes());
    assertEquals(List.of(), cluster.locks());

    var third = cluster.machine("third");
    assertSays("1/1     (web-1)  Restart 重启", upg(0, third, "runs"));
    assertSays("echo stop", upg(0, third, "show --log"));
    var report = Files.readString(root.resolve("third").resolve(upg(0, third, "report").out().strip()));
    assertTrue(report.contains("echo stop") && report.contains("echo start"));
    assertSays("deleted  " + runName(failed), upg(0, third, "runs --prune 0"));
    assertFalse(database.dump().contains(runName(failed)));
  }

  @Test
  void anEditedPlaybookIsUsedOnlyOnRequest() throws IOException {
    var resume = "resume " + runName(failHalfway(RUN));
    var second = cluster.checkout("second");
    var playbook = root.resolve("second/a.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("echo start", "echo edited"));
    cluster.touch("broken");
    assertSays("Using the stored copy of `a.upg`", upg(3, second, resume));
    upg(3, second, resume + " --accept-changes");
    Files.delete(root.resolve("broken"));
    upg(0, cluster.machine("third"), resume + " -i ../second/hosts.ini");
    assertTrue(cluster.changes().endsWith("set edited restore"), cluster.changes());
  }

  @Test
  void aLiveRunCanBeFollowedButNotResumed() throws Exception {
    var first = cluster.startAndWait(0, cluster.checkout("first"), RUN + " --cluster a");
    var second = cluster.checkout("second");
    var follower = start(0, second, "show --follow");
    assertSays("process " + ProcessHandle.current().pid() + ".\nupg: If that process is gone, its lease expires in ",
        upg(4, second, "abort --cluster a"));
    assertSays("Another run is working on these nodes", upg(4, second, RUN + " --cluster a"));
    assertSays("s for its lease to expire", upg(4, second, RUN + " --cluster a --rollout 1"));
    assertSays("running", upg(0, second, "runs"));
    cluster.touch("go");
    first.get();
    assertSays("echo start", follower.get());
    assertEquals("set stop start restore", cluster.changes());
  }

  @Test
  void aRunAndItsFollowerWorkBehindAPooler() throws Exception {
    try (var pooler = PgBouncer.before(database)) {
      cluster = new StoredCluster(root, pooler.url());
      var resume = "resume " + runName(failHalfway(RUN));
      Files.delete(root.resolve("go"));
      Files.delete(root.resolve("waiting"));
      upg(0, cluster.checkout("second"), resume);
      var third = cluster.checkout("third");
      Files.writeString(root.resolve("third/a.upg"), "remote servers[0] \"echo again\"\n".repeat(10),
          StandardOpenOption.APPEND);
      var run = cluster.startAndWait(0, third, RUN);
      var follower = start(0, cluster.machine("fourth"), "show --follow");
      cluster.touch("go");
      assertFalse(run.get().seen().contains("unavailable"), run.get().seen());
      assertSays("echo again", follower.get());
      try (var connection = PostgresAddress.parse(pooler.url(), Map.of(), root).connect();
          var left = connection.createStatement().executeQuery("SELECT statement FROM pg_prepared_statements")) {
        assertFalse(left.next(), "upg left a prepared statement in the shared session");
      }
    }
  }

  @Test
  void aPlanEstimatesFromTheSuccessesOfItsCluster() throws IOException {
    var plan = "plan a.upg -i hosts.ini -v";
    var second = cluster.checkout("second");
    cluster.touch("go");
    assertSays("no successful run of this playbook on these nodes in the store", upg(0, second, plan));
    var run = runName(upg(0, cluster.checkout("first"), RUN + " --cluster a"));
    failHalfway(RUN + " --cluster a");
    assertSays("in the store, without `--cluster`", upg(0, second, plan));
    assertSays("from run " + run, upg(0, second, plan + " --cluster a"));
    assertSays("no successful run of this playbook on cluster b", upg(0, second, plan + " --cluster b"));
    assertSays("in this directory", upg(0, second, plan + " --store local"));
    assertSays("estimate     unknown: Can't connect", upg(0, second, plan + " --store " + database.url() + "x"));
  }

  @Test
  void theFailurePromptNamesTheRunAndItsStore() throws IOException {
    cluster.touch("go", "broken");
    var failed = upg(3, cluster.checkout("first").answering("stop"), RUN + " --yes");
    assertSays("`upg resume " + runName(failed) + " --store " + shownUrl + "` continues it", failed);
  }

  @Test
  void clustersWithTheSamePathsAndNodeNamesAreSeparate() throws IOException {
    var failed = runName(failHalfway(RUN + " --cluster a"));
    var other = cluster.checkout("first").with("UPG_LOCK_DIR",
        Files.createDirectory(root.resolve("other-nodes")).toString());
    upg(0, other, RUN + " --cluster b");
    upg(0, other, RUN);
    assertSays("name the run, or pass `--cluster NAME`", upg(2, other, "resume"));
    assertSays("name the run", upg(2, other, "abort"));
    assertSays("not found for cluster `b`", upg(2, other, "resume " + failed + " --cluster b"));
    assertSays("may belong to another cluster", upg(2, other, "resume " + failed));
    assertEquals(List.of(failed),
        upg(0, other, "runs --cluster a").out().lines().map(line -> line.split(" ")[0]).toList());

    var own = cluster.checkout("second");
    assertSays("upg abort " + failed + " --store " + shownUrl, upg(4, own, RUN + " --cluster a"));
    upg(0, own, RUN + " --cluster a --take-over " + failed);
    assertSays("taken over", upg(0, own, "show " + failed));
    upg(0, own, "abort " + failed);
  }

  @Test
  void aRolloutRunsOnceHoweverOftenItIsRetried() throws IOException {
    var job = "run " + root + "/%s/a.upg -i hosts.ini --cluster a --rollout 7";
    failHalfway(job.formatted("first"));
    upg(0, cluster.checkout("second"), job.formatted("second"));
    var third = cluster.checkout("third");
    assertSays("already succeeded", upg(0, third, job.formatted("third")));
    assertSays("with other inputs", upg(2, third, job.formatted("third") + " --limit web-1"));
    assertEquals("set stop restore set start restore", cluster.changes());

    cluster.touch("broken");
    upg(3, third, RUN + " --cluster a --rollout 8");
    upg(0, third, "abort --cluster a");
    assertSays("was aborted", upg(2, third, RUN + " --cluster a --rollout 8"));
    assertEquals(1, upg(0, third, "runs --rollout 7 --format json").out().lines().count());
  }

  @Test
  void maxFailedCountsTheUnresolvedFailuresOfOneRollout() throws IOException {
    failHalfway(RUN + " --cluster a --rollout 7");
    var other = cluster.checkout("second");
    Files.writeString(root.resolve("b.upg"), "playbook \"Greet\"\nsay \"hello\"\n");
    var job = "run " + root + "/b.upg --cluster ";
    assertSays("has failed on a,", upg(2, other, job + "b --rollout 7 --max-failed 0"));
    assertSays("needs `--rollout ID`", upg(2, other, job + "b --max-failed 0"));
    upg(0, other, job + "b --rollout 8 --max-failed 0");
    upg(0, other, job + "b --rollout 7 --max-failed 1");
    assertSays("already succeeded", upg(0, other, job + "b --rollout 7 --max-failed 0"));
    upg(0, other, "abort --cluster a -i hosts.ini");
    upg(0, other, job + "c --rollout 7 --max-failed 0");
  }

  @Test
  void secretsAndTheStorePasswordAreMasked() throws IOException {
    cluster.touch("go");
    Files.writeString(root.resolve("noise"), "noise \0 token-4711 " + database.url());
    var run = upg(0, cluster.checkout("first"), RUN + " -vv --store " + database.url());
    for (var text : List.of(run.seen(), database.dump())) {
      assertTrue(text.contains("<hidden> postgresql://upg:<hidden>@"), text);
      assertFalse(text.contains("token-4711") || text.contains(PostgresServer.PASSWORD), text);
    }
  }

  @Test
  void aWrongPasswordIsRefusedBeforeANodeIsTouched() throws IOException {
    var run = upg(2, cluster.checkout("first"),
        RUN + " --store " + database.url().replace(PostgresServer.PASSWORD, "mistyped"));
    assertSays("error[UPG6020]", run);
    assertFalse(run.seen().contains("mistyped"));
    assertFalse(Files.exists(root.resolve("upg-lock")));
  }

  @Test
  void aStoreThatLostEntriesIsNoticedOnResume() throws Exception {
    var resume = "resume " + runName(failHalfway(RUN));
    try (var connection = database.connect()) {
      connection.createStatement().execute("UPDATE upg.runs SET entries = 2, fence = 0");
    }
    var second = cluster.withInventory("second");
    assertSays("it has 2 entries, but the lock on the nodes says", upg(2, second, resume));
    assertSays("it has 2 entries", upg(2, second, resume));
    assertEquals("set stop restore", cluster.changes());
    upg(0, second, resume + " --accept-changes");
  }

  /** A process that is paused right after writing an intent may send its command much later. */
  @Test
  void aCommandOfALostProcessNeverStarts() throws Exception {
    var name = runName(failHalfway(RUN));
    var job = name + "-2-1";
    try (
        var paused = new PostgresStore(PostgresAddress.parse(database.url(), Map.of(), root), Optional.empty(),
            StoreTimeouts.DEFAULT,
            new Controller("ci@elsewhere", "", 1), Clock.system(), notice -> {});
        var journal = paused.run(name).resume(paused.run(name).contents())) {
      journal.keep(new Entry.Intent(Instant.now(), Place.parse("9#0"), Optional.of("web-1"), "late", "a.upg:1",
          Optional.of(job), List.of("0"), 60_000, "ask", Optional.empty(), Optional.empty(), Optional.empty(),
          ChangeMeaning.UNKNOWN, Optional.empty()));
    }
    try (var connection = database.connect(); var host = new LocalHost()) {
      connection.createStatement().execute("UPDATE upg.runs SET lease_until = now()");
      upg(0, cluster.withInventory("second"), "abort " + name);
      var late = Command.of("echo late >> " + root + "/log", Duration.ofMinutes(1)).asJob(job);
      assertThrows(HostFailure.class, () -> host.execute(late, OutputListener.NONE));
      host.forget(List.of(job));
    }
    assertEquals("set stop restore", cluster.changes());
  }
}

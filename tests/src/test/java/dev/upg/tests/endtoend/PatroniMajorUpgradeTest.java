package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.MajorUpgrade.NEW;
import static dev.upg.tests.endtoend.MajorUpgrade.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/** The major upgrade of PostgreSQL under Patroni, on real servers under a writer. */
@Thorough
@Isolated
@Timeout(value = 1, unit = TimeUnit.HOURS)
final class PatroniMajorUpgradeTest {
  private static final List<String> RESUME = List.of("resume");
  private static final List<String> ROLLBACK = List.of("rollback");

  @TempDir
  private Path folder;

  @Test
  void anUndisturbedUpgradeKeepsOneStandbyUntilItIsFinalized() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      major.sql("""
          CREATE TABLE parent (id int) PARTITION BY RANGE (id); CREATE TABLE child PARTITION OF parent DEFAULT;
          INSERT INTO parent SELECT generate_series(1, 100); CREATE EXTENSION citext""");
      major.sql("CREATE DATABASE frozen");
      major.sql("ALTER DATABASE frozen SET default_transaction_read_only = on");
      major.configure("-s synchronous_mode=true");
      var passwords = List.of(major.apiPassword(), major.shell("pg-1", "cat \"$SHARED/password\""));
      var hook = "\"$PRACTICE/sql\" \"$ADDRESSES\" read-write 'SHOW server_version' >> hooks";
      Set<String> commandLines = ConcurrentHashMap.newKeySet();
      try (var watcher = Executors.newSingleThreadScheduledExecutor()) {
        var watch = watcher.scheduleWithFixedDelay(
            () -> ProcessHandle.allProcesses().forEach(one -> one.info().commandLine().ifPresent(commandLines::add)), 0,
            100, TimeUnit.MILLISECONDS);
        System.out.println(
            major.expect(0, major.run("major-upgrade", "version=15", "before_each=" + hook, "after_each=" + hook)));
        watch.cancel(false);
      }
      assertTrue(commandLines.stream().anyMatch(line -> line.contains("/pg_upgrade --link")));
      var log = major.shell("pg-1", "cat '" + folder + "'/.upg/runs/*/run.log");
      for (var password : passwords) {
        assertEquals(List.of(), commandLines.stream().filter(line -> line.contains(password)).toList());
        assertFalse(log.contains(password));
      }
      assertEquals(List.of(OLD, NEW), Files.readAllLines(major.home("pg-2").resolve("hooks")));
      assertEquals("child\nledger\nparent",
          major.sql("SELECT DISTINCT tablename FROM pg_stats WHERE schemaname = 'public' ORDER BY 1"));
      assertFalse(Files.exists(major.home("pg-3").resolve("data-15")));
      assertSays(major.expect(3, major.run("major-rollback")), "has been promoted");

      // Another cluster has taken the old directory's place.
      major.shell("pg-2", "mv data aside; mkdir -p data/global; echo 12345678 > data/global/pg_control");
      assertSays(major.expect(3, major.run("major-finalize")), "is not the cluster that was upgraded");
      major.shell("pg-2", "rm data/global/pg_control; rmdir data/global data; mv aside data");
      System.out.println(major.expect(0, RESUME));
      major.assertOnlyOn(NEW);
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void thePreflightRefusesWhileTheClusterServes() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      major.cluster().control().inject("down", "pg-2");
      assertSays(major.expect(3, major.upgrade()), "nothing was changed", "pg-2", "[unhealthy]");
      major.cluster().control().heal("down", "pg-2");
      major.cluster().awaitHealthy();

      major.shell("pg-2", "$AS_USER mkdir data-15; touch data-15/mine; mv postgresql-15/bin/pg_upgrade .");
      major.shell("pg-3", "ln -s /nowhere data/pg_tblspc/1; $AS_USER mkdir data.upg-major; touch data.upg-major/mine");
      assertSays(major.expect(3, major.upgrade()), "data-15 exists", "data.upg-major exists", "[missing-tool]",
          "[tablespaces]");
      major.shell("pg-2", "rm data-15/mine; rmdir data-15; mv pg_upgrade postgresql-15/bin");
      major.shell("pg-3", "rm data/pg_tblspc/1 data.upg-major/mine; rmdir data.upg-major");

      major.sql("CREATE UNLOGGED TABLE cache (id int); SELECT pg_replication_origin_create('applier')");
      major.sql("CREATE SUBSCRIPTION feed CONNECTION '' PUBLICATION feed WITH (connect = false, slot_name = NONE)");
      major.configure("-s slots.reader.type=physical -s synchronous_mode=true -s synchronous_mode_strict=true");
      assertSays(major.expect(3, major.upgrade()), "[loses-unlogged]", "postgres.cache", "[loses-subscription]",
          "origin applier", "the slot reader", "[blocks-writes]");
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void theTrialFindsEachMembersFault() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      // PostgreSQL 15 has removed the column and the setting. `pg_upgrade --check` accepts the view.
      major.sql("CREATE TABLE handlers (name regproc); CREATE EXTENSION citext");
      // Like a part of an extension's older version, the view is in no ordinary dump.
      major
          .sql("CREATE VIEW monitor AS SELECT datlastsysoid FROM pg_database; ALTER EXTENSION citext ADD VIEW monitor");
      major.shell("pg-2", "echo \"stats_temp_directory = 'pg_stat_tmp'\" >> data/postgresql.base.conf");
      assertSays(major.expect(3, major.upgrade()), "[upgrade-check]", "public.handlers.name");
      major.sql("DROP TABLE handlers");
      assertSays(major.expect(3, RESUME), "[schema-trial]", "datlastsysoid");
      major.sql("ALTER EXTENSION citext DROP VIEW monitor; DROP VIEW monitor");
      assertSays(major.expect(3, RESUME), "pg-2:", "[rejected-configuration]", "stats_temp_directory");
      // All hosts load their libraries from there, but the primary's trial has passed.
      major.shell("pg-2",
          "sed -i '$d' data/postgresql.base.conf; chmod u+w \"$TO_DIR/lib\"; mv \"$TO_DIR/lib/citext.so\" .");
      assertSays(major.expect(3, RESUME), "pg-2:", "[schema-trial]", "citext");
      major.assertOnlyOn(OLD);
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void aFailedStartIsRolledBack() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      var before = Files.readString(major.home("pg-1").resolve("patroni.yml"));
      major.cluster().control().inject("never-starts", "pg-1");
      var failure = major.expect(3, major.run("major-upgrade", "version=15", "after_each=touch resumed"));
      System.out.println(failure);
      assertSays(failure, "PostgreSQL 15 didn't start on pg-1", "total outage", "upg rollback");
      assertFalse(failure.contains("start Patroni"), failure);
      assertFalse(Files.exists(major.home("pg-1").resolve("resumed")));

      // Without its link, the new directory may be anybody's. The stale process ID is etcd's.
      major.shell("pg-2", "rm data-15.upg-major; $AS_USER mkdir data-15");
      major.shell("pg-1", """
          for process in /proc/[0-9]*; do
            if [ "$process/exe" -ef "$SHARED/etcd" ]; then echo "${process#/proc/}" > data-15/postmaster.pid; fi
          done
          test -s data-15/postmaster.pid""");
      System.out.println(major.expect(0, ROLLBACK));
      major.shell("pg-2", "rmdir data-15");
      assertTrue(Files.exists(major.home("pg-1").resolve("resumed")));
      assertEquals(before, Files.readString(major.home("pg-1").resolve("patroni.yml")));
      major.assertOnlyOn(OLD);
      major.assertNoWriteIsLost();
    }
  }

  /** The reader never confirms what it is sent. */
  @Test
  void neitherAReaderNorTheStatisticsKeepThePrimaryFromItsStandby() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      major.sql(
          """
              CREATE FUNCTION inner_key(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT 1';
              CREATE FUNCTION search_key(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN inner_key(n); END';
              CREATE TABLE broken AS SELECT generate_series(1, 10000) AS n; CREATE INDEX ON broken (search_key(n)); DROP FUNCTION inner_key""");
      major.shell("pg-1",
          """
                  cat > reader.py << 'END'
              import os, time, psycopg2.extras
              link = psycopg2.connect(host=os.environ["ADDRESS"], port=os.environ["SQL_PORT"], user="replicator",
                options="-c wal_sender_timeout=0", connection_factory=psycopg2.extras.PhysicalReplicationConnection)
              cursor = link.cursor()
              cursor.execute("IDENTIFY_SYSTEM")
              cursor.start_replication(start_lsn=cursor.fetchone()[2])
              print(os.getpid(), flush=True)
              time.sleep(3600)
              END
              PGPASSWORD=$(cat "$SHARED/password") /usr/bin/python3 reader.py > reader 2> reader.log < /dev/null &
              until [ -s reader ]; do kill -0 $!; sleep 0.1; done""");
      // The clone's Patroni starts late, and meanwhile the primary removes its old WAL.
      assertTrue(major.kill(major.upgrade(), at("make the clone a standby")));
      major.shell("pg-1", "kill -KILL $(cat reader); grep -q 'disconnected the reader replicator' '" + folder
          + "'/.upg/runs/*/run.log");
      for (int segment = 0; segment < 12; segment++) {
        major.sql("SELECT pg_create_restore_point('busy'), pg_switch_wal()");
      }
      major.sql("CHECKPOINT");
      assertSays(major.expect(0, RESUME), "ANALYZE failed: broken in postgres");
      assertEquals("pg-2", major.sql("SELECT application_name FROM pg_stat_replication"));
      assertEquals("ledger", major.sql("SELECT DISTINCT tablename FROM pg_stats WHERE schemaname = 'public'"));
      assertEquals("pg_2", major.sql("SELECT slot_name FROM pg_replication_slots"));
      assertEquals("", major.shell("pg-1", "\"$PRACTICE/settings\" | sed -n /ignore_slots/p"));
      major.assertNoWriteIsLost();
    }
  }

  /** The hosts' SSH user is root, and Patroni's is not. */
  @Test
  void aStartCommandForAnotherUserIsFoundBeforeThePause() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      var inventory = major.cluster().inventory();
      var before = Files.readString(inventory);
      Files.writeString(inventory, before.replace("start_command=", "start_command=AS_USER=;"));
      var started = major.sql("SELECT pg_postmaster_start_time()");
      assertSays(major.expect(3, major.upgrade()), "started Patroni on pg-2 as root");
      assertEquals(started, major.sql("SELECT pg_postmaster_start_time()"));
      assertEquals("", major.shell("pg-2", "find data -user root"));
      Files.writeString(inventory, before);
      major.expect(0, List.of("rollback", "--accept-changes"));
      major.assertOnlyOn(OLD);
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void aCloneThatCannotStreamFailsWithItsLog() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      major.cluster().control().inject("never-starts", "pg-2");
      assertSays(major.expect(3, major.upgrade()), "pg-2 doesn't stream", "postgres is damaged", "upg_clone",
          "pg-1 has been promoted");
      major.cluster().control().heal("never-starts", "pg-2");
      major.expect(0, RESUME);
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void aStandbyThatWasPromotedInThePauseKeepsItsWrites() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      assertTrue(major.kill(major.upgrade(), at("/restart")));
      major.shell("pg-2", """
          $AS_USER postgresql-14/bin/pg_ctl start -s -D data -l data/by-hand.log
          $AS_USER postgresql-14/bin/pg_ctl promote -s -D data""");
      major.sql("CREATE TABLE since AS SELECT 1 AS n");
      assertSays(major.expect(3, RESUME), "PostgreSQL 14 has been a primary on pg-2");
      major.expect(0, ROLLBACK);
      major.assertOnlyOn(OLD);
      assertEquals("1", major.sql("SELECT n FROM since"));
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void aResumeFinishesAfterAKillAtEveryChange() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      for (var first : List.of(major.upgrade(), major.run("major-finalize"))) {
        var killed = new HashSet<String>();
        var command = first;
        while (major.kill(command, (step, event) -> isChange(event)
            && killed.add(step + event.path("node").asString() + event.path("command").asString()))) {
          command = RESUME;
        }
        System.out.println("RESULT killed " + killed.size() + " times");
        assertTrue(killed.size() > 4, killed::toString);
      }
      major.assertOnlyOn(NEW);
      major.assertNoWriteIsLost();
    }
  }

  /** Each round is killed at the first change that no earlier round was killed at. A change counts once for all nodes. */
  @Test
  void aRollbackLosesNothingAfterAKillAtEveryStep() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      var killed = new ArrayList<String>();
      while (killed.isEmpty() || !killed.getLast().contains("/restart")) {
        assertTrue(major.kill(major.upgrade(), (step, event) -> {
          var change = event.path("command").asString().lines().findFirst().orElse("").replaceAll("pg-\\d|127[.\\d]+",
              "");
          return isChange(event) && !step.equals("trial") && !killed.contains(change) && killed.add(change);
        }));
        var rollback = major.attempt(ROLLBACK);
        // The first kill can come before any change has reached its node.
        if (killed.size() == 1 && rollback.status() == 2) {
          assertSays(rollback.output(), "it has changed no server; end it with `upg abort");
          major.expect(0, List.of("abort"));
        } else {
          assertEquals(0, rollback.status(), rollback.output());
        }
        major.assertOnlyOn(OLD);
        System.out.println("RESULT rolled back after " + killed.getLast());
      }
      assertTrue(killed.size() > 10, killed::toString);
      major.assertNoWriteIsLost();
    }
  }

  /** PostgreSQL outlives a paused Patroni, so the node still has a server. */
  @Test
  void aRollbackTakesAStoppedPatronisInterpreterFromTheRun() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      assertTrue(major.kill(major.upgrade(), at("run a checkpoint")));
      major.shell("pg-1", """
          for process in /proc/[0-9]*; do
            if [ "$process/cwd" -ef . ] && grep -sqzx patroni.yml "$process/cmdline"; then
              kill -KILL "${process#/proc/}"
              while [ -e "$process/exe" ]; do sleep 0.1; done
            fi
          done""");
      assertSays(major.expect(0, ROLLBACK), "python=/usr/bin/python3", "(from run ");
      major.assertOnlyOn(OLD);
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void anAbortEndsThePauseOnlyWhileThePrimaryServes() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      assertTrue(major.kill(major.upgrade(), at("run a checkpoint")));
      major.expect(0, List.of("abort"));
      assertEquals("", major.shell("pg-1", "\"$PRACTICE/settings\" | sed -n /pause/p"));
      major.expect(0, ROLLBACK);

      assertTrue(major.kill(major.upgrade(), at("/restart")));
      assertSays(major.expect(3, List.of("abort")), "Patroni stays paused", "upg rollback");
      // As a standby, the new version writes to no file that it shares with the old one, even for a client's first read.
      assertEquals(NEW + "|t", major.shell("pg-1", """
          patronictl -c patroni.yml restart --force practice pg-1 > /dev/null
          "$PRACTICE/sql" "$ADDRESS" any "SELECT current_setting('server_version'), count(*) > 0 FROM ledger"
          "$PRACTICE/sql" "$ADDRESS" any CHECKPOINT
          find data/base -type f -newer data.upg-major/upgraded"""));
      assertSays(major.expect(0, ROLLBACK), "health check passes");
      major.assertOnlyOn(OLD);
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void aRollbackRestoresTheClusterWithoutADeadStandby() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      assertTrue(major.kill(major.upgrade(), at("run pg_upgrade")));
      major.reachAllBut("pg-2");
      assertSays(major.expect(3, ROLLBACK), "--give-up pg-2");
      assertEquals("pg-3", major.sql("SELECT application_name FROM pg_stat_replication"));
      major.expect(0, givingUp("pg-2", RESUME));

      major.reachAllBut();
      major.expect(0, major.run("major-rollback"));
      major.assertOnlyOn(OLD);
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void theUpgradeOutlivesTheKeptStandbyAndTheFallbackOutlivesThePrimary() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      assertTrue(major.kill(major.upgrade(), at("shut the primary down")));
      major.crash("pg-3");
      major.reachAllBut("pg-3");
      assertSays(major.expect(3, RESUME), "--give-up pg-3");
      major.expect(0, givingUp("pg-3", RESUME));
      assertEquals(NEW + "|pg-2",
          major.sql("SELECT current_setting('server_version'), application_name FROM pg_stat_replication"));
      major.assertNoWriteIsLost();

      major.reachAllBut("pg-1", "pg-3");
      var fallback = givingUp("pg-1,pg-3", major.run("major-fallback", "lose_writes=true"));
      assertSays(major.expect(3, fallback), "pg-1 still holds the leader lock");
      major.crash("pg-1");
      major.expect(0, RESUME);
      assertEquals(OLD + "|t", major.sql("SELECT current_setting('server_version'), count(*) > 0 FROM ledger"));
    }
  }

  @Test
  void theFallbackLosesNothingIfThePrimaryDiesInThePause() throws Exception {
    try (var major = new MajorUpgrade(folder)) {
      assertTrue(major.kill(major.upgrade(), at("/restart")));
      major.crash("pg-1");
      major.reachAllBut("pg-1");
      assertSays(major.expect(3, RESUME), "total outage", "upg abort --give-up pg-1",
          "major-fallback.upg --set lose_writes");
      assertSays(major.expect(2, givingUp("pg-1", ROLLBACK)), "patroni/major-fallback");
      major.expect(3, givingUp("pg-1", List.of("abort")));
      major.expect(0, givingUp("pg-1", major.run("major-fallback", "lose_writes=true")));
      assertEquals(OLD + "|1",
          major.sql("SELECT current_setting('server_version'), count(*) FROM pg_stat_replication"));
      major.assertNoWriteIsLost();
    }
  }

  @Test
  void theKeptStandbyHasEveryWriteFromBeforeTheUpgrade() throws Exception {
    try (var major = new MajorUpgrade(folder, "config-dir.yml")) {
      major.expect(0, major.upgrade());
      assertEquals(major.home("pg-1") + "/etc/15/main/pg_hba.conf", major.sql("SHOW hba_file"));
      assertEquals(major.home("pg-2") + "/wal-15", major.shell("pg-2", "readlink data-15/pg_wal"));
      // pg_upgrade freezes no user row, so each keeps the ID of its transaction.
      var next = major.shell("pg-3",
          "postgresql-14/bin/pg_controldata data | sed -n 's/^Latest checkpoint.s NextXID: *0://p'");
      var before = major.sql("SELECT count(*), max(id) FROM ledger WHERE xmin::text::int < " + next);
      major.sql("CREATE TABLE since (id int)");
      // PostgreSQL 14 doesn't know this setting.
      major.sql("ALTER SYSTEM SET recovery_prefetch = off");
      assertSays(major.expect(3, major.run("major-fallback")), "set `lose_writes`");

      System.out.println(major.expect(0, major.run("major-fallback", "lose_writes=true")));
      assertEquals(Set.of(OLD), Set.copyOf(major.cluster().awaitHealthy().values()));
      assertEquals(before, major.sql("SELECT count(*), max(id) FROM ledger WHERE xmin::text::int < " + next));
      assertEquals("", major.sql("SELECT to_regclass('since')"));
      assertEquals("data data-15 wal wal-15", major.shell("pg-1", "echo data* wal*"));
    }
  }

  private static BiPredicate<String, JsonNode> at(String change) {
    return (step, event) -> isChange(event) && event.toString().contains(change);
  }

  private static List<String> givingUp(String hosts, List<String> command) {
    return Stream.concat(command.stream(), Stream.of("--give-up", hosts, "--reason", "power failure")).toList();
  }

  private static boolean isChange(JsonNode event) {
    return event.path("changes").asBoolean();
  }

  private static void assertSays(String output, String... texts) {
    var flat = output.replaceAll("\\s+", " ");
    assertEquals(List.of(), Stream.of(texts).filter(text -> !flat.contains(text)).toList(), output);
  }
}

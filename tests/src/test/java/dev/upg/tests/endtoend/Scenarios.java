package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What a database must survive before a release, with a real upg process and in real time. With {@code -Dfrom=ARCHIVE -Dto=ARCHIVE}, the
 * scenarios run on real servers under a writer. Without them they run on the model, which must end them in the same way.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Execution(ExecutionMode.CONCURRENT)
abstract class Scenarios {
  private static final int FAILED = 3;
  private static final int KILLED = 128 + 9;

  private final Database database;

  @TempDir
  private Path folder;

  /**
   * @param first the data server whose turn is disturbed
   * @param options limit the disturbed run to that server
   * @param second another data server
   * @param leader the server that leads the metadata at the start
   * @param critical matches the log once the turn has changed the cluster's settings and is moving its load
   * @param leaderDiesAt matches the log when the leader is to die
   * @param failover a playbook that waits until the dead server {@code dead} leads nothing
   */
  record Database(String name, String first, List<String> options, String second, String leader, Pattern critical,
      Pattern leaderDiesAt, String failover) {}

  Scenarios(Database database) {
    this.database = database;
  }

  @Test
  void wholeUpgrade() throws Exception {
    try (var stage = stage()) {
      stage.expect(0, stage.job("upgrade"));
      stage.conclude("whole upgrade", stage.servers());
    }
  }

  @Test
  void failedStartAndRollback() throws Exception {
    try (var stage = stage()) {
      new WayBack(stage.cluster(), stage.playbook("upgrade"), folder, stage::expect).prove(Optional.empty());
      stage.conclude("failed start and rollback", List.of());
    }
  }

  @Test
  void killAndResume() throws Exception {
    try (var stage = stage()) {
      assertEquals(KILLED, disturb(stage, upg -> upg.signal("KILL")).status(), stage::output);
      stage.expect(0, List.of("resume", "--yes"));
      stage.conclude("kill -9 and resume", List.of(database.first()));
    }
  }

  @Test
  void killAndAbort() throws Exception {
    try (var stage = stage()) {
      assertEquals(KILLED, disturb(stage, upg -> upg.signal("KILL")).status(), stage::output);
      stage.expect(0, List.of("abort", "--yes"));
      stage.conclude("kill -9 and abort", List.of());
    }
  }

  @Test
  void secondServerDies() throws Exception {
    try (var stage = stage()) {
      var ended = disturb(stage, _ -> stage.crash(database.second()));
      assertEquals(FAILED, ended.status(), stage::output);
      assertHealthCheckNames(database.second(), ended.output());
      stage.assertSettingsRestored();
      stage.start(database.second());
      stage.expect(0, List.of("resume", "--yes"));
      stage.conclude("a second server dies", List.of(database.first()));
    }
  }

  /** The run may finish its turn under the new leader. If it fails, one resume must be enough. */
  @Test
  void metadataLeaderDies() throws Exception {
    try (var stage = stage()) {
      var ended = stage.disturb(limitedUpgrade(stage), database.leaderDiesAt(), _ -> stage.crash(database.leader()));
      stage.start(database.leader());
      if (ended.status() != 0) {
        assertEquals(FAILED, ended.status(), stage::output);
        assertHealthCheckNames(database.leader(), ended.output());
        stage.expect(0, List.of("resume", "--yes"));
      }
      stage.conclude("the leader of the metadata dies", List.of(database.first()));
    }
  }

  /** The first repair precedes the failover. A repaired server that replicates nothing loses writes at the next one. */
  @Test
  void repairAndFailover() throws Exception {
    try (var stage = stage()) {
      stage.crash(database.first());
      repair(stage, database.first());
      for (var server : List.of(database.first(), database.second())) {
        stage.crash(server);
        stage.expect(0, stage.own(database.failover(), "--set", "dead=" + server));
        repair(stage, server);
      }
      stage.conclude("repairs and failovers", List.of());
    }
  }

  private ScenarioStage stage() throws Exception {
    return ScenarioStage.start(database.name(), folder);
  }

  private UpgOverSsh.Ended disturb(ScenarioStage stage, UpgOverSsh.Disturbance disturbance) throws Exception {
    return stage.disturb(limitedUpgrade(stage), database.critical(), disturbance);
  }

  private List<String> limitedUpgrade(ScenarioStage stage) {
    return stage.job("upgrade", database.options().toArray(String[]::new));
  }

  private static void repair(ScenarioStage stage, String server) throws Exception {
    var output = stage.expect(0, stage.job("restart", "--limit", server));
    assertTrue(!output.contains("may be down") && !output.contains("skipped"), output);
  }

  private static void assertHealthCheckNames(String server, String output) {
    assertTrue(Pattern.compile("(?m)^health check FAILS.*(\\n .*)*" + server).matcher(output).find(), output);
  }
}

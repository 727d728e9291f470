package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.MeddledCluster.FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.upg.Thorough;
import dev.upg.run.clock.Clock;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The adversary's stories without a repair, on the three models. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class ModelsMeddlingTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"pegasus, replica-2", "dolphindb, host-2", "openmldb, tablet-2"})
  void aResumeStopsAServerThatWasStartedByHand(String database, String node) throws Exception {
    try (var cluster = new MeddledCluster(database, Clock.leaping(), folder)) {
      cluster.failCommand(1);
      cluster.failUpgrade(node);
      cluster.start(node);
      cluster.follow("resume", 0);
      cluster.assertUpgraded(node);
      cluster.assertCommandSeesServer();
    }
  }

  @Test
  void aRollbackReturnsAControllerThatHangs() throws Exception {
    try (var cluster = new MeddledCluster("dolphindb", Clock.leaping(), folder)) {
      cluster.control.inject("stays-out", "HActl44");
      cluster.failUpgrade("host-2", "start_timeout=1m");
      cluster.follow("rollback", 0);
      cluster.assertUndone();
    }
  }

  /** These faults outlast the new version, so the rollback must not claim success. */
  @ParameterizedTest
  @CsvSource({"pegasus, replica-2, learning-stalls", "openmldb, tablet-2, never-registers",
      "openmldb, tablet-2, slow-load"})
  void aRollbackReturnsAServerThatIsUpButIll(String database, String node, String fault) throws Exception {
    try (var cluster = new MeddledCluster(database, Clock.leaping(), folder)) {
      var old = cluster.control.server(node).version();
      cluster.control.inject(fault, node);
      cluster.failUpgrade(node, "heal_timeout=3m");
      assertNotEquals(old, cluster.control.server(node).version(), cluster::toString);
      cluster.follow("rollback", FAILED);
      assertEquals(old, cluster.control.server(node).version(), cluster::toString);
    }
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      pegasus,   replica-2, replica-3
      dolphindb, host-2,    node45
      openmldb,  tablet-2,  tablet-3
      """)
  void aRollbackReturnsAStoppedServerWhileAnotherIsDead(String database, String node, String other) throws Exception {
    try (var cluster = new MeddledCluster(database, Clock.leaping(), folder)) {
      cluster.failCommand(1);
      cluster.failUpgrade(node, "heal_timeout=3m");
      cluster.control.crash(other);
      cluster.follow("rollback", FAILED);
      cluster.assertRunsOld(node);
      cluster.start(cluster.control.nodes().get(other));
      cluster.follow("resume", 0);
      cluster.assertUndone();
    }
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      pegasus,   replica-1, replica-2
      dolphindb, host-3,    host-2
      openmldb,  nameserver-2, nameserver-1
      """)
  void aResumeNoticesThatAFinishedServerWasDowngraded(String database, String first, String second) throws Exception {
    try (var cluster = new MeddledCluster(database, Clock.leaping(), folder)) {
      cluster.failCommand(2);
      cluster.failUpgrade(first + "," + second, "heal_timeout=3m");
      cluster.downgrade(first);
      cluster.follow("resume", FAILED, first + " runs");
      cluster.follow("rollback", 0);
      cluster.assertUndone();
    }
  }
}

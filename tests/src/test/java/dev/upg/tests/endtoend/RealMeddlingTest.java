package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.MeddledCluster.FAILED;
import static dev.upg.tests.endtoend.MeddledCluster.REFUSED;

import dev.upg.Thorough;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sample of the adversary's stories without a repair, on real servers under a writer. */
@Thorough
@Isolated
final class RealMeddlingTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"etcd, etcd-2", "redis, redis-2"})
  void aResumeStopsAServerThatWasStartedByHand(String database, String node) throws Exception {
    try (var cluster = new MeddledCluster(database, Clock.system(), folder)) {
      cluster.failCommand(1);
      cluster.failUpgrade(node);
      cluster.start(node);
      cluster.follow("resume", 0);
      cluster.assertUpgraded(node);
      cluster.assertCommandSeesServer();
    }
  }

  @Test
  void aRollbackRestoresTheQuorumOfEtcd() throws Exception {
    try (var cluster = new MeddledCluster("etcd", Clock.system(), folder)) {
      cluster.failCommand(1);
      cluster.failUpgrade("etcd-2", "heal_timeout=30s");
      cluster.kill("etcd-3");
      cluster.follow("rollback", FAILED, "etcd-3");
      cluster.assertRunsOld("etcd-2");
      cluster.start("etcd-3");
      cluster.follow("resume", 0);
      cluster.assertUndone();
    }
  }

  @Test
  void aRollbackReturnsASentinelThatTheNewVersionCannotStart() throws Exception {
    var patch = new PracticeShape(Optional.of("8.6.1"), Optional.of("8.6.2"), Optional.empty(), Optional.empty());
    var options = new PracticeOptions(Clock.system(), List.of("sentinel-never-starts=redis-2"), patch);
    try (var cluster = new MeddledCluster("redis", options, folder)) {
      cluster.failUpgrade("redis-2");
      cluster.follow("rollback", 0, "start the Sentinel, which is down");
      cluster.assertUndone();
    }
  }

  @Test
  void redisIsNotRolledBackOnceTheOperatorHasStartedTheNewVersion() throws Exception {
    try (var cluster = new MeddledCluster("redis", Clock.system(), folder)) {
      cluster.failCommand(1);
      cluster.failUpgrade("redis-2");
      cluster.start("redis-2");
      cluster.kill("redis-2");
      cluster.follow("rollback", REFUSED, "[unsupported-downgrade]");
    }
  }
}

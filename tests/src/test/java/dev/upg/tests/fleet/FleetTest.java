package dev.upg.tests.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.store.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example's scripts on many clusters. */
@Thorough
final class FleetTest {
  @TempDir
  Path folder;
  private final String store = PostgresServer.shared().newDatabase().url();

  @Test
  void tenClustersThreeAtATimeWithOneControllerKilled() throws Exception {
    try (var site = new Site(folder)) {
      var clusters = new ArrayList<Cluster>();
      for (int i = 0; i < 10; i++) {
        clusters.add(site.cluster(i == 0 ? "canary" : "eu-" + i));
      }
      var canary = clusters.getFirst();
      var firstThree = clusters.subList(1, 4);
      for (var cluster : clusters.subList(0, 4)) {
        cluster.block();
      }
      var rollout = site.machine("runner-1", store).start("./upgrade-all 2.0").await(canary::reachedBlock);
      assertEquals(List.of(canary), clusters.stream().filter(Cluster::wasContacted).toList());
      canary.unblock();
      rollout.await(() -> firstThree.stream().allMatch(Cluster::reachedBlock));
      assertEquals(clusters.subList(0, 4), clusters.stream().filter(Cluster::wasContacted).toList());

      rollout.signal("KILL", clusters.get(2));
      for (var cluster : firstThree) {
        cluster.unblock();
      }
      var output = rollout.expect(123);
      assertTrue(output.contains("eu-2: exit status 137"), output);
      assertEquals(List.of("eu-2"),
          clusters.stream().filter(cluster -> !cluster.isUpgraded("kv-3")).map(cluster -> cluster.name).toList(),
          output);

      var second = site.machine("runner-2", store);
      second.run(0, "./upgrade-all 2.0");
      clusters.forEach(Cluster::assertUpgradedOnce);
      var runs = second.run(0, "upg runs");
      assertEquals(Collections.nCopies(10, "succeeded"), runs.lines().map(line -> line.split(" +")[1]).toList(), runs);
    }
  }

  @Test
  void aFailedClusterHoldsBackTheOthersUntilItIsFixed() throws Exception {
    try (var site = new Site(folder)) {
      var canary = site.cluster("canary");
      var other = site.cluster("eu-1");
      var machine = site.machine("runner-1", store);
      Files.createFile(canary.file("kv-2/disk-full"));
      machine.run(3, "./upgrade-all 2.0");
      var refusal = machine.run(2, "./upgrade-cluster eu-1 2.0");
      assertTrue(refusal.contains("canary"), refusal);
      assertFalse(other.wasContacted());

      Files.delete(canary.file("kv-2/disk-full"));
      site.machine("runner-2", store).run(0, "./upgrade-all 2.0");
      assertTrue(canary.isUpgraded("kv-3"));
      other.assertUpgradedOnce();
    }
  }
}

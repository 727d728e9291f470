package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DolphinDB's restart and rollback, and its upgrade with a step left out. */
@Thorough
class DolphindbJobsTest {
  @ParameterizedTest
  @CsvSource({"stop all nodes of the host, DolphinDB is running", "back up the metadata, must be backed up first",
      "apply the change, expected version 2.00.8.12",
      "'restart the controller, agent and data nodes', waiting for a healthy cluster"})
  void anUpgradeWithoutAStepFailsAtTheFirstHost(String step, String message) throws IOException {
    try (var upgrade = new DolphindbUpgrade()) {
      assertFails(upgrade.run(upgrade.without(step), Map.of("heal_timeout", "1m")), message);
      assertTrue(upgrade.now().mostDown() <= 1);
      assertEquals(1, upgrade.now().node("node45").starts());
      assertEquals(List.of(), upgrade.now().suspended());
    }
  }

  @Test
  void withoutTheWaitAfterAHostTheNextOneStillWaits() throws IOException {
    try (var upgrade = new DolphindbUpgrade()) {
      var run = upgrade.run(upgrade.without("wait until no chunk is recovering"), Map.of(), "host-1", "host-2");
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals(1, upgrade.now().mostDown());
    }
  }

  @Test
  void aRestartReplacesFilesAndLeavesNothingToRollBack() throws IOException {
    try (var upgrade = new DolphindbUpgrade()) {
      var local = Files.writeString(upgrade.home("host-1").resolve("new.pem"), "new");
      assertFails(upgrade.run("restart.upg", Map.of("files", List.of(local + "=clusterDemo/config/cluster.cfg"))),
          "[ignored-file]");
      var run = upgrade.run("restart.upg", Map.of("files", List.of(local + "=a.pem"), "command", "cp a.pem b.pem"),
          "host-1");
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals("new", Files.readString(upgrade.home("host-1").resolve("dolphindb/server/b.pem")));
      upgrade.aliasesOn("host-1").forEach(alias -> assertEquals(2, upgrade.now().node(alias).starts()));
      assertFails(upgrade.rollBack("2.00.7.3", ""), "host-3: has no backup");
    }
  }

  @Test
  void aRollbackUploadsItsArchiveOnlyInTheTurnOfAHost(@TempDir Path folder) throws IOException {
    try (var upgrade = new DolphindbUpgrade("never-starts=node43")) {
      var archive = Files.copy(upgrade.archive(), folder.resolve("DolphinDB_Linux64_V2.00.7.4.zip"));
      try (var zip = FileSystems.newFileSystem(archive)) {
        for (var file : List.of("server/dolphindb", "server/libDolphinDB.so")) {
          Files.write(zip.getPath(file), Files.readAllBytes(upgrade.home("host-1").resolve("dolphindb/" + file)));
        }
      }
      assertFails(upgrade.run("upgrade.upg", Map.of("start_timeout", "1m"), "host-1"), "node43");
      var run = upgrade.rollBack("2.00.7.4", archive.toString());
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertTrue(
          Files.notExists(upgrade.home("host-2").resolve("dolphindb/server/clusterDemo/" + archive.getFileName())));
    }
  }

  @Test
  void missingMetadataOfTheLastHostIsRefusedBeforeTheFirstStop() throws IOException {
    try (var upgrade = new DolphindbUpgrade()) {
      var raft = upgrade.home("host-3").resolve("dolphindb/server/clusterDemo/data/HActl45/raft");
      Files.move(raft, raft.resolveSibling("elsewhere"));
      var refused = upgrade.run("upgrade.upg", Map.of());
      assertFails(refused, "HActl45/raft, which must be backed up");
      assertFails(refused, "[no-metadata]");
      assertEquals(0, upgrade.now().mostDown());
    }
  }

  /** No space is ever free in /proc. */
  @Test
  void aFullVolumeIsRefused() throws IOException {
    try (var upgrade = new DolphindbUpgrade()) {
      var config = upgrade.home("host-3").resolve("dolphindb/server/clusterDemo/config/cluster.cfg");
      Files.writeString(config, "volumes=" + upgrade.home("host-3") + ",/proc\n" + Files.readString(config));
      assertFails(upgrade.run("upgrade.upg", Map.of()), "free in /proc");
    }
  }

  private static void assertFails(Upgrade.Result run, String text) {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    assertTrue(run.message().contains(text), run.failure()::toString);
  }
}

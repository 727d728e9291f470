package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.assertFails;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cases.ListJournal;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** DolphinDB's next start, settings, plugins and final health, and the repair of a host that is down. */
@Thorough
class DolphindbProtocolTest {
  private static final String CONTROLLER_CONFIG = "clusterDemo/config/controller.cfg";

  @Test
  void anotherHostsConfigurationIsRefused() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var first = upgrade.home("host-1").resolve("dolphindb/server").resolve(CONTROLLER_CONFIG);

      var run = upgrade.run("restart.upg", Map.of("files", List.of(first + "=" + CONTROLLER_CONFIG)));

      assertFails(run, "the `localSite` of HActl45");
      assertFails(run, "[unsafe-at-restart]");
      assertEquals(List.of(), run.changes());
    }
  }

  @Test
  void aRestartRepairsAHostAndComparesItsSettings() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      upgrade.control().crash("node43");
      upgrade.control().crash("agent43");
      upgrade.clock().sleep(Duration.ofSeconds(15));
      var journal = new ListJournal();
      var command = "sed -i s/dataSync=1/dataSync=0/ " + CONTROLLER_CONFIG;
      assertFails(upgrade.run("restart.upg", Map.of(), "host-3"), "[down-outside-limit]");

      assertFails(upgrade.run("restart.upg", Map.of("command", command), journal, event -> false, "host-1"),
          "HActl43: dataSync was 1, is 0");

      assertTrue(upgrade.now().healthy());
    }
  }

  @Test
  void noHookRunsWhileTheClusterNeedsTheHost() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var drained = upgrade.home("host-1").resolve("drained");
      var run = upgrade.run("restart.upg", Map.of("before_each", "touch " + drained),
          once(event -> event instanceof RunEvent.StepEnded ended && ended.title().startsWith("check that no chunk"),
              () -> upgrade.control().crash("node45")),
          "host-1");

      assertFails(run, "node45 is down");
      assertFalse(Files.exists(drained));
    }
  }

  @Test
  void theClusterMustBeHealthyAfterTheSoak() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var run = upgrade.run("restart.upg", Map.of("soak", "20s"),
          once(event -> isStep(event, "soak for 20s"), () -> upgrade.control().crash("node45")), "host-1");

      assertFails(run, "not healthy after the soak of host-1: node45 is down");
    }
  }

  @Test
  void pluginsInATopDirectoryAreRefused() throws Exception {
    try (var upgrade = DolphindbUpgrade.recent(1)) {
      try (var zip = new ZipOutputStream(Files.newOutputStream(upgrade.plugins()))) {
        zip.putNextEntry(new ZipEntry("plugins/mysql/PluginMySQL.txt"));
        zip.write("mysql,libPluginMySQL.so,3.00.5\n".getBytes(StandardCharsets.UTF_8));
      }

      assertFails(upgrade.run("single-node.upg", Map.of()), "Zip the contents of `plugins`");
      assertEquals(1, upgrade.now().node("local8848").starts());
    }
  }

  @Test
  void aCanaryWithOldPluginsGetsTheNewOnesAndKeepsItsBackup() throws Exception {
    try (var upgrade = DolphindbUpgrade.recent(3)) {
      var server = upgrade.home("host-1").resolve("dolphindb/server");
      stopPreloading(server.resolve("clusterDemo/config/cluster.cfg"));
      var canary = upgrade.run("upgrade.upg", Map.of("plugin_archive", "", "allow_old_plugins", true), "host-1");
      assertEquals(Outcome.SUCCEEDED, canary.outcome(), canary::toString);
      var backup = Files.readString(server.resolve("upg-backup/latest"));

      var run = upgrade.run("upgrade.upg", Map.of(), "host-1");

      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertTrue(Files.readString(server.resolve("plugins/mysql/PluginMySQL.txt")).contains("3.00.5"));
      assertEquals(backup, Files.readString(server.resolve("upg-backup/latest")));
    }
  }

  @Test
  void pluginsThatTheNodeWouldNotFindAreRefused() throws Exception {
    try (var upgrade = DolphindbUpgrade.recent(1)) {
      var server = upgrade.home("single-1").resolve("dolphindb/server");
      for (var entry : List.of("PluginMySQL.txt", "mysql-3.00.5/PluginMySQL.txt")) {
        try (var zip = new ZipOutputStream(Files.newOutputStream(upgrade.plugins()))) {
          zip.putNextEntry(new ZipEntry(entry));
          zip.write("mysql,libPluginMySQL.so,3.00.5\n".getBytes(StandardCharsets.UTF_8));
        }
        var refused = upgrade.run("single-node.upg", Map.of());
        assertFails(refused, entry + ", which doesn't replace plugins/mysql/");
        assertFails(refused, "[misplaced-plugin]");
      }

      var config = server.resolve("dolphindb.cfg");
      var moved = Files.move(server.resolve("plugins"), server.resolveSibling("our plugins"));
      Files.writeString(config, "pluginDir=" + moved + "\n" + Files.readString(config));
      assertFails(upgrade.run("single-node.upg", Map.of()), "[other-plugin-directory]");
      assertEquals(1, upgrade.now().node("local8848").starts());
    }
  }

  @Test
  void aPluginThatNoLongerLoadsFailsTheRunUntilItIsReplaced() throws Exception {
    try (var upgrade = DolphindbUpgrade.recent(1)) {
      var server = upgrade.home("single-1").resolve("dolphindb/server");
      stopPreloading(server.resolve("dolphindb.cfg"));
      var descriptor = server.resolve("plugins/mysql/PluginMySQL.txt");
      var settings = Map.<String, Object>of("command", "sed -i s/3.00.5/3.00.4/ plugins/mysql/PluginMySQL.txt");
      var journal = new ListJournal();
      assertFails(upgrade.run("single-node.upg", settings, journal, event -> false), "still has mysql 3.00.4");
      assertFails(upgrade.run("single-node.upg", settings, journal, event -> false), "still has mysql 3.00.4");

      Files.writeString(descriptor, "mysql,libPluginMySQL.so,3.00.5\n");
      var resumed = upgrade.run("single-node.upg", settings, journal, event -> false);

      assertSucceeded(resumed);
      assertTrue(resumed.said().contains("local8848 hasn't loaded these plugins again: mysql"), resumed::toString);
    }
  }

  @Test
  void aStandaloneNodeIsDueForItsPlugins() throws Exception {
    assertDueForPlugins("single-node.upg", List.of("single-1"), "dolphindb.cfg");
  }

  @Test
  void anOfflineUpgradeIsDueForItsPlugins() throws Exception {
    assertDueForPlugins("offline.upg", List.of("host-1", "host-2"), "clusterDemo/config/cluster.cfg");
  }

  /** The leader dies last, so the run begins during an election. */
  @Test
  void aRestartRepairsTwoHostsAndBeginsWithTheOneWhoseControllerIsDown() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      for (var alias : List.of("node43", "node44", "agent44", "HActl44")) {
        upgrade.control().crash(alias);
      }

      var run = upgrade.run("restart.upg", Map.of("heal_timeout", "2m"), "host-1", "host-2");

      assertSucceeded(run);
      assertEquals(List.of("host-2", "host-1"), GrayScaleTest.stopped(run));
      assertTrue(upgrade.now().healthy());
      assertEquals(List.of(), upgrade.now().missing());
    }
  }

  @Test
  void aRollbackChecksTheChunksUnlessItRepairsAHost() throws Exception {
    try (var upgrade = new DolphindbUpgrade("stuck-chunk")) {
      assertFails(upgrade.run("upgrade.upg", Map.of("heal_timeout", "20s"), "host-1"), "RECOVERING");
      var refused = upgrade.rollBack("2.00.7.4", "");
      assertFails(refused, "--accept 'unrecovered-chunks");
      assertEquals(List.of(), refused.changes());

      upgrade.control().crash("node43");
      upgrade.control().crash("HActl43");
      upgrade.control().crash("agent43");
      assertSucceeded(upgrade.rollBack("2.00.7.4", ""));
      assertEquals("2.00.7.4", upgrade.now().node("node43").version());
    }
  }

  @Test
  void aRollbackWithoutALeaderNamesThePlaybookThatNeedsNone() throws Exception {
    try (var upgrade = new DolphindbUpgrade("never-starts=HActl43")) {
      assertFails(upgrade.run("upgrade.upg", Map.of(), "host-1"), "exited after it was started");
      upgrade.control().crash("HActl45");
      assertFails(upgrade.rollBack("2.00.7.4", ""), "offline-rollback.upg, which stops every host");

      assertSucceeded(upgrade.rollBackOffline("2.00.7.4"));
      assertTrue(upgrade.now().healthy());
    }
  }

  @Test
  void anOfflineRollbackHonorsOrRefusesEachFieldOfItsPace() throws Exception {
    try (var upgrade = new DolphindbUpgrade("never-starts=HActl43")) {
      assertFails(upgrade.run("upgrade.upg", Map.of(), "host-1"), "exited after it was started");
      assertFails(upgrade.rollBackOffline("2.00.7.4", Map.of("soak", "1m")), "stops all hosts at once: omit `soak`");
      assertFails(upgrade.rollBackOffline("2.00.7.4", Map.of("room", "900TiB")), "[no-room]");
    }
  }

  private static void assertDueForPlugins(String playbook, List<String> hosts, String config) throws IOException {
    try (var upgrade = DolphindbUpgrade.recent(hosts.size())) {
      for (var host : hosts) {
        stopPreloading(upgrade.home(host).resolve("dolphindb/server").resolve(config));
      }
      var server = upgrade.home(hosts.getLast()).resolve("dolphindb/server");
      var first = upgrade.run(playbook, Map.of("plugin_archive", "", "allow_old_plugins", true));
      assertSucceeded(first);
      assertTrue(first.said().toString().contains("aren't for 3.00.5: mysql 3.00.4"), first::toString);
      var backup = Files.readString(server.resolve("upg-backup/latest"));

      assertSucceeded(upgrade.run(playbook, Map.of()));

      assertTrue(Files.readString(server.resolve("plugins/mysql/PluginMySQL.txt")).contains("3.00.5"));
      assertEquals(backup, Files.readString(server.resolve("upg-backup/latest")));
      assertSucceeded(upgrade.run(playbook, Map.of()));
      assertTrue(upgrade.now().nodes().stream().allMatch(node -> node.starts() == 3));
    }
  }

  /** The plugin then counts as one that a job has loaded. A node doesn't start with an old one in {@code preloadModules}. */
  private static void stopPreloading(Path config) throws IOException {
    Files.writeString(config, Files.readString(config).replace("preloadModules=plugins::mysql\n", ""));
  }

  private static void assertSucceeded(Upgrade.Result run) {
    assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
  }
}

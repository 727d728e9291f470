package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.assertFails;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cases.ListJournal;
import dev.upg.run.event.RunEvent.Outcome;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** DolphinDB's next start, settings, plugins and final health, and the repair of a host that is down. */
@Thorough
@Timeout(1200)
class DolphindbProtocolTest {
  private static final String CONTROLLER_CONFIG = "clusterDemo/config/controller.cfg";

  @Test
  void anotherHostsConfigurationIsRefused() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var first = upgrade.home("host-1").resolve("dolphindb/server").resolve(CONTROLLER_CONFIG);

      var run = upgrade.run("restart.upg", Map.of("files", List.of(first + "=" + CONTROLLER_CONFIG)));

      assertFails(run, "the `localSite` of HActl45");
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
      var canary = upgrade.run("upgrade.upg", Map.of("plugin_archive", "", "allow_old_plugins", true), "host-1");
      assertEquals(Outcome.SUCCEEDED, canary.outcome(), canary::toString);
      var backup = Files.readString(server.resolve("upg-backup/latest"));

      var run = upgrade.run("upgrade.upg", Map.of(), "host-1");

      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertTrue(Files.readString(server.resolve("plugins/mysql/PluginMySQL.txt")).contains("3.00.5"));
      assertEquals(backup, Files.readString(server.resolve("upg-backup/latest")));
    }
  }
}

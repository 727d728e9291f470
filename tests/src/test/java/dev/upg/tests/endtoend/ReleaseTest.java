package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.sends;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.assertFails;
import static dev.upg.tests.endtoend.OpenmldbServiceTest.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.ListJournal;
import dev.upg.Thorough;
import dev.upg.practice.PracticeShape;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.state.Recording;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code packages}, {@code update_os}, {@code image} and {@code install_command} on the models of Pegasus, OpenMLDB and DolphinDB. */
@Thorough
class ReleaseTest {
  private static final List<String> PEGASUS = List.of("meta-1", "meta-2", "meta-3", "replica-1", "replica-2",
      "replica-3", "replica-4", "replica-5", "collector-1");
  private static final String ROLLING = "rolling-upgrade.upg";
  private static final String GRAY = "gray-scale.upg";
  private static final String SINGLE = "single-node.upg";
  private static final Map<String, Object> PACKAGES = Map.of("archive", "", "packages", List.of("db"), "version",
      "newest");
  private static final Map<String, Object> IMAGE = Map.of("archive", "", "image", "db:2");

  @Test
  void pegasusIsUpgradedWithAptAndRebooted() throws Exception {
    try (var upgrade = Upgrade.ofJob()) {
      var machines = packaged(upgrade);
      var limit = new String[]{"replica-2", "meta-2", "collector-1"};
      machines.get("replica-2").offerUpdate();
      var run = upgrade.run(with(PACKAGES, "update_os", true),
          once(event -> sends(event, "schedule the reboot"),
              () -> assertFalse(upgrade.now().node("replica-2").running())),
          limit);
      assertSucceeded(run);
      for (var node : limit) {
        assertEquals("2.5.0", upgrade.now().node(node).version());
      }
      assertEquals("db=2.5.0-1 ssl=3-2", machines.get("replica-2").installed());
      assertEquals(List.of("reboot"), machines.get("replica-2").calls());
      assertEquals("db=2.4.0-1", machines.get("replica-3").installed());
      assertIdle(upgrade.run(PACKAGES, limit));
    }
  }

  @Test
  void pegasusRunsItsOldVersionIfAptFailsAndIsDrainedAgainByTheResume() throws Exception {
    try (var upgrade = Upgrade.ofJob()) {
      var machine = packaged(upgrade).get("replica-2");
      var journal = new ListJournal();
      machine.breakInstallation(true);
      assertFails(upgrade.run(PACKAGES, journal, "replica-2"), "was started again with its old version");
      upgrade.awaitHealthy();
      assertTrue(upgrade.now().node("replica-2").running());
      machine.breakInstallation(false);
      var resumed = upgrade.run(PACKAGES, journal, "replica-2");
      assertSucceeded(resumed);
      assertTrue(resumed.events().stream().anyMatch(event -> OpenmldbRun.isStep(event, "downgrade the secondaries")));
      assertEquals("2.5.0", upgrade.now().node("replica-2").version());
    }
  }

  @Test
  void pegasusServersOnOneMachineAreNotRebooted() throws Exception {
    try (var upgrade = new Upgrade()) {
      var machines = packaged(upgrade);
      machines.get("meta-2").run("echo same > boot_id");
      machines.get("replica-2").run("echo same > boot_id");
      var run = upgrade.run(with(PACKAGES, "update_os", true));
      assertFails(run, "meta-2 and replica-2 are on one machine");
      assertEquals(List.of(), run.changes());
      upgrade.crash("replica-2");
      var finish = upgrade.run(with(with(PACKAGES, "update_os", true), "stopped", "finish"));
      assertFails(finish, "replica-2 stays stopped:\nmeta-2 and replica-2 are on one machine");
      assertEquals(List.of(), finish.changes());
    }
  }

  @Test
  void pegasusGetsAnImage() throws Exception {
    try (var upgrade = new Upgrade(Upgrade.playbook("simplified.upg"), PracticeShape.USUAL)) {
      assertFails(upgrade.run(IMAGE), "has no container in the inventory");
      var systemd = upgrade.systemd();
      for (var node : PEGASUS) {
        var machine = upgrade.machine(node);
        machine.contain(systemd, node, pid(machine.home().resolveSibling(".practice/server.pid")),
            machine.home().resolve("bin"),
            "bin/pegasus_server config.ini -app_list " + node.substring(0, node.indexOf('-')), pegasusFiles(upgrade));
      }
      // The model's server is a script, so upg finds a collector's binary in its working directory. Only its image makes it due.
      PegasusAdvice.sh(upgrade.home("collector-1"), pegasusFiles(upgrade));
      var limit = new String[]{"replica-2", "meta-2", "collector-1"};
      assertSucceeded(upgrade.run(IMAGE, limit));
      for (var node : limit) {
        assertEquals("2.5.0", upgrade.now().node(node).version());
      }
      assertIdle(upgrade.run(IMAGE, limit));
    }
  }

  @Test
  void openmldbGetsAnImage() throws Exception {
    try (var upgrade = new OpenmldbUpgrade()) {
      assertFails(upgrade.run(ROLLING, IMAGE), "`spark` can't change an `image`");
      upgrade.omit("taskmanager-1");
      var systemd = upgrade.systemd();
      for (var node : List.of("nameserver-1", "nameserver-2", "tablet-1", "tablet-2", "tablet-3", "apiserver-1")) {
        var role = node.substring(0, node.indexOf('-'));
        var machine = upgrade.machine(node);
        machine.contain(systemd, node, pid(machine.home().resolve("bin/" + role + ".pid")), machine.home(),
            "bin/openmldb --flagfile=./conf/" + role + ".flags", openmldbFiles(upgrade));
      }
      var limit = new String[]{"nameserver-2", "tablet-2"};
      assertSucceeded(upgrade.run(ROLLING, with(IMAGE, "spark", ""), event -> false, limit));
      for (var node : limit) {
        assertEquals("0.9.2", upgrade.component(node).version());
      }
    }
  }

  @Test
  void dolphindbGetsAnImage() throws Exception {
    try (var upgrade = new DolphindbUpgrade(1)) {
      var found = upgrade.run(Files.writeString(upgrade.home("single-1").resolve("pid.upg"), """
          playbook "PID"
          use dolphindb_server as server
          inventory { group single { nodes 1; home: path } }
          say server.processes(single[0], "single")[0]
          """), Recording.none(), event -> false);
      var machine = upgrade.machine("single-1");
      machine.contain(upgrade.systemd(), "single-1", Long.parseLong(found.said().getLast()), machine.home(),
          "dolphindb -console 0 -mode single", dolphindbFiles(upgrade));
      assertSucceeded(upgrade.run(SINGLE, IMAGE));
      assertEquals("2.00.8.12", upgrade.now().node("local8848").version());
      assertEquals(List.of("pull --quiet -- db:2"), machine.calls());
      assertIdle(upgrade.run(SINGLE, IMAGE));
    }
  }

  @Test
  void pegasusIsUpgradedWithACommand() throws Exception {
    try (var upgrade = new Upgrade()) {
      assertFails(upgrade.run(Map.of("install_command", "true")), "set one of `archive`");
      var limit = new String[]{"meta-2", "collector-1"};
      assertSucceeded(upgrade.run(Map.of("archive", "", "install_command", pegasusFiles(upgrade)), limit));
      for (var node : limit) {
        assertEquals("2.5.0", upgrade.now().node(node).version());
      }
    }
  }

  @Test
  void openmldbComponentsThatShareAPackageRestartInTurn() throws Exception {
    try (var upgrade = new OpenmldbUpgrade("shared-home")) {
      var machines = packaged(upgrade);
      assertFails(upgrade.run(ROLLING, PACKAGES), "taskmanager-1: shares its host");
      assertFails(upgrade.run(ROLLING, with(PACKAGES, "roll_back", "yes")), "`roll_back` can only undo an `archive`");
      assertFails(upgrade.run(ROLLING, Map.of("update_os", true)), "nameserver-1 and tablet-1 are on one machine");
      upgrade.omit("taskmanager-1");

      var limit = new String[]{"nameserver-2", "apiserver-1"};
      var journal = new ListJournal();
      machines.get(1).breakInstallation(true);
      assertFails(upgrade.run(ROLLING, PACKAGES, event -> false, next(journal), limit),
          "nameserver on nameserver-2 was started again with its old version");
      upgrade.sleep(Duration.ofSeconds(30));
      assertTrue(upgrade.state().healthy());
      assertEquals(2, upgrade.component("nameserver-2").starts());
      machines.get(1).breakInstallation(false);
      assertSucceeded(upgrade.run(ROLLING, PACKAGES, event -> false, next(journal), limit));
      for (var node : limit) {
        assertEquals("0.9.2", upgrade.component(node).version());
      }
      assertEquals(2, upgrade.component("apiserver-1").starts());
      assertEquals(1, upgrade.component("tablet-2").starts());
      assertIdle(upgrade.run(ROLLING, PACKAGES, event -> false, limit));
    }
  }

  @Test
  void dolphindbIsUpgradedWithAptAndRebooted() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var machine = packaged(upgrade, "host-1");
      packaged(upgrade, "host-2");
      packaged(upgrade, "host-3");
      machine.offerUpdate();
      assertFails(upgrade.run(GRAY, with(PACKAGES, "roll_back", "yes")), "`roll_back` can only undo an `archive`");

      var settings = with(PACKAGES, "update_os", true);
      var journal = new ListJournal();
      machine.breakInstallation(true);
      assertFails(upgrade.run(GRAY, settings, journal, event -> false, "host-1"),
          "host-1 was started again with its old version");
      assertTrue(upgrade.aliasesOn("host-1").stream().allMatch(alias -> upgrade.now().node(alias).serves()));
      machine.breakInstallation(false);
      assertSucceeded(upgrade.run(GRAY, settings, journal, once(event -> sends(event, "schedule the reboot"),
          () -> assertTrue(
              upgrade.aliasesOn("host-1").stream().noneMatch(alias -> upgrade.now().node(alias).serves()))),
          "host-1"));
      upgrade.aliasesOn("host-1").forEach(alias -> assertEquals("2.00.8.12", upgrade.now().node(alias).version()));
      assertEquals("db=2.00.8.12-1 ssl=3-2", machine.installed());
      assertEquals(List.of("reboot"), machine.calls());
      assertIdle(upgrade.run(GRAY, PACKAGES, "host-1"));
    }
  }

  @Test
  void dolphindbRestartsForAnUpdateOfTheSystemOrANewRevision() throws Exception {
    try (var upgrade = new DolphindbUpgrade(1)) {
      var machine = upgrade.machine("single-1");
      machine.offerUpdate();
      var alone = Map.<String, Object>of("archive", "", "plugin_archive", "", "update_os", true);
      assertFails(upgrade.run(SINGLE, with(alone, "plugins", "accept")), "`update_os` alone doesn't install 2.00.8.12");
      assertSucceeded(upgrade.run(SINGLE, with(alone, "version", "2.00.7.4")));
      assertEquals("ssl=3-2", machine.installed());

      machine.run("touch reboot-required");
      assertSucceeded(upgrade.run(SINGLE, Map.of("update_os", true)));
      assertEquals("2.00.8.12", upgrade.now().node("local8848").version());
      assertEquals(List.of("reboot", "reboot"), machine.calls());

      machine.offer("2.00.8.12-1", "2.00.8.12-2", "true");
      assertSucceeded(upgrade.run(SINGLE, PACKAGES));
      assertEquals("db=2.00.8.12-2 ssl=3-2", machine.installed());
      assertEquals(4, upgrade.now().node("local8848").starts());
    }
  }

  private static Map<String, StandInMachine> packaged(Upgrade upgrade) throws Exception {
    var machines = new HashMap<String, StandInMachine>();
    for (var node : PEGASUS) {
      machines.put(node, upgrade.machine(node));
      machines.get(node).offer("2.4.0-1", "2.5.0-1", pegasusFiles(upgrade));
    }
    return machines;
  }

  private static List<StandInMachine> packaged(OpenmldbUpgrade upgrade) throws Exception {
    var machines = List.of(upgrade.machine("nameserver-1"), upgrade.machine("nameserver-2"),
        upgrade.machine("tablet-3"));
    for (var machine : machines) {
      machine.offer("0.8.5-1", "0.9.2-1", openmldbFiles(upgrade));
    }
    return machines;
  }

  private static StandInMachine packaged(DolphindbUpgrade upgrade, String host) throws Exception {
    var machine = upgrade.machine(host);
    machine.offer("2.00.7.4-1", "2.00.8.12-1", dolphindbFiles(upgrade));
    return machine;
  }

  private static String pegasusFiles(Upgrade upgrade) {
    return "tar -xzf '" + upgrade.parameter("archive") + "' --strip-components 1 --wildcards '*/bin/pegasus_server'";
  }

  private static String openmldbFiles(OpenmldbUpgrade upgrade) {
    return "tar -xzf '" + upgrade.archive() + "' --strip-components 1 --wildcards '*/bin/openmldb'";
  }

  private static String dolphindbFiles(DolphindbUpgrade upgrade) {
    return "unzip -qj '" + upgrade.archive() + "' server/dolphindb && chmod +x dolphindb";
  }

  private static long pid(Path file) throws Exception {
    return Long.parseLong(Files.readString(file).strip());
  }

  private static Recording next(ListJournal journal) {
    return new Recording(journal, journal.history(), "process-" + journal.entries().size(), false);
  }

  private static Map<String, Object> with(Map<String, Object> settings, String name, Object value) {
    var more = new HashMap<>(settings);
    more.put(name, value);
    return more;
  }

  private static void assertSucceeded(Upgrade.Result run) {
    assertEquals(Outcome.SUCCEEDED, run.outcome(), () -> run.failure().toString());
  }

  private static void assertIdle(Upgrade.Result run) {
    assertSucceeded(run);
    assertTrue(run.said().stream().anyMatch(text -> text.startsWith("no server of this run was due")),
        run.said()::toString);
  }
}

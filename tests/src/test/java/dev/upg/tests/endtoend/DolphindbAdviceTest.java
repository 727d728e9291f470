package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.ListJournal;
import dev.upg.Thorough;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.state.Recording;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes the advice from a real message and follows it. {@link DolphindbWatchTest} does so for the messages that it causes. */
@Thorough
class DolphindbAdviceTest {
  @ParameterizedTest
  @CsvSource({"stuck-chunk, triggerNodeReport", "recovery-fails, stopDataNode"})
  void aStuckChunkRecovers(String fault, String function) throws Exception {
    try (var upgrade = new DolphindbUpgrade(2, fault)) {
      var journal = new ListJournal();
      Map<String, Object> settings = Map.of("stall_timeout", "1m");
      var message = upgrade.run("offline.upg", settings, journal, event -> false).message();
      for (var node : List.of("node1", "node2")) {
        upgrade.script("controller1", found(message, "`(" + function + "\\(.*?)`").replace("NODE", node));
        if (function.equals("stopDataNode")) {
          upgrade.clock().sleep(Duration.ofMinutes(1));
          upgrade.script("controller1", found(message, "`(startDataNode.*?)`").replace("NODE", node));
          upgrade.clock().sleep(Duration.ofMinutes(1));
        }
      }
      assertSucceeded(upgrade.run("offline.upg", settings, journal, event -> false));
      assertTrue(upgrade.now().healthy());
    }
  }

  @Test
  void aControllerThatIsBehindItsReplicasIsCorrected() throws Exception {
    try (var upgrade = new DolphindbUpgrade(2, "controller-behind")) {
      var journal = new ListJournal();
      var message = upgrade.run("offline.upg", Map.of(), journal, event -> false).message();
      assertFalse(upgrade.now().healthy());
      upgrade.script("controller1", found(message, "`(forceCorrectVersionByReplica.*?)`"));
      assertSucceeded(upgrade.run("offline.upg", Map.of(), journal, event -> false));
      assertTrue(upgrade.now().healthy());
    }
  }

  @Test
  void aStandaloneNodeThatIsStillStartingIsUpgradedByAResume() throws Exception {
    try (var upgrade = new DolphindbUpgrade(1, "slow-data-node")) {
      var journal = new ListJournal();
      var refused = upgrade.run("single-node.upg", Map.of(), journal, event -> {
        if (event instanceof RunEvent.StepStarted step && step.title().equals("stop")) {
          assertDoesNotThrow(upgrade::restartSingle);
        }
        return false;
      });
      found(refused.message(), "isn't initialized. (Wait for it, then run `upg resume`)");
      assertTrue(refused.changes().stream().noneMatch(change -> change.contains("kill")), refused::toString);
      upgrade.clock().sleep(Duration.ofMinutes(6));
      assertSucceeded(upgrade.run("single-node.upg", Map.of(), journal, event -> false));
      assertEquals("2.00.8.12", upgrade.now().node("local8848").version());
    }
  }

  @Test
  void aNewLicenseIsLoaded() throws Exception {
    try (var upgrade = new DolphindbUpgrade(2, "old-license")) {
      var message = upgrade.run("offline.upg", Map.of()).message();
      for (var host : List.of("host-1", "host-2")) {
        Files.writeString(upgrade.home(host).resolve("dolphindb/server").resolve(found(message, "Replace (\\S+)")),
            "new");
      }
      for (var node : List.of("controller1", "node1", "node2")) {
        upgrade.script(node, found(message, "run (\\w+\\(\\))"));
      }
      assertSucceeded(upgrade.run("offline.upg", Map.of()));
    }
  }

  @Test
  void theParametersThatARefusalNamesLiftIt() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      var settings = new HashMap<String, Object>(
          Map.of("compatibility", "documented", "allow_incompatible", false, "plugin_archive", ""));
      var first = upgrade.run("check.upg", settings).message();
      settings.put(found(first, "set `(\\w+)`"), true);
      var second = upgrade.run("check.upg", settings).message();
      assertSucceeded(upgrade.run("check.upg", Map.of(found(second, "Pass new ones in `(\\w+)`"),
          upgrade.plugins().toString())));
      settings.put(found(second, "set `(\\w+)`"), true);
      assertSucceeded(upgrade.run("check.upg", settings));

      var offline = found(first, "Use (\\S+\\.upg)");
      var refused = upgrade.run(offline, Map.of("outage", "refuse")).message();
      assertSucceeded(upgrade.run(offline, Map.of("outage", "refuse", found(refused, "set `(\\w+)`"), true)));
    }
  }

  /** The model can't cut a controller off, so it crashes, and gets the temporary setting again after its start. */
  @ParameterizedTest
  @CsvSource({"recovery_suspended, suspendRecovery()", "restarts_off, setDatanodeRestartInterval(0)"})
  void aSettingIsRestoredByHandOnAControllerThatDidNotRespond(String scope, String change) throws Exception {
    try (var upgrade = new DolphindbUpgrade(Optional.of("3.00.5"), 3, "restarts-data-nodes")) {
      var before = upgrade.control().state().settings();
      var run = upgrade.run(upgrade.statements("with cluster." + scope + "() { say \"inside\" }"), Recording.none(),
          event -> {
            if (event instanceof RunEvent.Said said && said.text().equals("inside")) {
              assertDoesNotThrow(() -> upgrade.control().crash("HActl43"));
            }
            return false;
          });
      assertSucceeded(run);
      upgrade.control().start(List.of("HActl43"));
      upgrade.script("HActl43", change);
      upgrade.script("HActl43", found(run.said().getLast(), "HActl43 is not responding.* run (\\S+) there"));
      assertEquals(before, upgrade.control().state().settings());
    }
  }

  private static String found(String message, String pattern) {
    var matcher = Pattern.compile(pattern).matcher(message);
    assertTrue(matcher.find(), message);
    return matcher.group(1);
  }

  private static void assertSucceeded(Upgrade.Result run) {
    assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
  }
}

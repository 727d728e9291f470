package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.Waiting;
import dev.upg.practice.PracticeShape;
import dev.upg.run.event.RunEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What Pegasus gets from module {@code rolling}: the last check, settings, the point of no return, and repairs. */
@Thorough
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
final class PegasusProtocolTest extends PegasusAdvice {
  @Test
  void aRecoveryOptionIsRefusedUnlessTheRunReplacesItsFile() throws IOException {
    cluster = Upgrade.ofJob();
    var original = Files.readString(config("meta-2"));
    Files.writeString(config("meta-2"),
        original.replace("[meta_server]\n", "[meta_server]\n  recover_from_replica_server = TRUE ; once\n"));
    fails(run("upgrade.upg", "--limit", "meta-2"),
        "preflight failed(?s:.*)gets recover_from_replica_server = true from \\S+/bin/config.ini");
    var corrected = Files.writeString(folder.resolve("new.ini"), original + "; recover_from_replica_server = true\n");
    succeeds(run("upgrade.upg", "--limit", "meta-2", "--set", "meta_config=" + corrected));
    assertUpgraded("meta-2");
  }

  @Test
  void aMetaServerThatDiesWhileThePrimariesMovePreventsTheDowngrade() throws IOException {
    cluster = Upgrade.ofJob();
    var run = cluster.run(Map.of("drain_timeout", "30s"), event -> {
      if (event instanceof RunEvent.StepStarted step && step.title().equals("downgrade the secondaries")) {
        cluster.crash("meta-3");
      }
      return false;
    }, NODE);
    assertTrue(run.said().toString().contains("meta-3: is not responding"), run.said()::toString);
    assertEquals(3, cluster.now().fewestReplicas());
    assertEquals(1, cluster.now().node(NODE).starts());
  }

  @Test
  void aLostVariableStopsTheRunUntilTheStartCommandHasIt() throws Exception {
    cluster = Upgrade.ofJob();
    var start = "cd bin; TCMALLOC_RELEASE_RATE=5 ./pegasus_server config.ini -app_list replica >/dev/null 2>&1 &";
    cluster.crash(NODE);
    sh(cluster.home(NODE), start);
    Waiting.until(() -> cluster.now().node(NODE).running());
    succeeds(statements("wait until cluster.whole() 4 times every 10s timeout 5m"));
    fails(run("upgrade.upg", "--limit", NODE), "replica-2: TCMALLOC_RELEASE_RATE is gone \\(was 5\\)");

    Files.writeString(inventory(),
        Files.readString(inventory()).replaceFirst("(?m)^replica-2 .*", "$0 start_command='" + start + "'"));
    succeeds(cluster.session(folder).run("resume", "--rerun", "--accept-changes"));
    assertEquals(4, cluster.now().node(NODE).starts());
    assertUpgraded(NODE);
  }

  @Test
  void repairedServersSoakAndPause() throws IOException {
    cluster = Upgrade.ofJob();
    cluster.crash("meta-2");
    cluster.crash(NODE);
    var seen = succeeds(
        run("upgrade.upg", "--limit", "meta-2," + NODE, "--set", "soak=10s", "--set", "pause_between=7s"));
    assertTrue(seen.matches("(?s).*meta-2 +soak for 10s.*replica-2 +pause for 7s.*"), seen);
    assertUpgraded("meta-2");
    assertUpgraded(NODE);
  }

  @Test
  void leaving20IsAnnouncedAndRulesOutBothRollbacks() throws IOException {
    cluster = new Upgrade(Upgrade.UPGRADE,
        new PracticeShape(Optional.of("2.0"), Optional.of("2.4"), Optional.empty(), Optional.empty()));
    var reason = "can't downgrade from 2.4.0 to 2.0.0";
    var upgraded = succeeds(run("upgrade.upg", "--limit", "meta-2"));
    assertTrue(upgraded.matches("(?s).*point of no return: [^\n]*" + reason + ".*replace and restart.*"), upgraded);
    var refused = cluster.session(folder).run("rollback", "--yes");
    assertTrue(refused.code() != 0 && refused.seen().contains(reason), refused::seen);
    fails(run("rollback.upg", "--set", "version=2.0.0", "--set", "archive="), reason + ".*no-upgrade-path");
  }

  @Test
  void aMissingServerHasALineAndCanBeAccepted() throws IOException {
    cluster = Upgrade.ofJob();
    var whole = Files.readString(inventory());
    Files.writeString(inventory(), whole.replaceFirst("(?m)^replica-5 .*\n", ""));
    var failed = fails(run("check.upg"), "isn't in the inventory");
    assertEquals("replica-127.0.0.1-34805 ansible_host=127.0.0.1 port=34805", quoted(failed, "inventory. Add"));
    succeeds(run("simplified.upg", "--limit", "meta-2", "--accept", "not-in-inventory=it belongs to another team"));
  }

  @Test
  void aStopMayTakeAsLongAsHealTimeout() throws IOException {
    cluster = new Upgrade();
    fails(run("simplified.upg", "--limit", "collector-1", "--set", "stop_with=true", "--set", "heal_timeout=41s"),
        "after 41s");
  }

  private Path inventory() {
    return Path.of(cluster.command(Upgrade.UPGRADE)[3]);
  }
}

package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.Waiting;
import dev.upg.practice.PracticeShape;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.transport.dolphindb.ServerFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The models suffer from the requests that hurt real servers, a test that sends one fails, and the playbooks send none. */
@Gate
final class HarmfulRequestsTest {
  private static final String STANDBY = "http.Server(meta[0], \"127.0.0.1\", 34602)";

  private static Upgrade.Result send(Upgrade upgrade, String statements) throws IOException {
    var playbook = upgrade.leave(statements);
    Files.writeString(playbook, Files.readString(playbook).replace("use pegasus\n", "use http\nuse pegasus\n"));
    return upgrade.run(playbook, Map.of());
  }

  @Test
  void aCheckFindsTheAddressesOfHostsThatHaveTwo() throws IOException {
    try (var upgrade = new Upgrade()) {
      upgrade.useHostNamesWithTwoAddresses();
      var run = upgrade.run(Upgrade.playbook("check.upg"), Map.of());
      assertEquals(List.of(), upgrade.takeHarms());
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      var guessed = run.said().stream().filter(line -> line.contains("a guess")).toList();
      // No server lists the collector.
      assertEquals(List.of("found on collector-1: address=127.0.0.1 (a guess)"), guessed);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"let page = http.query(" + STANDBY + ", \"/meta/cluster\")",
      "let page = probe meta[0] accept [52] \"curl -s --noproxy '*' http://127.0.0.1:34602/meta/cluster\""})
  void aStandbyDiesOfTheClusterPageAndThatFailsTheTest(String request) throws Exception {
    var upgrade = new Upgrade();
    AssertionError failure;
    try {
      var run = send(upgrade, request);
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      Waiting.until(() -> !upgrade.now().node("meta-2").running());
      upgrade.start("meta-2");
      assertEquals(List.of("GET /meta/cluster has crashed the standby meta server meta-2"), upgrade.remarks());
    } finally {
      failure = assertThrows(AssertionError.class, upgrade::close);
    }
    assertTrue(failure.toString().contains("meta-2"), failure::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      2.4    | 34602 | /meta/nodes   | 200 {"details":{},"summary":{"total_node_count":"0",
      2.5    | 34603 | /meta/apps    | 200 {"general_info":{},
      2.4    | 34601 | /meta/cluster | 200 {"meta_servers":"127.0.0.1:34601,127.0.0.1:34602,
      master | 34602 | /meta/cluster | 307
      """)
  void otherPagesAreHarmless(String version, int port, String page, String response) throws IOException {
    var target = version.equals("2.5") ? "master" : "2.5";
    var shape = new PracticeShape(Optional.of(version), Optional.of(target), Optional.empty(), Optional.empty());
    try (var upgrade = new Upgrade(Upgrade.UPGRADE, shape)) {
      var run = send(upgrade, """
          let page = http.query(http.Server(meta[0], "127.0.0.1", PORT), "PAGE")
          say "${page?.status ?? 0} ${page?.body ?? ""}"
          """.replace("PORT", String.valueOf(port)).replace("PAGE", page));
      assertTrue(run.said().getLast().startsWith(response), run::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica.kill_partition", "replica.kill_partition 1", "replica.deny-client true"})
  void aReplicaServerInUseIsHarmed(String command) throws IOException {
    try (var upgrade = new Upgrade()) {
      send(upgrade, "let said = cluster.tell([\"remote_command -l 127.0.0.1:34801 " + command + "\"])");
      assertEquals(1, upgrade.takeHarms().size());
    }
  }

  @Test
  void aRunWithAWrongPasswordLogsInOnceAndTheFifthLocksTheAccount() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      for (var playbook : List.of("check.upg", "upgrade.upg", "restart.upg", "offline.upg", "gray-scale.upg")) {
        assertEquals(List.of(), upgrade.takeHarms());
        var run = upgrade.run(playbook, Map.of("password", "wrong"));
        assertTrue(run.message().contains("The user name or password is incorrect"), run::toString);
      }
      assertEquals(List.of("5 failed logins have locked the administrator's account"), upgrade.takeHarms());
      assertThrows(ServerFailure.class, () -> upgrade.script("HActl44", "version()"));
    }
  }
}

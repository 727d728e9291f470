package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cases.ListJournal;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** DolphinDB's Raft groups of stream tables and its subscriptions. The model has one data node on a host: recorded cases have other layouts. */
@Thorough
class DolphindbStreamingTest {
  private static final List<String> HOSTS = List.of("host-1", "host-2", "host-3");
  private static final String GROUP = "streamingHAMode=raft\nstreamingRaftGroups=2:node43:node44:node45\n";

  @Test
  void aLostSubscriptionStaysInTheSummaryAndARestoredOneIsNotThere() throws Exception {
    try (var upgrade = new DolphindbUpgrade()) {
      configure(upgrade, GROUP + "startup=startup.dos\n");
      var restored = "subscribeTable(`node44, `quotes, `save)";
      Files.writeString(server(upgrade, "host-1").resolve("startup.dos"), restored + "\n");
      upgrade.script("node43", restored);
      upgrade.script("node43", "subscribeTable(`node44, `trades, `vwap)");
      var journal = new ListJournal();

      // The first resume can know the subscriptions only from the journal, and the second one what was lost.
      var first = upgrade.run("restart.upg", Map.of(), journal,
          event -> event instanceof RunEvent.StepEnded step && step.title().startsWith("restart the"), "host-1",
          "host-3");
      assertEquals(Outcome.STOPPED, first.outcome(), first::toString);
      assertEquals(List.of(), remarks(first));
      var second = upgrade.run("restart.upg", Map.of(), journal, event -> event instanceof RunEvent.NodeEnded, "host-1",
          "host-3");
      assertEquals(Outcome.STOPPED, second.outcome(), second::toString);
      var last = upgrade.run("restart.upg", Map.of(), journal, event -> false, "host-1", "host-3");
      assertEquals(Outcome.SUCCEEDED, last.outcome(), last::toString);
      assertEquals(List.of(
          "node43 has lost its subscriptions to node44/trades/vwap: subscribe again, and add them to its startup script"),
          remarks(last));
    }
  }

  @Test
  void aMemberThatDoesNotRejoinItsGroupKeepsTheNextHostRunning() throws IOException {
    try (var upgrade = new DolphindbUpgrade()) {
      var config = server(upgrade, "host-1").resolve("clusterDemo/config/cluster.cfg");
      var without = Files.readString(config);
      configure(upgrade, GROUP);
      Predicate<RunEvent> leavesTheGroup = event -> {
        if (event instanceof RunEvent.NodeStarted started && started.node().equals("host-3")) {
          write(config, without);
        }
        return false;
      };
      var run = upgrade.run("restart.upg", Map.of(), leavesTheGroup, "host-1", "host-3");
      assertFails(run, "because node43 can't report the leader");
      assertFails(run, "[degraded-streaming-group]; so node45 must keep running");
      assertEquals(1, upgrade.now().node("node45").starts());
      assertTrue(upgrade.control().server("node45").running());

      assertFails(upgrade.run("restart.upg", Map.of(), "host-3"), "[degraded-streaming-group]");
    }
  }

  @Test
  void aMemberThatIsDownHoldsUpTheOtherHostsButNotItsRepair() throws IOException {
    try (var upgrade = new DolphindbUpgrade()) {
      configure(upgrade, GROUP);
      upgrade.control().crash("node45");
      assertFails(upgrade.run("restart.upg", Map.of(), "host-1"), "[down-outside-limit]");
      assertEquals(1, upgrade.now().node("node43").starts());
      var repair = upgrade.run("restart.upg", Map.of(), "host-3");
      assertEquals(Outcome.SUCCEEDED, repair.outcome(), repair::toString);
      assertEquals(List.of(), remarks(repair));
    }
  }

  @Test
  void anUpgradeThatWouldEndTheGroupsIsRefused() throws IOException {
    try (var upgrade = DolphindbUpgrade.recent(3)) {
      configure(upgrade, GROUP);
      assertFails(upgrade.run("upgrade.upg", Map.of("allow_incompatible", true)), "[no-cluster-name]");
      assertEquals(0, upgrade.now().mostDown());
    }
  }

  /** Without `maxPubConnections`, 3.00.5 rejects `getStreamingStat`. */
  @Test
  void aRejectedProbeIsReportedOnlyForANodeThatHadSubscriptions() throws Exception {
    try (var upgrade = DolphindbUpgrade.recent(3)) {
      upgrade.script("node43", "subscribeTable(`node44, `trades, `vwap)");
      var run = upgrade.run("upgrade.upg", Map.of("allow_incompatible", true), "host-1");
      assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
      assertEquals(1, remarks(run).size(), run::toString);
      assertTrue(remarks(run).getFirst()
          .startsWith("can't check whether node43 still has its subscriptions to node44/trades/vwap"), run::toString);

      var again = upgrade.run("restart.upg", Map.of(), "host-1");
      assertEquals(Outcome.SUCCEEDED, again.outcome(), again::toString);
      assertFalse(again.said().toString().contains("subscri"), again::toString);
    }
  }

  private static Path server(DolphindbUpgrade upgrade, String host) {
    return upgrade.home(host).resolve("dolphindb/server");
  }

  private static void configure(DolphindbUpgrade upgrade, String settings) throws IOException {
    for (var host : HOSTS) {
      Files.writeString(server(upgrade, host).resolve("clusterDemo/config/cluster.cfg"), settings,
          StandardOpenOption.APPEND);
    }
  }

  private static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The summary's rows on streaming, without the ports. */
  private static List<String> remarks(Upgrade.Result run) {
    return run.events().stream().filter(RunEvent.Remarked.class::isInstance).map(RunEvent.Remarked.class::cast)
        .filter(remark -> remark.title().equals("streaming"))
        .map(remark -> remark.text().replaceAll("127[.]0[.]0[.]1:\\d+:", "")).toList();
  }

  private static void assertFails(Upgrade.Result run, String text) {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    assertTrue(run.message().contains(text), run.failure()::toString);
  }
}

package dev.upg.tests.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Seed;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.run.store.postgres.FaultyRelay;
import dev.upg.run.store.postgres.PostgresServer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** The crash matrix on a store that also loses replies. {@code -Dstore.points=all} tries every point. */
@Thorough
final class StoreRehearsalTest {
  @Test
  void runsSurviveKillsAndLostConnections(@TempDir Path folder) throws Exception {
    var database = PostgresServer.shared().newDatabase();
    var playbooks = System.getProperty("upg.root") + "/playbooks/";
    try (var relay = new FaultyRelay(database.server().port())) {
      var writes = new AtomicInteger();
      relay.cutBeforeReplyTo(request -> request.contains("\"at\"") && writes.incrementAndGet() % 13 == 0);
      var result = new Session(folder).with("PATH", System.getenv("PATH")).run("rehearse",
          playbooks + "fleet/upgrade.upg", "--practice", playbooks + "tutorial/practice",
          "--store", database.url(relay), "--only", "kill,kills,abort,drop,drops", "--points",
          System.getProperty("store.points", "20"),
          "--seed", String.valueOf(Seed.VALUE), "--format", "json");
      assertEquals(0, result.code(), result::seen);
      assertFalse(result.seen().contains(PostgresServer.PASSWORD));
      var runs = new ObjectMapper().readTree(result.out()).get("runs").valueStream()
          .filter(run -> run.get("triggered").asInt() > 0).toList();
      System.out.println(runs.size() + " disasters, " + relay.lostReplies() + " lost replies");
      assertTrue(!runs.isEmpty() && relay.lostReplies() >= runs.size(), result::seen);
      assertEquals(List.of(), runs.stream().filter(run -> run.get("interventions").asInt() > 0).toList());
    }
  }
}

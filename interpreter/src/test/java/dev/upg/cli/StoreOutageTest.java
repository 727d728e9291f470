package dev.upg.cli;

import static dev.upg.cli.StoredCluster.assertSays;
import static dev.upg.cli.StoredCluster.runName;
import static dev.upg.cli.StoredCluster.upg;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Thorough;
import dev.upg.run.store.postgres.FaultyRelay;
import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run whose connection to the store is down for longer than it waits. */
final class StoreOutageTest {
  private static final String RUN = "run a.upg -i hosts.ini --cluster a";

  private final PostgresServer.Database database = PostgresServer.shared().newDatabase();
  @TempDir
  Path root;
  private FaultyRelay relay;
  private StoredCluster cluster;
  private Session first;

  @BeforeEach
  void createCluster() throws IOException {
    relay = new FaultyRelay(database.server().port());
    cluster = new StoredCluster(root, database.url());
    first = cluster.checkout("first").with("UPG_STORE", database.url(relay)).with("UPG_STORE_TIMEOUT", "1s");
  }

  @AfterEach
  void closeRelay() throws IOException {
    relay.close();
  }

  /** Also shuts out a write that is still on its way. */
  private void expireLease() throws SQLException {
    try (var connection = database.connect()) {
      connection.createStatement().execute("UPDATE upg.runs SET lease_until = now(), token = md5('')::uuid");
    }
  }

  private Session.Result outage(int status) throws Exception {
    var run = cluster.startAndWait(status, first, RUN);
    relay.refuse();
    cluster.touch("go");
    var result = run.get();
    expireLease();
    return result;
  }

  @Test
  void aResumeKnowsWhatWasRestored() throws Exception {
    var stopped = outage(3);
    assertSays("The store is unavailable; retrying for up to 1s", stopped);
    assertSays("UPG9018", stopped);
    assertEquals("set stop restore", cluster.changes());
    var unsent = Path.of(System.getenv("HOME"), ".upg/unsent", runName(stopped));
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(unsent)));

    var second = cluster.withInventory("second");
    var shown = upg(0, second, "show --cluster a");
    assertSays("the end of the journal is unknown", shown);
    assertSays("may be set", shown);
    assertFalse(shown.seen().contains("died") || shown.seen().contains("still set"), shown.seen());
    upg(0, second, "resume --cluster a");
    assertEquals("set stop restore set start restore", cluster.changes());
    assertSays("UPG9018", upg(0, second, "show --log"));
    assertFalse(Files.exists(unsent));
  }

  @Test
  void anAbortDoesNotRestoreTwice() throws Exception {
    outage(3);
    upg(0, cluster.withInventory("second"), "abort --cluster a");
    assertEquals("set stop restore", cluster.changes());
    assertEquals(List.of(), cluster.locks());
  }

  @Test
  void aRunThatFinishedDuringTheOutageIsNotRunAgain() throws Exception {
    var playbook = root.resolve("first/a.upg");
    Files.writeString(playbook, Files.readString(playbook).replaceAll(".*echo start.*", ""));
    outage(0);
    var second = cluster.withInventory("second");
    assertSays("succeeded while the store was unavailable", upg(0, second, "resume --cluster a"));
    assertEquals("set stop restore", cluster.changes());
    assertSays("succeeded", upg(0, second, "runs"));
    assertEquals(List.of(), cluster.locks());
  }

  /** The first process waits in a probe, and gets its answer only after the second one has ended. */
  @Thorough
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPartitionedProcessSendsNothingAfterATakeover(boolean secondSucceeds) throws Exception {
    var playbook = root.resolve("first/a.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("touch waiting;",
        "\"\nrequire (probe node in node.home \"mkdir waiting || exit 0;")
        .replace("done\"", "done\").code == 0 else \"no\""));
    var partitioned = cluster.startAndWait(3, first, RUN);
    relay.refuse();
    while (relay.refused() < 3) {
      Thread.sleep(20);
    }
    expireLease();
    if (!secondSucceeds) {
      cluster.touch("broken");
    }
    upg(secondSucceeds ? 0 : 3, cluster.withInventory("second"), "resume --cluster a");
    cluster.touch("go");
    // A renewal of its lock may have met the second process at work.
    boolean metSecond = !secondSucceeds || partitioned.get().seen().contains("lease lost: it was taken over by");
    assertSays(metSecond ? "it was taken over by" : "the nodes don't confirm", partitioned.get());
    assertEquals(secondSucceeds ? "set stop start restore" : "set stop restore", cluster.changes());
    if (secondSucceeds) {
      assertEquals(List.of(), cluster.locks());
    } else {
      assertEquals("run=" + runName(partitioned.get()) + "@2",
          Files.readAllLines(cluster.locks().getFirst()).getFirst());
    }
  }
}

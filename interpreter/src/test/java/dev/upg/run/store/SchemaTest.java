package dev.upg.run.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.clock.Clock;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.StoreException;
import dev.upg.run.store.postgres.PostgresServer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemaTest extends StoreFixture {
  @Test
  void tenFirstRunsStartAtOnceAndGetDifferentNames() throws Exception {
    sql("ALTER DATABASE " + database.name() + " SET default_transaction_isolation = serializable");
    var together = new CyclicBarrier(10);
    Callable<String> start = () -> {
      var names = new AtomicInteger();
      together.await();
      var run = client("ci").create(() -> "run-" + names.incrementAndGet());
      run.begin(OPENED).close();
      return run.name();
    };
    var names = new HashSet<String>();
    try (var threads = Executors.newCachedThreadPool()) {
      for (var run : threads.invokeAll(Collections.nCopies(10, start))) {
        names.add(run.get());
      }
    }
    assertEquals(10, names.size());
    assertEquals(10, client("reader").list("").size());
  }

  @Test
  void aRunSurvivesTheMigrationOfANewerVersion() throws Exception {
    var migrations = new ArrayList<>(Schema.MIGRATIONS);
    try (var newer = new Database(address(database.url()), LONG, Clock.system(), notices::add)) {
      try (var journal = begin(client("old"))) {
        migrations.add("ALTER TABLE upg.runs ADD COLUMN extra integer");
        Schema.prepare(newer, migrations, true);
        sql("SELECT extra FROM upg.runs");
        journal.keep(done("1"));
      }
      assertEquals(List.of(OPENED, BEGAN, done("1")), client("old").list("").getFirst().contents().entries());
      migrations.add("UPDATE upg.schema_version SET oldest_client = version + 1");
      Schema.prepare(newer, migrations, true);
    }
    assertTrue(assertThrows(StoreException.class, client("old")::prepare).getMessage()
        .endsWith("needs a newer version of upg"));
  }

  @Test
  void aRoleWithoutCreateGetsAdviceThatWorks() throws Exception {
    sql("ALTER DATABASE " + database.name() + " OWNER TO postgres");
    assertEquals(List.of(), client("ann").list(""));
    var advice = assertThrows(StoreException.class, client("ann")::prepare).help().replace("ROLE", "upg").split("`");
    sql(advice[1]);
    begin(client("ann")).close();

    sql("ALTER SCHEMA upg OWNER TO postgres");
    for (var table : List.of("runs", "chunks", "schema_version")) {
      sql("ALTER TABLE upg." + table + " OWNER TO postgres");
    }
    assertThrows(StoreException.class, client("ann")::prepare);
    sql(advice[3] + ";" + advice[5]);
    client("ann").create(Instant.EPOCH).begin(OPENED).close();
  }

  @Thorough
  @Test
  void aStandbyShowsRunsButDoesNotStartOrResumeThem() throws Exception {
    try (var server = PostgresServer.start()) {
      database = server.newDatabase();
      begin(client("ann")).close();
      server.write("standby.signal", "");
      server.restart();
      assertEquals(List.of(OPENED, BEGAN), client("bo").list("").getFirst().contents().entries());
      assertTrue(assertThrows(StoreException.class, () -> resume(client("bo"))).help().contains("standby"));
      assertTrue(
          assertThrows(StoreException.class, () -> client("bo").create(Instant.EPOCH)).help().contains("standby"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"LATIN1", "SQL_ASCII"})
  void anyBytesSurviveInAnyEncoding(String encoding) throws Exception {
    var name = database.name() + "_encoded";
    sql("CREATE DATABASE " + name + " OWNER upg TEMPLATE template0 LC_COLLATE 'C' LC_CTYPE 'C' ENCODING '" + encoding
        + "'");
    database = new PostgresServer.Database(database.server(), name);
    var bytes = new byte[3_000_000];
    new Random(1).nextBytes(bytes);
    var run = client("运维").create(() -> "run");
    try (var journal = run.begin(OPENED); var log = run.append(RunFiles.LOG)) {
      for (int i = 0; i < bytes.length; i += 1000) {
        log.write(bytes, i, 1000);
      }
      journal.keep(BEGAN);
      journal.keep(done("\0 节点"));
    }
    var read = client("reader").list("").getFirst();
    assertArrayEquals(bytes, read.open(RunFiles.LOG).readAllBytes());
    assertEquals(done("\0 节点"), stored().getLast());
    assertEquals(Optional.of(RunRecord.of(read).summary()), read.summary());
    assertEquals(List.of(), client("reader").list("节"));
  }
}

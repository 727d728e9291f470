package dev.upg.run.store.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PostgresAddressTest {
  @Test
  void reconnectsAfterALostReplyAndACrash() throws Exception {
    try (var server = PostgresServer.start(); var relay = new FaultyRelay(server.port())) {
      var database = server.newDatabase();
      var address = parse(database.url(relay));
      try (var connection = address.connect()) {
        relay.cutBeforeReplyTo("CREATE");
        assertThrows(SQLException.class,
            () -> connection.createStatement().execute("CREATE TABLE t AS SELECT 'committed'::bytea"));
        assertEquals(1, relay.lostReplies());
      }
      server.crash();
      assertTrue(assertThrows(PostgresException.class, address::connect).temporary());
      server.restart();
      address.connect().close();
      assertTrue(database.dump().contains("committed"));
    }
  }

  @Test
  void timesOutOnASilentServer() throws Exception {
    try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      var failure = failure("postgresql://upg@127.0.0.1:" + silent.getLocalPort() + "/upg?connect_timeout=1");
      assertTrue(failure.temporary() && failure.getMessage().endsWith("timed out after 1s (connect_timeout)"),
          failure::getMessage);
    }
  }

  @Test
  void requiredTlsNeverFallsBack() {
    var failure = failure(PostgresServer.shared().newDatabase().url() + "?sslmode=require");
    assertTrue(!failure.temporary() && failure.help().contains("sslmode"), failure::getMessage);
  }

  @Test
  void printsNoPasswordAndListsThemAll() throws Exception {
    var address = parse("postgres://upg:a%40b@db1,db2:6432/runs?sslpassword=key&sslmode=require\n");
    assertEquals("postgres://upg@db1,db2:6432/runs?sslmode=require", address.toString());
    assertEquals(List.of("a%40b", "a@b", "key"), address.secrets());
  }

  @Test
  void neverShowsPartOfAPasswordThatIsNotEncoded() {
    var random = new Random(1);
    var pieces = List.of("SECRET", "SECRET", "12", "@", "/", ":", "?", "&", "=", "%", "#", ",", "[", "]", " ");
    for (int i = 0; i < 5_000; i++) {
      var password = random.ints(1 + random.nextInt(6), 0, pieces.size()).mapToObj(pieces::get)
          .collect(Collectors.joining());
      for (var form : List.of("postgresql://upg:%s@db/upg", "postgresql://upg@db/upg?password=%s",
          "postgresql://db:5432?password=%s",
          "postgresql://db?password=%s", "jdbc:postgresql://db/upg?password=%s", "host=db password=%s")) {
        String shown;
        try {
          shown = parse(form.formatted(password)).toString();
        } catch (PostgresException e) {
          shown = e.getMessage() + e.help();
        }
        assertFalse(shown.contains("SECRET"), form.formatted(password));
      }
    }
  }

  private static PostgresAddress parse(String url) throws PostgresException {
    return PostgresAddress.parse(url, Map.of(), Path.of("."));
  }

  private static PostgresException failure(String url) {
    return assertThrows(PostgresException.class, () -> parse(url).connect());
  }
}

package dev.upg.machines.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PostgresAddressTest {
  @Test
  void reconnectsAfterALostReplyAndACrash() throws Exception {
    try (var server = PostgresServer.start(); var relay = new FaultyRelay(server.port())) {
      var database = server.newDatabase();
      var address = PostgresAddress.parse(database.url(relay), Map.of(), Path.of("."));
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
}

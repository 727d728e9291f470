package dev.upg.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.machines.clock.Clock;
import dev.upg.machines.ssh.MachineConnector;
import dev.upg.machines.ssh.SshOptions;
import dev.upg.run.builtin.Natives;
import dev.upg.tests.check.Programs;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Module {@code patroni} against responses recorded from Patroni 4.0.7 in synchronous mode. Each case edits one of them. */
class PatroniTest {
  private static final String PLAYBOOK = """
      playbook "Patroni"
      use patroni
      use service
      inventory { group pg { nodes 3; home: path = "/"; port: int; address: string?; member: string? } }
      let cluster = patroni.Cluster(servers: pg)
      %s
      """;

  @TempDir
  private Path folder;
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> patches = new CopyOnWriteArrayList<>();

  @AfterEach
  void stopServers() {
    servers.forEach(server -> server.stop(0));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      pg-1    | primary      | master    | ''
      pg-1    | streaming    | catchup   | pg-2 is not streaming
      pg-2    | "replica"    | "primary" | expected one primary, found pg-1 and pg-2
      pg-3    | running      | starting  | pg-3: starting
      pg-3    | 150017       | 140017    | pg-3 runs 14.17, and 15.18 is another major version: use pg_upgrade or logical replication
      pg-3    | (?<=replayed_location": )67 | 65 | pg-3 lags by 2000000 bytes, and `max_lag` is 1MiB
      cluster | sync_standby | replica   | no replica can be promoted: check the `nofailover` tags and the synchronous standbys
      cluster | "lag": 0     | "tags": {"nofailover": true} | no replica can be promoted: check the `nofailover` tags and the synchronous standbys
      cluster | ]            | , {"name": "pg-4"}] | the member pg-4 is not in the inventory: add it
      """)
  void preflightReportsWhatBlocksTheUpgrade(String file, String pattern, String replacement, String expected)
      throws IOException {
    var result = run(file, pattern, replacement,
        "say cluster.upgrade_findings(service.Release(version: version(\"15.18\"), command: \"true\")).join(\"; \")");
    assertEquals(List.of(expected), result.said(), result::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"] | null", "], \"pause\": true | true"})
  void maintenanceModeIsRestoredAfterAFailure(String replacement, String restored) throws IOException {
    run("cluster", "]", replacement, "with cluster.paused(pg[0]) { fail \"broken\" }")
        .assertEnds(Optional.of("broken"));
    assertEquals(List.of("{\"pause\": true}", "{\"pause\": " + restored + "}"), patches);
  }

  private LibraryCase.Told run(String file, String pattern, String replacement, String statements) throws IOException {
    var hosts = new StringBuilder("[pg]\n");
    for (var member : List.of("pg-1", "pg-2", "pg-3")) {
      var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
      servers.add(server);
      server.createContext("/", exchange -> {
        try (exchange) {
          if (exchange.getRequestMethod().equals("PATCH")) {
            patches.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          }
          var name = exchange.getRequestURI().getPath().substring(1).replace("patroni", member);
          var recorded = Golden.read(Programs.RESOURCES.resolve("stdlib/patroni/" + name + ".json"));
          var body = (name.equals(file) ? recorded.replaceFirst(pattern, replacement) : recorded).getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
        }
      });
      server.start();
      hosts.append(member + " ansible_connection=local address=127.0.0.1 port=" + server.getAddress().getPort() + "\n");
    }
    var inventory = Files.writeString(folder.resolve("hosts.ini"), hosts);
    var program = new LibraryCase(inventory, PLAYBOOK).program(statements, statements);
    try (var connector = new MachineConnector(SshOptions.ofUser())) {
      return LibraryCase.run(LibraryCase.bind(program, inventory, Map.of()), Natives.all(), connector, Clock.system());
    }
  }
}

package dev.upg.run.store.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.practice.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in to a real server with both upg and psql. */
final class LibpqTest {
  private static final Path RESOURCES = Path.of("src/test/resources/postgres").toAbsolutePath();
  private static final String SESSION = "SELECT format('connects as %s to %s %s TLS', current_user, current_database(), "
      + "CASE WHEN ssl THEN 'with' ELSE 'without' END) FROM pg_stat_ssl WHERE pid = pg_backend_pid()";
  @TempDir
  static Path folder;
  private static PostgresServer server;
  private static int closedPort;

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.start();
    closedPort = FreePorts.next();
    run(Map.of(), "sh", RESOURCES.resolve("certificates.sh").toString()).orElseThrow();
    for (var file : List.of("server.crt", "server.key", "ca.crt")) {
      server.write(file, Files.readString(folder.resolve(file)));
    }
    server.write("postgresql.auto.conf", "ssl = on\nssl_ca_file = 'ca.crt'\n");
    server.allow("""
        host all app,"odd:name" 127.0.0.1/32 scram-sha-256
        host all trusted 127.0.0.1/32 trust
        host all hashed 127.0.0.1/32 md5
        hostssl all cleartext 127.0.0.1/32 password
        hostssl all certified 127.0.0.1/32 cert
        hostnossl all unencrypted 127.0.0.1/32 scram-sha-256
        """);
    for (var user : List.of("app", "trusted", "cleartext", "certified", "unencrypted")) {
      server.execute("CREATE USER " + user + " PASSWORD 's3cret'");
    }
    server.execute(
        "CREATE USER \"odd:name\" PASSWORD 's3cret@/:\\+é'; SET password_encryption = md5; CREATE USER hashed PASSWORD 's3cret'");
    server.execute("CREATE DATABASE db");
    server.execute("CREATE DATABASE \"a b+/库\"");
    server.restart();
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Thorough
  @Test
  void differsFromPsqlOnlyWhereRecorded() throws Exception {
    var version = run(Map.of(), server.program("psql").toString(), "--version").orElseThrow();
    assumeTrue(Integer.parseInt(version.split("\\D+")[1]) >= 15, "the recorded results need psql 15 or newer");
    var file = RESOURCES.resolve("logins.txt");
    var transcript = new StringBuilder();
    var setup = "";
    for (var line : Files.readAllLines(file).stream().filter(line -> !line.startsWith(" ")).toList()) {
      transcript.append(line).append('\n');
      var input = line.replace("$PORT", "" + server.port()).replace("$CLOSED", "" + closedPort).replace("$DIR",
          folder.toString());
      if (line.startsWith("$ ")) {
        setup = input.substring(2);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        var result = compare(setup, List.of(input.split(" ")));
        assertFalse(result.contains("s3cret"), result);
        transcript.append(result.replace(folder.toString(), "$DIR").replace("" + server.port(), "$PORT")
            .replace("" + closedPort, "$CLOSED")
            .replaceAll(", revocation date: [^)]*|, SSL (on|encryption)", "").indent(2));
        setup = "";
      }
    }
    Golden.compare(file, transcript.toString());
  }

  /** psql has this only since version 16. */
  @Test
  void systemRootsImplyFullVerification() throws Exception {
    var url = "postgresql://trusted@localhost:" + server.port() + "/db?sslrootcert=system";
    var environment = Map.of("HOME", folder.toString(), "SSL_CERT_FILE", "ca.crt");
    assertEquals("connects as trusted to db with TLS", upg(url, environment));
    assertTrue(upg(url + "&host=127.0.0.1", environment).contains("not valid for `127.0.0.1`"));
    assertTrue(upg(url + "&sslmode=require", environment).contains("Use sslmode=verify-full"));
    assertTrue(upg(url, Map.of("HOME", folder.toString())).contains("not trusted"));
  }

  private static String compare(String setup, List<String> words) throws Exception {
    var environment = new HashMap<>(Map.of("HOME", folder.resolve("home").toString(), "PGCLIENTENCODING", "UTF8"));
    words.subList(0, words.size() - 1).forEach(word -> environment.put(word.split("=")[0], word.split("=")[1]));
    run(environment, "sh", "-ec", "umask 077; rm -rf home; mkdir -p home/.postgresql; " + setup).orElseThrow();
    var upg = upg(words.getLast(), environment);
    var psql = run(environment, server.program("psql").toString(), "-XAtw", "-c", SESSION, words.getLast())
        .orElse("fails");
    return upg.startsWith(psql) ? upg : upg + "\npsql " + psql;
  }

  private static String upg(String url, Map<String, String> environment) throws SQLException {
    try (var connection = PostgresAddress.parse(url, environment, folder).connect();
        var row = connection.createStatement().executeQuery(SESSION)) {
      row.next();
      return row.getString(1);
    } catch (PostgresException e) {
      return (e.temporary() ? "fails for now: " : "fails: ") + e.getMessage() + "\n" + e.help();
    }
  }

  /** Returns the output if the command succeeds. */
  private static Optional<String> run(Map<String, String> environment, String... command) throws Exception {
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().putAll(environment);
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    return process.waitFor() == 0 ? Optional.of(output) : Optional.empty();
  }
}

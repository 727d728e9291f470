package dev.upg.run.store.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.practice.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A real PgBouncer in transaction mode, on a free port of 127.0.0.1. All its clients share one session of the database. */
public record PgBouncer(Process process, String url) implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

  public static PgBouncer before(PostgresServer.Database database) throws IOException {
    assumeTrue(Files.isExecutable(PROGRAM), "PgBouncer is not installed");
    int port = FreePorts.next();
    var server = database.server();
    server.write(port + ".users", "\"upg\" \"" + PostgresServer.PASSWORD + "\"\n");
    server.write(port + ".ini", """
        [databases]
        * = host=127.0.0.1 port=%d
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_type = scram-sha-256
        auth_file = %<d.users
        pool_mode = transaction
        default_pool_size = 1
        log_connections = 0
        log_disconnections = 0
        """.formatted(server.port(), port));
    FreePorts.letGo(port);
    var process = server.start(PROGRAM, port + ".ini");
    if (process.inputReader(UTF_8).lines().noneMatch(line -> line.contains("process up"))) {
      throw new IOException("PgBouncer didn't start on port " + port);
    }
    return new PgBouncer(process, database.url(port));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}

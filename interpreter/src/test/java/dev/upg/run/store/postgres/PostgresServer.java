package dev.upg.run.store.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.practice.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A real PostgreSQL server on a free port of 127.0.0.1: the newest that Debian's packages installed, or the one in
 * {@code -Dpostgres.bin=DIRECTORY}. The role {@code upg} logs in with a password and is not a superuser.
 */
public final class PostgresServer implements AutoCloseable {
  public static final String PASSWORD = "store-pw-7c41e9";
  /** PostgreSQL refuses to run as root. */
  private static final boolean ROOT = System.getProperty("user.name").equals("root");
  private static PostgresServer shared;

  private final Path bin = installation();
  private final Path folder = Files.createTempDirectory("upg-postgres-");
  private final int port = FreePorts.next();
  private final AtomicInteger databases = new AtomicInteger();

  private PostgresServer() throws IOException {}

  /** The server for tests that neither stop nor configure it. It stops when the JVM exits. */
  public static synchronized PostgresServer shared() {
    if (shared == null) {
      shared = start();
    }
    return shared;
  }

  /** Starts a server for one test or class. */
  public static PostgresServer start() {
    return unchecked(() -> {
      var server = new PostgresServer();
      Runtime.getRuntime().addShutdownHook(new Thread(server::close));
      server.initialize();
      return server;
    });
  }

  private static Path installation() throws IOException {
    var chosen = System.getProperty("postgres.bin");
    if (chosen != null) {
      return Path.of(chosen);
    }
    var versions = Path.of("/usr/lib/postgresql");
    assumeTrue(Files.isDirectory(versions), "PostgreSQL is not installed");
    try (var all = Files.list(versions)) {
      var newest = all.map(version -> version.resolve("bin")).filter(bin -> Files.exists(bin.resolve("initdb")))
          .max(Comparator.naturalOrder());
      assumeTrue(newest.isPresent(), "the PostgreSQL server is not installed");
      return newest.get();
    }
  }

  private void initialize() throws IOException {
    handOver(folder);
    run("initdb", "--no-sync", "--username=postgres", "--encoding=UTF8", "--locale=C", "--wal-segsize=1");
    // Without fsync, commits still survive a crash of the server, though not one of the machine.
    write("postgresql.conf", """
        listen_addresses = '127.0.0.1'
        port = %d
        unix_socket_directories = ''
        password_encryption = 'scram-sha-256'
        shared_buffers = 16MB
        fsync = off
        """.formatted(port));
    allow("host all all 127.0.0.1/32 scram-sha-256");
    FreePorts.letGo(port);
    restart();
    execute("CREATE ROLE upg LOGIN PASSWORD '" + PASSWORD + "'");
  }

  public int port() {
    return port;
  }

  /** A program of this installation, such as {@code psql}. */
  public Path program(String name) {
    return bin.resolve(name);
  }

  /** Creates an empty database that {@code upg} owns. */
  public Database newDatabase() {
    var name = "runs" + databases.incrementAndGet();
    execute("CREATE DATABASE " + name + " OWNER upg");
    return new Database(this, name);
  }

  /** Runs SQL as the superuser. */
  public void execute(String sql) {
    unchecked(() -> {
      try (var connection = new Database(this, "postgres").connect(); var statement = connection.createStatement()) {
        return statement.execute(sql);
      }
    });
  }

  /** Sets the rules of pg_hba.conf for the next start. The superuser can always log in. */
  public void allow(String rules) throws IOException {
    write("pg_hba.conf", "host all postgres 127.0.0.1/32 trust\n" + rules + "\n");
  }

  /** Writes a file in the data directory. */
  public void write(String name, String text) throws IOException {
    var file = Files.writeString(folder.resolve(name), text);
    handOver(Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------")));
  }

  /** Shuts down cleanly, disconnecting all clients. */
  public void stop() {
    stop("fast");
  }

  /** Exits without a checkpoint, so the next start runs crash recovery. */
  public void crash() {
    stop("immediate");
  }

  private void stop(String mode) {
    if (Files.exists(folder.resolve("postmaster.pid"))) {
      run("pg_ctl", "stop", "--mode=" + mode);
    }
  }

  /** Stops the server if it is running, starts it on the same port, and waits until it accepts connections. */
  public void restart() {
    stop();
    try {
      run("pg_ctl", "start", "--log=server.log");
    } catch (IllegalStateException e) {
      throw new IllegalStateException(unchecked(() -> Files.readString(folder.resolve("server.log"))), e);
    }
  }

  @Override
  public synchronized void close() {
    crash();
    unchecked(() -> new ProcessBuilder("rm", "-rf", folder.toString()).start().waitFor());
  }

  private static void handOver(Path file) throws IOException {
    if (ROOT) {
      Files.setOwner(file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
    }
  }

  /** Starts a program in the data directory, as the server's user. */
  Process start(Path program, String... arguments) throws IOException {
    var words = new ArrayList<String>(
        ROOT ? List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups") : List.of());
    words.add(program.toString());
    words.addAll(List.of(arguments));
    var builder = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("PGDATA", folder.toString());
    return builder.start();
  }

  private String run(String name, String... arguments) {
    return unchecked(() -> {
      var process = start(program(name), arguments);
      var output = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException(name + " failed: " + output);
      }
      return output;
    });
  }

  private interface Work<T> { T call() throws IOException, SQLException, InterruptedException; }

  private static <T> T unchecked(Work<T> work) {
    try {
      return work.call();
    } catch (IOException | SQLException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** One database of a server. */
  public record Database(PostgresServer server, String name) {
    /** The value for {@code --store}, including the password. */
    public String url() {
      return url(server.port);
    }

    public String url(FaultyRelay relay) {
      return url(relay.port());
    }

    String url(int port) {
      return "postgresql://upg:" + PASSWORD + "@127.0.0.1:" + port + "/" + name;
    }

    /** Connects as the superuser. */
    public Connection connect() throws SQLException {
      return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + server.port + "/" + name + "?sslmode=disable",
          "postgres", "");
    }

    /** The output of pg_dump, with the ASCII text in bytea columns readable. */
    public String dump() {
      return server.run("pg_dump",
          "host=127.0.0.1 user=postgres options=-cbytea_output=escape port=" + server.port + " dbname=" + name);
    }
  }
}

package dev.upg.run.store;

import dev.upg.run.clock.Clock;
import dev.upg.run.clock.TimeText;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.journal.RunSummary;
import dev.upg.run.journal.StoreException;
import dev.upg.run.store.postgres.PostgresAddress;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The runs in a PostgreSQL database. It connects on first use, and uses one connection. */
public final class PostgresStore implements RunStore {
  /** UTC, because the machines that share a store may be in different time zones. */
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")
      .withZone(ZoneOffset.UTC);

  private final Database database;
  private final Optional<String> cluster;
  private final Controller controller;
  private volatile boolean hasSchema;

  /** @param notices is told when a command has to wait */
  public PostgresStore(PostgresAddress address, Optional<String> cluster, StoreTimeouts timeouts, Controller controller,
      Clock clock, Consumer<String> notices) {
    this(new Database(address, timeouts, clock, notices), cluster, controller);
  }

  private PostgresStore(Database database, Optional<String> cluster, Controller controller) {
    this.database = database;
    this.cluster = cluster;
    this.controller = controller;
  }

  /** Connects, and creates the schema if it is missing. */
  public void prepare() throws StoreException {
    hasSchema = hasSchema || Schema.prepare(database, Schema.MIGRATIONS, true);
  }

  @Override
  public RunFiles create(Instant now) throws IOException {
    return create(() -> STAMP.format(now) + "-%04x".formatted(ThreadLocalRandom.current().nextInt(0x10000)));
  }

  StoredRun create(Supplier<String> names) throws StoreException {
    prepare();
    while (true) {
      var run = new StoredRun(this, database, names.get(), null);
      if (run.create()) {
        return run;
      }
    }
  }

  @Override
  public List<RunFiles> list(String prefix) throws IOException {
    // Names have no other characters, and the database's encoding may reject them.
    return prefix.matches("[0-9a-z-]*") ? List.copyOf(select(prefix, "true")) : List.of();
  }

  @Override
  public List<RunFiles> unfinished() throws IOException {
    return List.copyOf(select("", "coalesce(outcome, '') NOT IN ('succeeded', 'aborted')"));
  }

  /** The runs of all clusters that failed, and haven't been resumed or aborted since. */
  public List<RunSummary> failed() throws StoreException {
    return database.query("SELECT name, summary FROM upg.runs WHERE outcome = 'failed' ORDER BY created",
        row -> new StoredRun(this, database, row.getString(1), row.getBytes(2)).summary()).stream()
        .flatMap(Optional::stream).toList();
  }

  /** The run with this name, whichever cluster it belongs to. Reading it fails if there is none. */
  public RunFiles run(String name) {
    return new StoredRun(this, database, name, null);
  }

  private List<StoredRun> select(String prefix, String condition) throws StoreException {
    hasSchema = hasSchema || Schema.prepare(database, Schema.MIGRATIONS, false);
    if (!hasSchema) {
      return List.of();
    }
    return database.query("""
        SELECT name, CASE WHEN lease_until IS NULL THEN summary END FROM upg.runs
        WHERE entries > 0 AND name LIKE ? AND (? OR cluster = ?) AND %s ORDER BY created DESC""".formatted(condition),
        row -> new StoredRun(this, database, row.getString(1), row.getBytes(2)), prefix + "%", cluster.isEmpty(),
        Database.bytes(cluster.orElse("")));
  }

  /**
   * Waits until no process holds a run of the cluster.
   *
   * @throws HeldJournal as soon as one renews its lease, which shows that it is alive
   */
  public void awaitLeases() throws IOException, InterruptedException {
    awaitLeases("");
  }

  /** The same for the runs whose names start with the prefix. */
  public void awaitLeases(String prefix) throws IOException, InterruptedException {
    for (var run : select(prefix, "lease_until > clock_timestamp()")) {
      var first = run.state();
      if (run.isHeld()) {
        var left = Duration.ofSeconds(first.remaining().orElse(Duration.ZERO).toSeconds() + 1);
        database.say("Run " + run.name() + " is held by " + first.holder() + ". Waiting " + TimeText.whole(left)
            + " for its lease to expire");
      }
      while (run.isHeld()) {
        if (run.state().expiry().filter(expiry -> !first.expiry().equals(Optional.of(expiry))).isPresent()) {
          throw run.held();
        }
        database.clock().sleep(Database.RETRY);
      }
    }
  }

  Controller controller() {
    return controller;
  }

  @Override
  public String location() {
    return database.address().toString();
  }

  @Override
  public String option() {
    return " --store " + ShellQuote.word(location());
  }

  @Override
  public List<String> secrets() {
    return database.address().toMask();
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public Optional<String> cluster() {
    return cluster;
  }

  @Override
  public RunStore ofCluster(RunFiles run) throws StoreException {
    return new PostgresStore(database, database.query("SELECT cluster FROM upg.runs WHERE name = ?",
        row -> Database.text(row.getBytes(1)), run.name()).stream().filter(name -> !name.isEmpty())
        .findFirst(), controller);
  }

  @Override
  public void close() {
    database.close();
  }
}

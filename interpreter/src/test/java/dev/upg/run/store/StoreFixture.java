package dev.upg.run.store;

import dev.upg.run.clock.Clock;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.RunStore;
import dev.upg.run.journal.Step;
import dev.upg.run.store.postgres.PostgresAddress;
import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;

/** An empty database for each test, and clients of it. */
abstract class StoreFixture {
  static final Entry.Opened OPENED = new Entry.Opened(Instant.EPOCH, JournalFile.FORMAT, "test", Map.of(),
      Map.of("title", "重启"), Optional.empty());
  static final Entry BEGAN = new Entry.Began(Instant.EPOCH, "run", "ann", "one", 1);
  /** So long that nothing is renewed or expires on its own. */
  static final StoreTimeouts LONG = new StoreTimeouts(Duration.ofHours(1), Duration.ofHours(1));

  final BlockingQueue<String> notices = new LinkedBlockingQueue<>();
  private final List<RunStore> clients = new CopyOnWriteArrayList<>();
  PostgresServer.Database database = PostgresServer.shared().newDatabase();

  final PostgresStore client(String name) throws SQLException {
    return client(new Controller(name, "", 1), database.url(), LONG);
  }

  final PostgresStore client(Controller controller, String url, StoreTimeouts timeouts) throws SQLException {
    var store = new PostgresStore(address(url), Optional.of("北京'1"), timeouts, controller, Clock.system(),
        notices::add);
    clients.add(store);
    return store;
  }

  static PostgresAddress address(String url) throws SQLException {
    return PostgresAddress.parse(url, Map.of(), Path.of(""));
  }

  static StoreJournal begin(PostgresStore store) throws IOException {
    var journal = store.create(() -> "run").begin(OPENED);
    journal.keep(BEGAN);
    return journal;
  }

  static StoreJournal resume(PostgresStore store) throws IOException {
    return (StoreJournal) store.run("run").resume(store.run("run").contents());
  }

  static Entry done(String place) {
    return new Entry.Done(Instant.EPOCH, Place.ROOT.then(new Step.Item(place, 0)));
  }

  final List<Entry> stored() throws Exception {
    return client("reader").run("run").contents().entries();
  }

  final void sql(String statements) throws SQLException {
    try (var connection = database.connect()) {
      connection.createStatement().execute(statements);
    }
  }

  @AfterEach
  final void closeClients() {
    clients.forEach(RunStore::close);
  }
}

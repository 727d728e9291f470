package dev.upg.run.store;

import dev.upg.run.clock.TimeText;
import dev.upg.run.journal.DamagedJournal;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.HeldJournal;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunSummary;
import dev.upg.run.journal.StoreException;
import dev.upg.transport.shell.PieceStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One run in PostgreSQL. */
final class StoredRun implements RunFiles {
  private static final int CHUNKS_PER_QUERY = 500;

  private final PostgresStore store;
  private final Database database;
  private final String name;
  private final Optional<RunSummary> summary;
  private Optional<StoreJournal> writer = Optional.empty();

  /** @param summary as {@link #encode} wrote it, or null */
  StoredRun(PostgresStore store, Database database, String name, byte[] summary) {
    this.store = store;
    this.database = database;
    this.name = name;
    this.summary = Optional.ofNullable(summary).map(bytes -> Database.text(bytes).split("\0", 6))
        .map(fields -> new RunSummary(fields[0], Instant.parse(fields[1]), fields[2], fields[3], fields[4], fields[5]));
  }

  static byte[] encode(RunSummary summary) {
    return Database.bytes(String.join("\0", summary.state(), summary.last().toString(), summary.progress(),
        summary.cluster(), summary.rollout(), summary.title()));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String location() {
    return store.location();
  }

  @Override
  public String storeOption() {
    return store.option();
  }

  @Override
  public String describe(String file) {
    return file.equals(LOG) ? "upg show " + name + storeOption() + " --log" : name + "/" + file;
  }

  @Override
  public Optional<RunSummary> summary() {
    return summary;
  }

  @Override
  public boolean exists(String file) throws IOException {
    return !database.query("SELECT FROM upg.chunks WHERE run = ? AND file = ? LIMIT 1", row -> true, name, file)
        .isEmpty();
  }

  @Override
  public InputStream open(String file) {
    return new PieceStream() {
      private long last = -1;

      @Override
      protected byte[] next() throws IOException {
        var chunks = database.query(
            "SELECT number, data FROM upg.chunks WHERE run = ? AND file = ? AND number > ? ORDER BY number LIMIT ?",
            row -> new Chunk(file, row.getLong(1), row.getBytes(2)), name, file, last, CHUNKS_PER_QUERY);
        last = chunks.isEmpty() ? last : chunks.getLast().number();
        return join(chunks);
      }
    };
  }

  private static byte[] join(List<Chunk> chunks) {
    var bytes = new ByteArrayOutputStream();
    chunks.forEach(chunk -> bytes.writeBytes(chunk.data()));
    return bytes.toByteArray();
  }

  @Override
  public OutputStream append(String file) {
    return writer.orElseThrow().append(file);
  }

  /** The holder's files become durable with its next entry. Another run writes only notes about it, such as that it took the cluster. */
  @Override
  public void write(String file, byte[] bytes) throws IOException {
    if (writer.isPresent()) {
      writer.get().put(file, bytes);
    } else {
      database.query("""
          INSERT INTO upg.chunks (run, file, number, data) VALUES (?, ?, 0, ?)
          ON CONFLICT (run, file, number) DO UPDATE SET data = excluded.data""", row -> true, name, file, bytes);
    }
  }

  @Override
  public void remove(String file) throws IOException {
    writer.orElseThrow().remove(file);
  }

  Lease.State state() throws IOException {
    return database.retrying(Lease.State.of(name)).orElseThrow(() -> new NoSuchFileException(name));
  }

  @Override
  public boolean isHeld() throws IOException {
    var state = state();
    return state.remaining().filter(left -> left.isPositive() || database.justRecovered()).isPresent()
        && !store.controller().knowsIsDead(state.holder());
  }

  @Override
  public HeldJournal held() throws IOException {
    var state = state();
    return new HeldJournal("Run " + name + " is held by " + state.holder() + ".\nupg: "
        + state.remaining().filter(Duration::isPositive).map(left -> "If that process is gone, its lease expires in "
            + TimeText.whole(Duration.ofSeconds(left.toSeconds() + 1)) + "; try again then.")
            .orElse("Try again in a moment.")
        + "\nupg: Follow it with `upg show " + name + storeOption() + " --follow`.");
  }

  @Override
  public JournalFile.Contents contents() throws IOException {
    return parse(lines(), JournalFile.Contents.NONE);
  }

  private List<Chunk> lines() throws StoreException {
    return database.query("""
        SELECT number, data FROM upg.chunks JOIN upg.runs ON name = run
        WHERE run = ? AND file = ? AND number < entries ORDER BY number""",
        row -> new Chunk(JOURNAL, row.getLong(1), row.getBytes(2)), name, JOURNAL);
  }

  /** @param known the first of these lines, which aren't parsed again */
  JournalFile.Contents parse(List<Chunk> lines, JournalFile.Contents known) throws DamagedJournal {
    return JournalFile.parse(join(lines.subList(known.lines().size(), lines.size())), describe(JOURNAL),
        "`" + describe(LOG) + "`", known);
  }

  @Override
  public long journalSize() throws IOException {
    return state().entries();
  }

  /** Returns false if the name is taken. */
  boolean create() throws StoreException {
    var asked = database.clock().now();
    var lease = new Lease(database, name, store.controller());
    if (lease.create(store.cluster().orElse(""))) {
      writer = Optional.of(new StoreJournal(this, database, lease, List.of(), JournalFile.Contents.NONE, asked));
    }
    return writer.isPresent();
  }

  @Override
  public StoreJournal begin(Entry.Opened opened) throws IOException {
    var journal = writer.orElseThrow();
    try {
      journal.keep(opened);
      return journal;
    } catch (StoreException e) {
      journal.close();
      throw e.beforeStart();
    }
  }

  @Override
  public StoreJournal resume(JournalFile.Contents contents) throws IOException {
    var asked = database.clock().now();
    var state = state();
    var lines = lines();
    var lease = new Lease(database, name, store.controller());
    // The digits of the last line hold for all before it.
    if (lines.size() != contents.lines().size()
        || !Database.text(lines.getLast().data()).startsWith(contents.lastDigits()) || !lease.acquire(state)) {
      throw held();
    }
    writer = Optional.of(new StoreJournal(this, database, lease, lines, contents, asked));
    return writer.get();
  }

  @Override
  public void delete() throws IOException {
    database.query("DELETE FROM upg.runs WHERE name = ?", row -> true, name);
  }
}

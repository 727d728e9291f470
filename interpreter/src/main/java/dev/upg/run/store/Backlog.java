package dev.upg.run.store;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFiles;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** What a process has written to a run, and how much of that the store has acknowledged. Thread-safe. */
final class Backlog {
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int BATCH_BYTES = 1024 * 1024;
  /** Logs get gaps beyond this, so that an outage can't exhaust memory. */
  private static final int MAX_LOG_BYTES = 32 * 1024 * 1024;

  /** The journal and the sources stay after they are acknowledged, in case the store loses them. */
  private final List<Chunk> journal;
  private final Map<String, Chunk> files = new LinkedHashMap<>();
  private final Set<Chunk> unsentFiles = new LinkedHashSet<>();
  private final Map<String, ByteArrayOutputStream> buffers = new LinkedHashMap<>();
  private final Set<Chunk> logs = new LinkedHashSet<>();
  private final LongSupplier fence;
  private int acknowledged;
  private int logChunks;
  private long logBytes;

  /** Journal lines {@code from} (inclusive) to {@code to} (exclusive), and chunks of other files. */
  record Batch(int from, int to, List<Chunk> chunks) {}

  Backlog(List<Chunk> stored, LongSupplier fence) {
    this.journal = new ArrayList<>(stored);
    this.acknowledged = stored.size();
    this.fence = fence;
  }

  synchronized void add(Entry entry) {
    var previous = journal.isEmpty() ? "" : Database.text(journal.getLast().data());
    journal.add(new Chunk(RunFiles.JOURNAL, journal.size(), Database.bytes(JournalFile.line(previous, entry))));
  }

  synchronized void put(String file, byte[] bytes) {
    var chunk = new Chunk(file, 0, bytes);
    unsentFiles.remove(files.put(file, chunk));
    unsentFiles.add(chunk);
  }

  synchronized void append(String file, byte[] bytes, int offset, int length) throws IOException {
    if (logBytes > MAX_LOG_BYTES) {
      throw new IOException("too much output was waiting for the store");
    }
    var buffer = buffers.computeIfAbsent(file, any -> new ByteArrayOutputStream());
    buffer.write(bytes, offset, length);
    logBytes += length;
    if (buffer.size() >= CHUNK_BYTES) {
      seal();
    }
  }

  /** A chunk never changes once it has a number, so sending it twice is harmless. Each process has its own range of numbers. */
  private void seal() {
    buffers.forEach((file, buffer) -> logs
        .add(new Chunk(file, (fence.getAsLong() << Integer.SIZE) + logChunks++, buffer.toByteArray())));
    buffers.clear();
  }

  /** Adds what an earlier process couldn't send. Its journal lines must continue ours. */
  synchronized void adopt(List<Chunk> chunks) {
    for (var chunk : chunks) {
      if (chunk.isJournal() && chunk.number() == journal.size()) {
        journal.add(chunk);
      } else if (!chunk.isJournal()
          && logs.stream().noneMatch(known -> known.number() == chunk.number() && known.file().equals(chunk.file()))) {
        logs.add(chunk);
        logBytes += chunk.data().length;
      }
    }
  }

  synchronized Batch next() {
    return next(BATCH_BYTES);
  }

  /** All unsent journal lines and files, and about so many bytes of logs. */
  synchronized Batch next(long room) {
    seal();
    var chunks = new ArrayList<>(journal.subList(acknowledged, journal.size()));
    chunks.addAll(unsentFiles);
    for (var unsent = logs.iterator(); room > 0 && unsent.hasNext(); room -= chunks.getLast().data().length) {
      chunks.add(unsent.next());
    }
    return new Batch(acknowledged, journal.size(), chunks);
  }

  synchronized void acknowledge(Batch batch) {
    acknowledged = batch.to;
    for (var chunk : batch.chunks) {
      unsentFiles.remove(chunk);
      logBytes -= logs.remove(chunk) ? chunk.data().length : 0;
    }
  }

  /** Makes the next batch start at the first line. */
  synchronized void rewind() {
    acknowledged = 0;
    unsentFiles.addAll(files.values());
  }

  synchronized boolean isEmpty() {
    return acknowledged == journal.size() && unsentFiles.isEmpty() && logBytes == 0;
  }

  /** Whether there is enough to send without waiting for more. */
  synchronized boolean isUrgent() {
    return acknowledged < journal.size() || !logs.isEmpty();
  }

  synchronized int size() {
    return journal.size();
  }

  synchronized int acknowledged() {
    return acknowledged;
  }

  synchronized List<Chunk> journal() {
    return List.copyOf(journal);
  }
}

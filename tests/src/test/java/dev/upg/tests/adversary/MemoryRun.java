package dev.upg.tests.adversary;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.HeldJournal;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.OpenJournal;
import dev.upg.run.journal.RunFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** One process's view of a run's files, which outlive it. */
record MemoryRun(String name, Map<String, ByteArrayOutputStream> files, BooleanSupplier isAlive) implements RunFiles {
  @Override
  public String location() {
    return "memory/" + name;
  }

  @Override
  public String storeOption() {
    return "";
  }

  @Override
  public String describe(String file) {
    return location() + "/" + file;
  }

  @Override
  public boolean exists(String file) {
    return files.containsKey(file);
  }

  @Override
  public InputStream open(String file) throws IOException {
    return new ByteArrayInputStream(existing(file).toByteArray());
  }

  private ByteArrayOutputStream existing(String file) throws IOException {
    if (!exists(file)) {
      throw new NoSuchFileException(describe(file));
    }
    return files.get(file);
  }

  @Override
  public OutputStream append(String file) throws IOException {
    requireAlive();
    return files.computeIfAbsent(file, absent -> new ByteArrayOutputStream());
  }

  @Override
  public void write(String file, byte[] bytes) throws IOException {
    remove(file);
    append(file).write(bytes);
  }

  @Override
  public void remove(String file) throws IOException {
    requireAlive();
    files.remove(file);
  }

  @Override
  public void delete() throws IOException {
    requireAlive();
    files.clear();
  }

  @Override
  public boolean isHeld() {
    return false;
  }

  @Override
  public HeldJournal held() {
    return new HeldJournal("Another process is using the run.");
  }

  @Override
  public JournalFile.Contents contents() throws IOException {
    return JournalFile.parse(existing(JOURNAL).toByteArray(), JOURNAL, LOG, JournalFile.Contents.NONE);
  }

  @Override
  public long journalSize() throws IOException {
    return existing(JOURNAL).size();
  }

  @Override
  public OpenJournal begin(Entry.Opened opened) throws IOException {
    var line = JournalFile.line("", opened);
    write(JOURNAL, line.getBytes(UTF_8));
    return new Writer(List.of(opened), line);
  }

  @Override
  public OpenJournal resume(JournalFile.Contents contents) throws IOException {
    return new Writer(contents.entries(), contents.lastDigits());
  }

  private void requireAlive() throws IOException {
    if (!isAlive.getAsBoolean()) {
      throw new IOException("upg was killed");
    }
  }

  private final class Writer implements OpenJournal {
    private final List<Entry> entries;
    private String last;

    Writer(List<Entry> before, String last) {
      this.entries = new ArrayList<>(before);
      this.last = last;
    }

    @Override
    public synchronized void write(Entry entry) throws IOException {
      last = JournalFile.line(last, entry);
      append(JOURNAL).write(last.getBytes(UTF_8));
      entries.addAll(entry.parts());
    }

    @Override
    public void keep(Entry entry) throws IOException {
      write(entry);
    }

    @Override
    public synchronized List<Entry> entries() {
      return List.copyOf(entries);
    }

    @Override
    public void close() {}
  }
}

package dev.upg.run.journal;

import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.zip.CRC32C;
import org.apache.commons.lang3.ArrayUtils;

/** A journal in one file; the package says what is in it. */
public final class JournalFile implements OpenJournal {
  /** {@link OlderFormats} reads the ones before. */
  public static final int FORMAT = 3;
  private static final int OLDEST_FORMAT = 1;

  private static final int DIGITS = 8;

  private static final int LONGEST_END = 4096;

  /** Room for the entries of some hundred put-backs. */
  private static final int RESERVE = 64 * 1024;

  private final Path path;
  private final RandomAccessFile file;
  /** Given back to a disk that is full, so that what is put back then is written all the same. */
  private final Path reserve;
  /** What was read so far. The file only grows, so each line is read once. */
  private Contents known;
  private String last;
  private boolean broken;

  private JournalFile(Path path, RandomAccessFile file, Contents known) throws IOException {
    this.path = path;
    this.file = file;
    this.known = known;
    this.last = known.lastDigits();
    this.reserve = reserve(path);
    var bytes = new byte[RESERVE];
    // Zeros take no room on some file systems.
    ThreadLocalRandom.current().nextBytes(bytes);
    Files.write(reserve, bytes, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
  }

  /**
   * What a file holds.
   *
   * @param entries with places as the latest sources have them
   * @param lines the entries as they were written
   */
  public record Contents(List<Entry> entries, List<Entry> lines, long wholeBytes, String lastDigits) {
    public static final Contents NONE = new Contents(List.of(), List.of(), 0, "");

    public Contents {
      lines = List.copyOf(lines);
      entries = List.copyOf(entries);
    }

    public Entry.Opened opened() {
      return (Entry.Opened) entries.getFirst();
    }

    /** What the run is of: as it began, or as a person accepted last. */
    public Map<String, String> identity() {
      var revisions = revisions();
      return revisions.isEmpty() ? opened().identity() : revisions.getLast().identity();
    }

    /** What a person accepted after the run began, the latest last. */
    public List<Entry.Revised> revisions() {
      return entries.stream().filter(Entry.Revised.class::isInstance).map(Entry.Revised.class::cast).toList();
    }
  }

  /**
   * Makes a new journal.
   *
   * @param file is empty, and for its owner only
   */
  public static JournalFile create(Path file, Entry.Opened opened) throws IOException {
    return begun(file, open(file, Clock.system()), Contents.NONE, journal -> journal.keep(opened));
  }

  /**
   * Goes on with a journal; what was half written at its end is cut off.
   *
   * @throws HeldJournal when another process works on the run, or has worked on it since it was read
   */
  public static JournalFile append(Path file, Contents contents) throws IOException {
    return append(file, contents, Clock.system());
  }

  static JournalFile append(Path file, Contents contents, Clock clock) throws IOException {
    var opened = open(file, clock);
    if (!isStill(contents, bytes(opened, 0))) {
      opened.close();
      throw new HeldJournal(file);
    }
    return begun(file, opened, contents, journal -> journal.cut(contents.wholeBytes()));
  }

  /** Whether the whole lines are those that were read: the digits of the last one hold for all before it. */
  private static boolean isStill(Contents contents, byte[] bytes) {
    int end = Math.toIntExact(contents.wholeBytes());
    if (bytes.length < end || hasWholeLine(bytes, end)) {
      return false;
    }
    var last = "";
    for (int start = 0, newline = next(bytes, 0); newline >= 0 && newline < end; start = newline + 1, newline = next(
        bytes, start)) {
      if (newline - start <= DIGITS) {
        return false;
      }
      last = digits(last, new String(bytes, start + DIGITS + 1, newline - start - DIGITS - 1, StandardCharsets.UTF_8));
    }
    return last.equals(contents.lastDigits());
  }

  /** What was cut off ends in zeros, or in no newline. */
  private static boolean hasWholeLine(byte[] bytes, int from) {
    int newline = next(bytes, from);
    return newline >= 0 && !new String(bytes, from, newline - from, StandardCharsets.UTF_8).contains("\0");
  }

  private static JournalFile begun(Path path, RandomAccessFile file, Contents known, Beginning beginning)
      throws IOException {
    try {
      var journal = new JournalFile(path, file, known);
      beginning.with(journal);
      return journal;
    } catch (IOException e) {
      Files.deleteIfExists(reserve(path));
      file.close();
      throw e;
    }
  }

  private static Path reserve(Path journal) {
    return journal.resolveSibling(journal.getFileName() + ".reserve");
  }

  @FunctionalInterface
  private interface Beginning { void with(JournalFile journal) throws IOException; }

  private static RandomAccessFile open(Path file, Clock clock) throws IOException {
    var opened = new RandomAccessFile(file.toFile(), "rw");
    try {
      JournalLock.take(opened.getChannel(), file, clock);
      return opened;
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  /** Whether a process works on the run. To look needs no right to write: the disk may be for reading only. */
  public static boolean isHeld(Path file) throws IOException {
    try (var opened = FileChannel.open(file, StandardOpenOption.READ)) {
      return JournalLock.isTaken(opened);
    }
  }

  /** @throws DamagedJournal when it can't be relied upon; the message says where and why */
  public static Contents read(Path file) throws IOException {
    return read(Files.readAllBytes(file), file, Contents.NONE);
  }

  /** Whether the last line says that the run came to an end after which nothing is left to do: of many old runs, that is enough. */
  public static boolean isOver(Path file) {
    try (var opened = new RandomAccessFile(file.toFile(), "r")) {
      var bytes = bytes(opened, Math.max(0, opened.length() - LONGEST_END));
      var lines = new String(bytes, StandardCharsets.UTF_8).split("\n");
      var last = lines[lines.length - 1];
      return last.length() > DIGITS && EntryCodec.read(last.substring(DIGITS + 1)) instanceof Entry.Ended ended
          && (ended.outcome().equals("succeeded") || ended.outcome().equals("aborted"));
    } catch (IOException | IllegalArgumentException e) {
      // Who reads all of it tells what is wrong with it.
      return false;
    }
  }

  /** Not by another stream: closing that would give the operating system's lock back. */
  private static byte[] bytes(RandomAccessFile file, long from) throws IOException {
    if (file.length() < from) {
      throw new IOException("the journal was truncated");
    }
    var bytes = new byte[Math.toIntExact(file.length() - from)];
    file.seek(from);
    file.readFully(bytes);
    return bytes;
  }

  private static Contents read(byte[] bytes, Path file, Contents before) throws IOException {
    if (before.lines().isEmpty() && next(bytes, 0) < 0) {
      throw DamagedJournal.after(List.of(), file + " is empty: " + (isEmpty(file.resolveSibling(RunFiles.LOG))
          ? "the run died before its first change"
          : "see run.log in the same directory for what the run did"));
    }
    return parse(bytes, file.toString(), "run.log in the same directory", before);
  }

  /**
   * Parses a journal from any source. {@code file} and {@code log} name it and the run's log in messages.
   *
   * @param before what precedes these bytes
   */
  public static Contents parse(byte[] bytes, String file, String log, Contents before) throws DamagedJournal {
    if (bytes.length == 0 && !before.lines().isEmpty()) {
      return before;
    }
    var entries = new ArrayList<>(before.lines());
    var last = before.lastDigits();
    int start = 0;
    for (int end = next(bytes, start); end >= 0; end = next(bytes, start)) {
      var line = new String(bytes, start, end - start, StandardCharsets.UTF_8);
      var digits = line.length() > DIGITS && line.charAt(DIGITS) == ' ' ? line.substring(0, DIGITS) : "";
      if (entries.isEmpty()) {
        mustBeKnown(line, file);
      }
      if (digits.isEmpty() || !digits.equals(digits(last, line.substring(DIGITS + 1)))) {
        // A block that a loss of power kept from the disk is full of zeros.
        if (end + 1 == bytes.length && !entries.isEmpty() && line.indexOf('\0') >= 0) {
          break;
        }
        throw DamagedJournal.after(entries, "line " + (entries.size() + 1) + " of " + file
            + " is corrupt. Check " + log + ", restore any temporary settings manually, then "
            + "start a new run");
      }
      entries.add(entry(line.substring(DIGITS + 1), file, entries));
      last = digits;
      start = end + 1;
    }
    if (entries.isEmpty()) {
      throw DamagedJournal.after(entries, file + " is empty");
    }
    var parts = entries.stream().flatMap(entry -> entry.parts().stream()).toList();
    return new Contents(Renumbering.current(OlderFormats.current(parts)), entries, before.wholeBytes() + start, last);
  }

  private static boolean isEmpty(Path log) throws IOException {
    return !Files.exists(log) || Files.size(log) == 0;
  }

  /** Before the checksum, which another format may compute in another way. */
  private static void mustBeKnown(String line, String file) throws DamagedJournal {
    var format = EntryCodec.formatOf(line.substring(Math.max(0, line.indexOf('{'))));
    if (format.filter(number -> number < OLDEST_FORMAT || number > FORMAT).isPresent()) {
      throw DamagedJournal.foreign(
          file + " has unsupported format " + format.get() + " (supported: " + OLDEST_FORMAT + " to " + FORMAT
              + "): use the version of upg that started the run");
    }
  }

  private static Entry entry(String json, String file, List<Entry> before) throws DamagedJournal {
    try {
      return EntryCodec.read(json);
    } catch (IllegalArgumentException e) {
      throw DamagedJournal.after(before, "line " + (before.size() + 1) + " of " + file + " can't be read: " + e
          .getMessage());
    }
  }

  @Override
  public synchronized void write(Entry entry) throws IOException {
    if (broken) {
      throw new IOException("an earlier write to the journal failed");
    }
    var line = line(last, entry);
    long before = file.getFilePointer();
    // Should it stay half written, what followed would be taken for damage.
    broken = true;
    try {
      file.write(line.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      cut(before);
      broken = !Files.deleteIfExists(reserve);
      throw e;
    }
    broken = false;
    last = line;
  }

  /** Encodes an entry as an ASCII line. {@code previous} is the line before it or that line's checksum, or empty. */
  public static String line(String previous, Entry entry) {
    var json = EntryCodec.write(entry);
    return digits(previous.isEmpty() ? "" : previous.substring(0, DIGITS), json) + " " + json + "\n";
  }

  private void cut(long length) throws IOException {
    file.setLength(length);
    file.seek(length);
  }

  @Override
  public synchronized void keep(Entry entry) throws IOException {
    // An open file takes entries after its name is gone; nobody would find them.
    if (Files.notExists(path)) {
      broken = true;
      throw new IOException(path + " was deleted");
    }
    write(entry);
    // What a disk didn't take once it may lose for good, whatever it says later.
    broken = true;
    file.getFD().sync();
    broken = false;
  }

  /** Read through the open file: to close another one would give the operating system's lock back. */
  @Override
  public synchronized List<Entry> entries() throws IOException {
    known = read(bytes(file, known.wholeBytes()), path, known);
    return known.entries();
  }

  /** The whole lines from an offset on. */
  public synchronized byte[] bytesFrom(long offset) throws IOException {
    if (broken) {
      throw new IOException("an earlier write to the journal failed");
    }
    return bytes(file, offset);
  }

  @Override
  public synchronized void close() throws IOException {
    Files.deleteIfExists(reserve);
    file.close();
  }

  private static int next(byte[] bytes, int from) {
    return ArrayUtils.indexOf(bytes, (byte) '\n', from);
  }

  private static String digits(String before, String json) {
    var sum = new CRC32C();
    sum.update((before + json).getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }
}

package dev.upg.run.journal;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * The folder of one run, {@code .upg/runs/YYYYMMDD-HHMMSS-xxxx}: its journal, its log and the playbook. Only its owner can read it, since
 * output of commands may be anything.
 */
public record RunFolder(Path path) implements RunFiles {
  private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");
  private static final Pattern STAMPED = Pattern.compile("\\d{8}-\\d{6}-.*");
  /** It is in the name, so that it is known before the journal is written, and while it is deleted. */
  private static final String READ_ONLY = "-readonly";
  private static final int READ_ONLY_KEPT = 100;
  private static final int STAMP_LENGTH = "yyyyMMdd-HHmmss".length();

  /**
   * Makes a new one, with a journal and a log that are empty.
   *
   * @throws IOException when that can't be written
   */
  public static RunFolder create(Path directory, Instant now, ZoneId zone) throws IOException {
    return create(directory, now, zone, "");
  }

  /** Monitoring starts such a run every minute, so the oldest ones are deleted. */
  public static RunFolder createReadOnly(Path directory, Instant now, ZoneId zone) throws IOException {
    for (var old : all(directory).stream().filter(RunFolder::isReadOnly).skip(READ_ONLY_KEPT - 1).toList()) {
      try {
        if (!Files.exists(old.journal()) || !old.isHeld()) {
          old.delete();
        }
      } catch (IOException e) {
        // Another one is deleting it, or the next one will.
      }
    }
    return create(directory, now, zone, READ_ONLY);
  }

  private static RunFolder create(Path directory, Instant now, ZoneId zone, String suffix) throws IOException {
    var runs = runs(directory);
    Files.createDirectories(runs, ownerOnly("rwx------"));
    var name = NAME.format(after(all(directory), LocalDateTime.ofInstant(now, zone)))
        + "-%04x".formatted(ThreadLocalRandom.current().nextInt(0x10000)) + suffix;
    return create(runs, name);
  }

  /** Makes an empty one of this name. One that exists is deleted, unless a process works on it. */
  public static RunFolder recreate(Path directory, String name) throws IOException {
    var runs = Files.createDirectories(runs(directory), ownerOnly("rwx------"));
    var old = new RunFolder(runs.resolve(name));
    if (old.exists(JOURNAL) && old.isHeld()) {
      throw old.held();
    }
    if (Files.exists(old.path)) {
      old.delete();
    }
    return create(runs, name);
  }

  private static RunFolder create(Path runs, String name) throws IOException {
    var folder = new RunFolder(Files.createDirectory(runs.resolve(name), ownerOnly("rwx------")));
    for (var file : List.of(LOG, JOURNAL, Sources.file(0), EVIDENCE)) {
      Files.createFile(folder.path.resolve(file), ownerOnly("rw-------"));
    }
    sync(folder.path);
    sync(runs);
    return folder;
  }

  /** The clock may have been set back since the latest run, as each autumn: its names keep their order all the same. */
  private static LocalDateTime after(List<RunFolder> runs, LocalDateTime now) {
    return runs.stream().map(RunFolder::name).filter(name -> STAMPED.matcher(name).matches()).findFirst()
        .map(latest -> LocalDateTime.parse(latest.substring(0, STAMP_LENGTH), NAME).plusSeconds(1))
        .filter(next -> next.isAfter(now)).orElse(now);
  }

  /** What is in a folder is on the disk only when the folder is, too. */
  private static void sync(Path folder) throws IOException {
    try (var opened = FileChannel.open(folder, StandardOpenOption.READ)) {
      opened.force(true);
    }
  }

  /**
   * All runs that were begun in a folder, the latest first; also one that lost its journal.
   *
   * @throws IOException when that can't be read
   */
  public static List<RunFolder> all(Path directory) throws IOException {
    try (var found = Files.list(runs(directory))) {
      return found.filter(Files::isDirectory).map(RunFolder::new).filter(folder -> Files.exists(folder.journal())
          || STAMPED.matcher(folder.name()).matches())
          .sorted(Comparator.comparing(RunFolder::name).reversed()).toList();
    } catch (NoSuchFileException none) {
      return List.of();
    }
  }

  @Override
  public String name() {
    return path.getFileName().toString();
  }

  @Override
  public boolean isReadOnly() {
    return name().endsWith(READ_ONLY);
  }

  public Path log() {
    return path.resolve(LOG);
  }

  public Path journal() {
    return path.resolve(JOURNAL);
  }

  /** Creates or replaces a file that only its owner can read. */
  public static Path newPrivateFile(Path file) throws IOException {
    Files.deleteIfExists(file);
    return Files.createFile(file, ownerOnly("rw-------"));
  }

  @Override
  public String location() {
    return path.toAbsolutePath().normalize().toString();
  }

  @Override
  public String storeOption() {
    return "";
  }

  @Override
  public String describe(String file) {
    return path.resolve(file).toString();
  }

  @Override
  public boolean exists(String file) {
    return Files.exists(path.resolve(file));
  }

  @Override
  public InputStream open(String file) throws IOException {
    return Files.newInputStream(path.resolve(file));
  }

  /** Not an NIO channel, which is closed for good when a stop interrupts the writing thread. */
  @Override
  public OutputStream append(String file) throws IOException {
    return new FileOutputStream(path.resolve(file).toFile(), true);
  }

  @Override
  public void write(String file, byte[] bytes) throws IOException {
    Files.write(exists(file) ? path.resolve(file) : newPrivateFile(path.resolve(file)), bytes);
  }

  @Override
  public void remove(String file) throws IOException {
    Files.deleteIfExists(path.resolve(file));
  }

  @Override
  public boolean isHeld() throws IOException {
    return JournalFile.isHeld(journal());
  }

  @Override
  public JournalFile.Contents contents() throws IOException {
    return JournalFile.read(journal());
  }

  @Override
  public long journalSize() throws IOException {
    return Files.size(journal());
  }

  @Override
  public OpenJournal begin(Entry.Opened opened) throws IOException {
    return JournalFile.create(journal(), opened);
  }

  @Override
  public OpenJournal resume(JournalFile.Contents contents) throws IOException {
    return JournalFile.append(journal(), contents);
  }

  @Override
  public HeldJournal held() {
    return new HeldJournal(journal());
  }

  @Override
  public void delete() throws IOException {
    // A run that was moved elsewhere loses only its link.
    if (!Files.isSymbolicLink(path)) {
      try (var files = Files.list(path)) {
        for (var file : files.toList()) {
          Files.delete(file);
        }
      }
    }
    Files.delete(path);
  }

  static Path runs(Path directory) {
    return directory.resolve(".upg").resolve("runs");
  }

  private static FileAttribute<?>[] ownerOnly(String permissions) {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[]{PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))}
        : new FileAttribute<?>[0];
  }
}

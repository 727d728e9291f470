package dev.upg.clusters.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The temporary folder of a practice cluster, readable by its owner only; removed on closing. */
public final class WorkFolder implements AutoCloseable {
  private static final int TRIES = 5;
  private static final String PREFIX = "upg-practice-";
  private static final Path MEMORY = Path.of("/dev/shm");
  private static final long MIN_FREE_BYTES = 1L << 30;

  private final Path path;

  public WorkFolder() throws IOException {
    this(false);
  }

  /** @param small whether it may be in memory, where creating and syncing files costs much less */
  public WorkFolder(boolean small) throws IOException {
    this.path = (small && isMemoryUsable()
        ? Files.createTempDirectory(MEMORY, PREFIX)
        : Files.createTempDirectory(PREFIX)).toRealPath();
  }

  /** Containers often have a tiny one, mounted with noexec. A temporary directory that the user has chosen is respected. */
  private static boolean isMemoryUsable() {
    if (!System.getProperty("java.io.tmpdir").equals("/tmp") || MEMORY.toFile().getUsableSpace() < MIN_FREE_BYTES) {
      return false;
    }
    try {
      var file = Files.createTempFile(MEMORY, PREFIX, "");
      boolean executable = file.toFile().setExecutable(true) && Files.isExecutable(file);
      Files.delete(file);
      return executable;
    } catch (IOException notWritable) {
      return false;
    }
  }

  public Path path() {
    return path;
  }

  /** Removes it. Processes that end at this moment may still write: tried several times. */
  @Override
  public void close() {
    for (var attempt = 1; Files.exists(path); attempt++) {
      try {
        remove(path);
      } catch (IOException e) {
        if (attempt == TRIES) {
          throw new UncheckedIOException("can't remove " + path, e);
        }
      }
    }
  }

  /** Removes a directory with its contents, if it exists. */
  public static void remove(Path folder) throws IOException {
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      try (var entries = Files.newDirectoryStream(folder)) {
        for (var entry : entries) {
          remove(entry);
        }
      } catch (NoSuchFileException removedMeanwhile) {
        return;
      } catch (DirectoryIteratorException e) {
        throw e.getCause();
      }
    }
    Files.deleteIfExists(folder);
  }
}

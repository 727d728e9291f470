package dev.upg.transport.openssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * A folder that only this user can enter, for sockets and what {@code ssh} says. A socket's path may have 104 bytes on
 * some systems, and {@code ssh} first makes one of 17 more. It is created on first use. Thread-safe.
 */
final class PrivateFolder implements AutoCloseable {
  private static final int LONGEST = 80;

  private Path path;
  private int names;

  /** A name that wasn't used before. The system may have cleaned its temporary folder since the last one, as it does after days. */
  synchronized Path next() throws IOException {
    if (path == null || !Files.isDirectory(path)) {
      path = create();
    }
    return path.resolve(String.valueOf(names++));
  }

  private static Path create() throws IOException {
    var refused = new IOException("the path is too long for a socket");
    for (var place : List.of(System.getProperty("java.io.tmpdir"), "/tmp")) {
      try {
        var path = Files.createTempDirectory(Path.of(place), "upg",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (path.toString().length() <= LONGEST) {
          return path;
        }
        Files.delete(path);
      } catch (IOException e) {
        refused.addSuppressed(e);
      }
    }
    throw refused;
  }

  /** What a master still removes itself may go meanwhile. */
  @Override
  public synchronized void close() {
    if (path == null) {
      return;
    }
    try (var files = Files.list(path)) {
      for (var file : files.toList()) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(path);
    } catch (IOException e) {
      // Nothing in it is of use to anybody any more; the system cleans its temporary folder.
      return;
    }
  }
}

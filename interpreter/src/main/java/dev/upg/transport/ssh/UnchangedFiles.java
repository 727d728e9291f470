package dev.upg.transport.ssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What stands in files that are needed for each connection: a file is read when it is new or was changed, not again for each host, as large fleets
 * have large files. Thread-safe.
 *
 * @param <T> a line that says something
 */
final class UnchangedFiles<T> {
  private final Reader<T> reader;
  private final Map<Path, Content<T>> contents = new ConcurrentHashMap<>();

  private record Content<T>(FileTime modified, long size, List<T> lines) {}

  @FunctionalInterface
  interface Reader<T> { List<T> read(Path file) throws IOException; }

  UnchangedFiles(Reader<T> reader) {
    this.reader = reader;
  }

  List<T> read(Path file) throws IOException {
    var now = Files.readAttributes(file, BasicFileAttributes.class);
    var known = contents.get(file);
    if (known == null || !known.modified.equals(now.lastModifiedTime()) || known.size != now.size()) {
      known = new Content<>(now.lastModifiedTime(), now.size(), List.copyOf(reader.read(file)));
      contents.put(file, known);
    }
    return known.lines;
  }
}

package dev.upg.transport.ssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * What stands in files that are needed for each connection: a file is read when it is new or was changed, not again for each host, as large fleets
 * have large files. Thread-safe.
 *
 * @param <T> a line that says something
 */
final class UnchangedFiles<T> {
  private final Reader reader;
  private final BiFunction<String, String, Optional<T>> parser;
  private final Map<Path, Content<T>> contents = new ConcurrentHashMap<>();

  private record Content<T>(FileTime modified, long size, List<T> lines) {}

  @FunctionalInterface
  interface Reader { String text(Path file) throws IOException; }

  /** @param parser takes a line and its place, as {@code file:line} */
  UnchangedFiles(Reader reader, BiFunction<String, String, Optional<T>> parser) {
    this.reader = reader;
    this.parser = parser;
  }

  List<T> read(Path file) throws IOException {
    var now = Files.readAttributes(file, BasicFileAttributes.class);
    var known = contents.get(file);
    if (known == null || !known.modified.equals(now.lastModifiedTime()) || known.size != now.size()) {
      var texts = reader.text(file).split("\r?\n");
      var lines = IntStream.range(0, texts.length).mapToObj(i -> parser.apply(texts[i], file + ":" + (i + 1)));
      known = new Content<>(now.lastModifiedTime(), now.size(), lines.flatMap(Optional::stream).toList());
      contents.put(file, known);
    }
    return known.lines;
  }
}

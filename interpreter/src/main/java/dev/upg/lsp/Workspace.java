package dev.upg.lsp;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.parse.SourceReader;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;

import org.eclipse.lsp4j.Location;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The editor's folders, settings and open files. */
final class Workspace {
  private final Tools tools;
  private final Library library = Library.standard();
  private final BundledFiles bundled;
  private final Set<Path> folders = new LinkedHashSet<>();
  private final Map<Path, Buffer> buffers = new LinkedHashMap<>();
  private final Map<Path, Document> documents = new HashMap<>();
  private List<Path> inventories = List.of();

  /** @param uri as the editor spells it */
  private record Buffer(String uri, Integer version, String text) {}

  Workspace(Tools tools) {
    this.tools = tools;
    this.bundled = new BundledFiles(tools, library);
  }

  Library library() {
    return library;
  }

  BundledFiles bundled() {
    return bundled;
  }

  void addFolder(String uri) {
    folders.add(path(uri));
    invalidate();
  }

  void removeFolder(String uri) {
    folders.remove(path(uri));
    invalidate();
  }

  void useInventories(List<Path> files) {
    inventories = files;
    invalidate();
  }

  void invalidate() {
    documents.clear();
  }

  void invalidate(String uri) {
    documents.remove(path(uri));
  }

  void update(String uri, Integer version, String text) {
    var path = path(uri);
    buffers.put(path, new Buffer(uri, version, text));
    documents.computeIfPresent(path, (any, old) -> old.withText(text));
  }

  void close(String uri) {
    buffers.remove(path(uri));
    documents.remove(path(uri));
  }

  List<Document> openDocuments() {
    return buffers.keySet().stream().flatMap(path -> document(path).stream()).toList();
  }

  Document document(String uri) {
    return document(path(uri)).orElseThrow(() -> new RequestFailure("`" + uri + "` is not open and can't be read"));
  }

  /** Files that aren't open are read from the disk and not kept. */
  Optional<Document> document(Path path) {
    if (!buffers.containsKey(path)) {
      return SourceReader.read(path, new Diagnostics()).map(file -> preview(path, Map.of(path, file.text())));
    }
    return Optional.of(documents.compute(path,
        (any, known) -> known != null && known.imports().areCurrent() ? known : preview(path, Map.of())));
  }

  /** A file as it would be if these files had these texts. */
  Document preview(Path path, Map<Path, String> changed) {
    Function<Path, String> texts = file -> changed.getOrDefault(file, buffer(file).map(Buffer::text).orElse(null));
    var root = folders.stream().filter(path::startsWith).max(Comparator.comparingInt(Path::getNameCount))
        .or(() -> folders.stream().findFirst()).orElse(Path.of("").toAbsolutePath());
    var resolved = inventories.stream().map(file -> root.resolve(file).normalize()).toList();
    return new Document(path, texts.apply(path), new Imports(path, library, tools, resolved, texts));
  }

  /** The open files and all {@code .upg} files in the folders. Without a folder, the directories of the open files are searched. */
  Stream<Document> allDocuments() {
    var files = new TreeSet<>(buffers.keySet());
    folders.forEach(folder -> collect(folder, true, files));
    if (folders.isEmpty()) {
      buffers.keySet().forEach(file -> collect(file.getParent(), false, files));
    }
    return files.stream().flatMap(file -> document(file).stream());
  }

  private static void collect(Path directory, boolean recursive, Set<Path> files) {
    try (var entries = Files.list(directory)) {
      for (var entry : entries.filter(one -> !one.getFileName().toString().startsWith(".")).toList()) {
        if (entry.toString().endsWith(".upg") && Files.isRegularFile(entry)) {
          files.add(entry);
        } else if (recursive && Files.isDirectory(entry) && !Files.isSymbolicLink(entry)) {
          collect(entry, true, files);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      // One unreadable directory must not hide the results from the others.
    }
  }

  /** A buffer that isn't a file, such as {@code untitled:1}, gets a name in the working directory. */
  static Path path(String uri) {
    if (!uri.startsWith("file:")) {
      return Path.of(java.net.URLEncoder.encode(uri, StandardCharsets.UTF_8)).toAbsolutePath();
    }
    // Editors disagree on which characters to escape, so this accepts more than java.net.URI does.
    var name = URLDecoder.decode(uri.replaceFirst("^file:(//[^/]*)?", "").replace("+", "%2B"), StandardCharsets.UTF_8);
    return file(name).toAbsolutePath().normalize();
  }

  static Path file(String name) {
    try {
      return Path.of(name);
    } catch (InvalidPathException e) {
      throw new RequestFailure("Can't use the path `" + name + "`: " + e.getReason()
          + ". Start the editor in a UTF-8 locale, such as LC_ALL=C.UTF-8.");
    }
  }

  Path path(SourceFile file) {
    return file.name().startsWith(Library.PREFIX) ? bundled.libraryFile(file.name()) : Path.of(file.name());
  }

  String uri(Path path) {
    return buffer(path).map(Buffer::uri).orElseGet(() -> path.toUri().toString());
  }

  /** Null for a file that isn't open. */
  Integer version(Path path) {
    return buffer(path).map(Buffer::version).orElse(null);
  }

  Location location(Span span) {
    var path = path(span.file());
    if (bundled.contains(path)) {
      bundled.extractLibrary();
    }
    return new Location(uri(path), Positions.range(span));
  }

  private Optional<Buffer> buffer(Path path) {
    return Optional.ofNullable(buffers.get(path));
  }
}

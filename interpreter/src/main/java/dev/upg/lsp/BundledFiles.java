package dev.upg.lsp;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.library.Library;
import dev.upg.language.library.LibraryFolder;
import dev.upg.language.source.FileErrors;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;

/** Read-only copies of the library and the explain pages, since editors can't open files in a jar. */
final class BundledFiles {
  private final Tools tools;
  private final Lazy<Map<String, String>> library;

  BundledFiles(Tools tools, Library library) {
    this.tools = tools;
    this.library = new Lazy<>(library::files);
  }

  /** Where a library file is after {@link #extractLibrary}. Each version of the library has its own directory. */
  Path libraryFile(String name) {
    return directory(library.get()).resolve(name);
  }

  void extractLibrary() {
    try {
      write(libraryFile(Library.PREFIX + LibraryFolder.MARK), "");
      for (var file : library.get().entrySet()) {
        write(libraryFile(file.getKey()), file.getValue());
      }
    } catch (IOException e) {
      throw new RequestFailure("Can't extract the library to `" + tools.cache() + "`: " + FileErrors.reason(e)
          + ". Set XDG_CACHE_HOME to a writable directory.");
    }
  }

  Optional<Path> page(Code code) {
    return tools.page(code).flatMap(text -> {
      var file = directory(text).resolve(code.id() + ".md");
      try {
        write(file, text);
        return Optional.of(file);
      } catch (IOException e) {
        // The diagnostic is still useful without its link.
        return Optional.empty();
      }
    });
  }

  boolean contains(Path file) {
    return file.startsWith(tools.cache());
  }

  private Path directory(Object content) {
    return tools.cache().resolve(Integer.toHexString(content.hashCode()));
  }

  /** Writes atomically, because the servers of several editors share the cache. */
  private static void write(Path file, String text) throws IOException {
    if (!Files.exists(file)) {
      var draft = Files.createTempFile(Files.createDirectories(file.getParent()), null, null);
      Files.writeString(draft, text);
      draft.toFile().setReadOnly();
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}

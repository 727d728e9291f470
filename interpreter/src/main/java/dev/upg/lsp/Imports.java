package dev.upg.lsp;

import dev.upg.language.compile.Compiler;
import dev.upg.language.library.Library;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Everything that a file's analysis reads apart from the file itself. It is reused until one of those inputs changes. */
final class Imports {
  private final Function<Path, String> unsaved;
  private final Map<Path, Object> versions = new HashMap<>();
  private final Compiler compiler;
  private final Lazy<Tools.Lint> lint;

  /** @param unsaved returns the editor's text of a file, or null if it isn't open */
  Imports(Path file, Library library, Tools tools, List<Path> inventories, Function<Path, String> unsaved) {
    this.unsaved = unsaved;
    this.compiler = Compiler.incremental(library, name -> {
      watch(Path.of(name));
      return unsaved.apply(Path.of(name));
    });
    this.lint = new Lazy<>(() -> tools.lint(file, compiler, inventories, this::watch));
  }

  Compiler compiler() {
    return compiler;
  }

  Tools.Lint lint() {
    return lint.get();
  }

  boolean include(Path file) {
    return versions.containsKey(file);
  }

  /** Checks the disk too, because not every editor reports changed files. */
  boolean areCurrent() {
    return versions.entrySet().stream().allMatch(entry -> entry.getValue().equals(version(entry.getKey())));
  }

  private void watch(Path file) {
    versions.computeIfAbsent(file, this::version);
  }

  private Object version(Path file) {
    var text = unsaved.apply(file);
    return text != null ? text : List.of(file.toFile().lastModified(), file.toFile().length());
  }
}

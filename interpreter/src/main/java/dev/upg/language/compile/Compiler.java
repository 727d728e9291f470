package dev.upg.language.compile;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Checker;
import dev.upg.language.check.Inspection;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.library.Library;
import dev.upg.language.library.LibraryFolder;
import dev.upg.language.parse.Parser;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.SourceUnit;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Text in, checked program or diagnostics out. */
public final class Compiler {
  /** So deep below its list the files of the library lie at most. */
  private static final int DEEPEST = 2;

  enum Purpose { COMMAND, EDITOR, STORED_RUN }

  private final Library library;
  private final Function<String, String> texts;
  /** For a file, the modules that it needn't check again. */
  private final Function<Path, Map<Path, CheckedModule>> cache;
  private final Purpose purpose;
  private final Map<Path, LibraryFolder> folders = new ConcurrentHashMap<>();

  public Compiler(Library library) {
    this(library, Map.of());
  }

  /** @param texts what the user's own modules said at another time, by the names that messages call them */
  public Compiler(Library library, Map<String, String> texts) {
    this(library, Map.copyOf(texts)::get, file -> new HashMap<>(), Purpose.COMMAND);
  }

  private Compiler(Library library, Function<String, String> texts, Function<Path, Map<Path, CheckedModule>> cache,
      Purpose purpose) {
    this.purpose = purpose;
    this.library = library;
    this.texts = texts;
    this.cache = cache;
  }

  /** For a stored run, its rollback, or a saved plan. A check that is newer than they are must not keep them from finishing. */
  public static Compiler forStoredRun(Library library, Map<String, String> texts) {
    return new Compiler(library, Map.copyOf(texts)::get, file -> new HashMap<>(), Purpose.STORED_RUN);
  }

  /**
   * For successive versions of one file, on one thread. Imported modules are checked once, so discard it when one of them changes.
   *
   * @param texts called with the name of each file before it is read; returns its unsaved text, or null
   */
  public static Compiler incremental(Library library, Function<String, String> texts) {
    var cache = new HashMap<Path, CheckedModule>();
    return new Compiler(library, texts, file -> cache, Purpose.EDITOR);
  }

  /** For many files, none of which changes meanwhile. The modules that they import are checked once for each project. Thread-safe. */
  public static Compiler forUnchangingFiles(Library library) {
    var byProject = new ConcurrentHashMap<Path, Map<Path, CheckedModule>>();
    return new Compiler(library, name -> null,
        file -> byProject.computeIfAbsent(new SharedModules(file).project(), any -> new HashMap<>()), Purpose.COMMAND);
  }

  /** Resolves names and types as far as the errors in the file allow. */
  public Inspection inspect(SourceUnit unit, Path path) {
    var file = unit.span().file();
    var part = unit instanceof SourceUnit.Module module
        ? libraryFolder(file, path).flatMap(folder -> folder.inspect(module, path))
        : Optional.<Inspection>empty();
    return part.orElseGet(() -> Checker.inspect(unit, modules(file, path, cache.apply(path))));
  }

  private UserModules modules(SourceFile file, Path path, Map<Path, CheckedModule> known) {
    return new UserModules(library, path, Path.of(file.name()), texts, known, purpose);
  }

  /**
   * Compiles a playbook; a module is checked too, and gives no program.
   *
   * @param path where the text lies: the user's own modules are found relative to it
   */
  public Compilation compile(SourceFile file, Path path) {
    var diagnostics = new Diagnostics();
    var unit = Parser.recover(file, diagnostics);
    if (unit.isEmpty() || diagnostics.hasErrors()) {
      return new Compilation(unit, Optional.empty(), Optional.empty(), diagnostics.sorted(), Optional.empty());
    }
    boolean importsFiles = unit.get().uses().stream().anyMatch(use -> use.path().isPresent());
    var known = importsFiles ? cache.apply(path) : new HashMap<Path, CheckedModule>();
    // Two threads must not check the same module: the records of the two results would be different types.
    synchronized (known) {
      var modules = modules(file, path, known);
      return switch (unit.get()) {
        case SourceUnit.Playbook playbook -> {
          var program = Checker.program(playbook, modules, library.hasOtherLibrary(), diagnostics);
          yield new Compilation(unit, program, program.map(CheckedProgram::module), diagnostics.sorted(),
              Optional.empty());
        }
        case SourceUnit.Module module -> part(file, path.toAbsolutePath().normalize()).orElseGet(() -> {
          var checked = Optional.of(Checker.module(module, modules, diagnostics))
              .filter(any -> !diagnostics.hasErrors());
          return new Compilation(unit, Optional.empty(), checked, diagnostics.sorted(), Optional.empty());
        });
      };
    }
  }

  /** A file of the library's own folder is a part of a module, not one by itself. */
  private Optional<Compilation> part(SourceFile text, Path path) {
    return libraryFolder(text, path).flatMap(folder -> part(LibraryFolder.withScripts(text, path), path, folder));
  }

  private static Optional<Compilation> part(SourceFile file, Path path, LibraryFolder folder) {
    return folder.check(file, path).map(checked -> {
      var errors = checked.found().stream().filter(one -> one.severity() != Severity.WARNING).toList();
      var here = checked.found().stream()
          .filter(one -> one.at().filter(label -> label.span().file() == file).isPresent()).toList();
      return new Compilation(Optional.empty(), Optional.empty(), checked.module().filter(any -> errors.isEmpty()),
          here.isEmpty() ? errors : here, Optional.of(file));
    });
  }

  private Optional<LibraryFolder> libraryFolder(SourceFile file, Path path) {
    var folder = path.getParent();
    for (int i = 0; i < DEEPEST && folder != null; i++, folder = folder.getParent()) {
      if (LibraryFolder.isOne(folder)) {
        return Optional.of(
            folders.computeIfAbsent(folder, any -> new LibraryFolder(any, path, Path.of(file.name()), library, texts)));
      }
    }
    return Optional.empty();
  }
}

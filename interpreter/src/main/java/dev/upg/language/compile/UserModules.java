package dev.upg.language.compile;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Checker;
import dev.upg.language.check.ModuleSource;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.parse.Parser;
import dev.upg.language.parse.SourceReader;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.SourceUnit.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The library, shared modules and the user's own files. A path in {@code use} is relative to the file it stands in. */
final class UserModules implements ModuleSource {
  /**
   * A file on the way to the one that is checked.
   *
   * @param path without symbolic links, so that each file is one module whatever it is called; of a shared module, its name
   * @param shown as messages name it
   */
  private record Open(Path path, Path shown) {
    boolean isShared() {
      return !path.isAbsolute();
    }
  }

  private static final int DEEPEST = 200;

  private final Library library;
  private final Function<String, String> texts;
  private final Map<Path, CheckedModule> cache;
  private final SharedModules shared;
  private final Compiler.Purpose purpose;
  private final List<Open> open = new ArrayList<>();
  private final Map<Path, Optional<CheckedModule>> loaded = new HashMap<>();

  /**
   * @param file the playbook
   * @param shown how messages name it
   * @param texts of files that aren't to be read from the disk, by how messages name them
   * @param cache modules that earlier compilations found no problem in
   * @param purpose an editor opens files by name, so it gets the paths of shared modules
   */
  UserModules(Library library, Path file, Path shown, Function<String, String> texts, Map<Path, CheckedModule> cache,
      Compiler.Purpose purpose) {
    this.shared = new SharedModules(file);
    this.purpose = purpose;
    this.cache = cache;
    this.library = library;
    this.texts = texts;
    this.open.add(new Open(real(file.toAbsolutePath().normalize()), shown));
  }

  /** A file that can't be found stays as it is named. */
  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException notThere) {
      return path;
    }
  }

  @Override
  public Optional<CheckedModule> find(Use use, Diagnostics diagnostics) {
    if (use.path().isEmpty()) {
      return library.find(use, diagnostics);
    }
    var written = use.path().get();
    var from = open.getLast();
    boolean isNamed = SharedModules.isName(written)
        && (from.isShared() || !Files.exists(from.path.resolveSibling(written)));
    var name = (isNamed ? Path.of(written) : from.shown.resolveSibling(written)).normalize();
    var found = new Open(isNamed || from.isShared() ? name : real(from.path.resolveSibling(written).normalize()), name);
    if ((isNamed || from.isShared()) && !name.startsWith((isNamed ? Path.of(written) : from.path).getName(0))) {
      diagnostics.add(Diagnostic
          .error(Code.UNKNOWN_MODULE, "`" + written + "` is outside the shared repository", use.span(),
              "the lock file doesn't pin this file")
          .help("Move the file into the repository, or import it as `@NAME/FILE.upg`."));
      return Optional.empty();
    }
    var round = open.stream().filter(file -> file.path.equals(found.path)).findFirst();
    if (round.isPresent()) {
      diagnostics.add(cycle(use, open.subList(open.indexOf(round.get()), open.size())));
      return Optional.empty();
    }
    if (open.size() > DEEPEST) {
      diagnostics.add(Diagnostic.error(Code.NESTED_TOO_DEEP, "Imports are nested too deeply", use.span(),
          "more than " + DEEPEST + " files in a chain").help("Merge some of the modules."));
      return Optional.empty();
    }
    if (cache.containsKey(found.path)) {
      return Optional.of(cache.get(found.path));
    }
    var known = loaded.get(found.path);
    if (known == null) {
      known = load(found, use, diagnostics);
      loaded.put(found.path, known);
      if (known.isPresent() && diagnostics.sorted().isEmpty()) {
        cache.put(found.path, known.get());
      }
    }
    return known;
  }

  private static Diagnostic cycle(Use use, List<Open> files) {
    var first = "`" + files.getFirst().shown + "`";
    if (files.size() == 1) {
      return Diagnostic.error(Code.MODULE_CYCLE, first + " imports itself", use.span(), "this is the current file")
          .help("Remove this line. A file can already use its own declarations.");
    }
    var chain = new ArrayList<>(files.stream().map(file -> "`" + file.shown + "`").toList());
    chain.add(first);
    return Diagnostic.error(Code.MODULE_CYCLE, "Circular import", use.span(),
        "this leads back to " + first).note(String.join(" imports ", chain) + ".")
        .help("Move the shared declarations into a separate module.");
  }

  private Optional<CheckedModule> load(Open file, Use use, Diagnostics diagnostics) {
    var known = texts.apply(file.shown.toString());
    var path = file.path;
    if (known == null && file.isShared()) {
      try {
        path = shared.locate(file.path, input -> texts.apply(input.toString()));
      } catch (ProjectFile.Invalid e) {
        diagnostics.add(e.at(use.span()));
        return Optional.empty();
      }
    }
    if (known == null && !Files.exists(path)) {
      diagnostics.add(NearFiles.missing(use, path));
      return Optional.empty();
    }
    var unreadable = new Diagnostics();
    var source = known == null
        ? SourceReader.read(path, purpose == Compiler.Purpose.EDITOR && file.isShared() ? path : file.shown, unreadable)
        : Optional.of(new SourceFile(file.shown.toString(), known));
    unreadable.sorted().forEach(why -> diagnostics.add(Diagnostic
        .error(Code.UNKNOWN_MODULE, "Can't read the module `" + use.path().orElseThrow() + "`", use.span(), why.title())
        .withNotes(why.notes())));
    var unit = source.flatMap(text -> Parser.parse(text, diagnostics));
    if (unit.isEmpty()) {
      return Optional.empty();
    }
    open.add(file);
    try {
      return Optional.of(Checker.imported(unit.get(), this, diagnostics));
    } finally {
      open.removeLast();
    }
  }

  @Override
  public Set<String> libraryModules() {
    return library.libraryModules();
  }

  @Override
  public boolean isForStoredRun() {
    return purpose == Compiler.Purpose.STORED_RUN;
  }

  @Override
  public boolean isLibrary() {
    return false;
  }

  @Override
  public CheckedModule builtIn(String name) {
    return library.builtIn(name);
  }
}

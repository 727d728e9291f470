package dev.upg.language.library;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Checker;
import dev.upg.language.check.Inspection;
import dev.upg.language.check.ModuleSource;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.parse.Parser;
import dev.upg.language.parse.SourceReader;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.SourceUnit.Use;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The library as it lies in a folder, for those who work on it: each module is checked whole, with all its files, and mistakes are
 * told. Threads may share it.
 */
public final class LibraryFolder implements ModuleSource {
  /** The file that marks such a folder. */
  public static final String MARK = ".upg-library";

  private final Path folder;
  private final Map<String, List<String>> paths;
  private final Library built;
  private final Function<String, String> texts;
  private final Map<String, Read> read = new HashMap<>();
  private final Map<String, Checked> checked = new HashMap<>();
  private final List<String> open = new ArrayList<>();
  /** A file of it, and how messages name that one: the others are named as seen from there. */
  private final Path known;
  private final Path knownAs;

  private record Read(Optional<SourceUnit.Module> part, List<Diagnostic> found) {}

  /** @param module empty when its text has mistakes */
  public record Checked(Optional<CheckedModule> module, List<Diagnostic> found) {}

  /**
   * @param folder for which {@link #isOne} holds
   * @param known a file of it
   * @param knownAs how messages name that file
   * @param built what stands for a built-in module that has mistakes, or is being checked
   * @param texts returns the unsaved text of a file, or null
   */
  public LibraryFolder(Path folder, Path known, Path knownAs, Library built, Function<String, String> texts) {
    this.texts = texts;
    this.folder = folder;
    this.known = known;
    this.knownAs = knownAs;
    this.built = built;
    this.paths = ModuleFiles.of(texts(folder));
  }

  private static Map<String, String> texts(Path folder) {
    try (var files = Files.walk(folder, 2)) {
      return files.filter(file -> file.toString().endsWith(".upg")).collect(
          Collectors.toMap(file -> folder.relativize(file).toString(), file -> text(file).orElse("")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<String> text(Path file) {
    return SourceReader.read(file, new Diagnostics()).map(SourceFile::text);
  }

  /** A file of the library's folder with the scripts beside it. */
  public static SourceFile withScripts(SourceFile text, Path file) {
    return text.withScripts(script -> text(file.resolveSibling(script)));
  }

  /** Whether a folder is the library's. */
  public static boolean isOne(Path folder) {
    return Files.isRegularFile(folder.resolve(MARK));
  }

  /** The module that a file is a part of, with this text in its place; empty for a file that declares no module. */
  public synchronized Optional<Checked> check(SourceFile text, Path file) {
    for (var name : paths.keySet()) {
      for (var path : paths.get(name)) {
        if (folder.resolve(path).equals(file)) {
          return Optional.of(check(name, path, parse(Optional.of(text), new Diagnostics())));
        }
      }
    }
    return Optional.empty();
  }

  /** Inspects a file together with the other files of its module; empty for a file that declares no module. */
  public synchronized Optional<Inspection> inspect(SourceUnit.Module part, Path file) {
    var listed = paths.getOrDefault(part.name().text(), List.of());
    var own = folder.relativize(file).toString();
    if (!listed.contains(own)) {
      return Optional.empty();
    }
    var parts = listed.stream()
        .flatMap(path -> path.equals(own) ? Stream.of(part) : read.computeIfAbsent(path, this::read).part.stream());
    return Optional.of(Checker.inspect(SourceUnit.Module.joined(parts.toList()), this));
  }

  private Checked check(String name, String changed, Read instead) {
    var diagnostics = new Diagnostics();
    var parts = new ArrayList<SourceUnit.Module>();
    for (var path : paths.get(name)) {
      var file = path.equals(changed) ? instead : read.computeIfAbsent(path, this::read);
      file.found.forEach(diagnostics::add);
      file.part.filter(part -> isOf(name, part, diagnostics)).ifPresent(parts::add);
    }
    if (parts.size() < paths.get(name).size()) {
      return new Checked(Optional.empty(), diagnostics.sorted());
    }
    open.add(name);
    try {
      var module = Checker.module(SourceUnit.Module.joined(parts), this, diagnostics);
      return new Checked(Optional.of(module), diagnostics.sorted());
    } finally {
      open.removeLast();
    }
  }

  private Read read(String path) {
    var diagnostics = new Diagnostics();
    var file = folder.resolve(path);
    var shown = knownAs.resolveSibling(known.getParent().relativize(file)).normalize();
    var unsaved = Optional.ofNullable(texts.apply(shown.toString()))
        .map(text -> new SourceFile(shown.toString(), text));
    return parse(unsaved.or(() -> SourceReader.read(file, shown, diagnostics)).map(text -> withScripts(text, file)),
        diagnostics);
  }

  private static Read parse(Optional<SourceFile> text, Diagnostics diagnostics) {
    var unit = text.flatMap(file -> Parser.parse(file, diagnostics));
    return new Read(unit.filter(SourceUnit.Module.class::isInstance).map(SourceUnit.Module.class::cast),
        diagnostics.sorted());
  }

  private static boolean isOf(String name, SourceUnit.Module part, Diagnostics diagnostics) {
    if (part.name().text().equals(name)) {
      return true;
    }
    diagnostics
        .add(Diagnostic.error(Code.UNKNOWN_MODULE, "This file belongs to the module `" + name + "`", part.name().span(),
            "as it was saved").help("Write `module " + name + "`, or save the file."));
    return false;
  }

  @Override
  public Optional<CheckedModule> find(Use use, Diagnostics diagnostics) {
    var name = use.name().text();
    if (!paths.containsKey(name)) {
      return built.find(use, diagnostics);
    }
    if (open.contains(name)) {
      diagnostics.add(Diagnostic.error(Code.MODULE_CYCLE, "Circular import", use.span(),
          "this leads back to `" + name + "`"));
      return Optional.empty();
    }
    var found = load(name);
    found.found.forEach(diagnostics::add);
    return found.module;
  }

  private Checked load(String name) {
    if (!checked.containsKey(name)) {
      checked.put(name, check(name, "", null));
    }
    return checked.get(name);
  }

  @Override
  public Set<String> libraryModules() {
    return new TreeSet<>(paths.keySet());
  }

  @Override
  public boolean isLibrary() {
    return true;
  }

  @Override
  public CheckedModule builtIn(String name) {
    return paths.containsKey(name) && !open.contains(name)
        ? load(name).module.orElseGet(() -> built.builtIn(name))
        : built.builtIn(name);
  }
}

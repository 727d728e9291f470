package dev.upg.language.library;

import dev.upg.language.check.BuiltInModules;
import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Checker;
import dev.upg.language.check.FunctionSignature;
import dev.upg.language.check.ModuleSignature;
import dev.upg.language.check.ModuleSource;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.parse.Parser;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Resources;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.SourceUnit.Use;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The standard library: {@code .upg} files on the class path, each module read when first used, and what is in a function when
 * somebody asks for it. Its mistakes are bugs of upg: a test checks every module whole. Threads may share it.
 *
 * <p>Only its modules may have several files: what one declares all see, and each {@code use} counts for all. {@code x.f()} finds {@code f} in the module that
 * declares the type of {@code x}, so everything that can be asked of a cluster is in one module, and that is too long for one file.
 */
public final class Library implements ModuleSource {
  /** The names of its files start with this. */
  public static final String PREFIX = "stdlib/";
  /** The build writes it: see the pom of {@code stdlib}. */
  private static final String LIST = "files.txt";
  private static final String FOLDER = "/upg/";

  /** The files of each module, the one with its name first. */
  private final Map<String, List<String>> paths;
  private final Map<String, String> texts;
  private final Map<String, CheckedModule> loaded = new LinkedHashMap<>();

  private Library(Map<String, List<String>> paths, Map<String, String> texts) {
    this.paths = paths;
    this.texts = Map.copyOf(texts);
  }

  public static Library standard() {
    return new Library(ModuleFiles.listed(Resources.text(FOLDER + LIST)), Map.of());
  }

  /**
   * The built-in modules, and these files of another version of the library.
   *
   * @param texts by the names that messages use, such as {@code stdlib/http/http.upg}
   */
  public static Library of(Map<String, String> texts) {
    var paths = ModuleFiles.of(texts.entrySet().stream()
        .collect(Collectors.toMap(file -> file.getKey().substring(PREFIX.length()), Map.Entry::getValue)));
    var standard = standard().paths;
    BuiltInModules.ALL.forEach(name -> paths.putIfAbsent(name, standard.get(name)));
    return new Library(paths, texts);
  }

  @Override
  public Optional<CheckedModule> find(Use use, Diagnostics diagnostics) {
    var name = use.name().text();
    if (paths.containsKey(name)) {
      return Optional.of(load(name));
    }
    diagnostics.add(Diagnostic.error(Code.UNKNOWN_MODULE, "The standard library has no module `" + name + "`",
        use.name().span(), Spelling.label(name, listed(), "unknown module"))
        .help("Run `upg doc` to list the modules. To import your own file, write `use \"./" + name + ".upg\" as " + name
            + "`."));
    return Optional.empty();
  }

  @Override
  public Set<String> libraryModules() {
    return new TreeSet<>(paths.keySet());
  }

  /** The modules that have something to list. */
  public List<String> listed() {
    return paths.keySet().stream().filter(name -> describe(load(name)).listed().findAny().isPresent()).toList();
  }

  @Override
  public boolean isLibrary() {
    return true;
  }

  /** Whether it is that of another version of upg, as a run or a plan has pinned it. */
  public boolean hasOtherLibrary() {
    return texts.entrySet().stream().anyMatch(
        file -> !Resources.find(FOLDER + file.getKey().substring(PREFIX.length()))
            .equals(Optional.of(file.getValue())));
  }

  @Override
  public CheckedModule builtIn(String name) {
    return load(name);
  }

  /** A module by name. */
  public synchronized CheckedModule load(String name) {
    if (!paths.containsKey(name)) {
      throw new IllegalArgumentException("no module " + name);
    }
    // Not `computeIfAbsent`: a module loads those that it uses.
    if (!loaded.containsKey(name)) {
      loaded.put(name, outline(paths.get(name)));
    }
    return loaded.get(name);
  }

  private CheckedModule outline(List<String> files) {
    var diagnostics = new Diagnostics();
    var parts = files.stream()
        .map(file -> Parser.outline(source(file), diagnostics)
            .filter(SourceUnit.Module.class::isInstance).map(SourceUnit.Module.class::cast)
            .orElseThrow(() -> new IllegalStateException(PREFIX + file + ": " + diagnostics.sorted())))
        .toList();
    var module = Checker.outline(SourceUnit.Module.joined(parts), this, diagnostics);
    if (diagnostics.hasErrors()) {
      throw new IllegalStateException(PREFIX + files + ": " + diagnostics.sorted());
    }
    return module;
  }

  /** All modules, the built-in ones first. */
  public List<ModuleSignature> signatures() {
    var names = new java.util.LinkedHashSet<>(BuiltInModules.ALL);
    names.addAll(paths.keySet());
    return names.stream().map(name -> describe(load(name))).toList();
  }

  public static ModuleSignature describe(CheckedModule module) {
    var declarations = module.offered().toList();
    return new ModuleSignature(module.name(), module.unit().doc(),
        declarations.stream().filter(Library::isType)
            .map(record -> new FunctionSignature(record.name().text(), record.span().text(), record.doc())).toList(),
        declarations.stream().filter(declaration -> !isType(declaration))
            .map(function -> new FunctionSignature(function.name().text(), header(function, module), function.doc()))
            .toList());
  }

  /** A re-export shows its target's signature. */
  public static String header(Declaration declaration, CheckedModule module) {
    var target = declaration instanceof Declaration.Export
        ? module.function(declaration.name().text()).map(CheckedFunction::declaration).orElse(declaration)
        : declaration;
    return header(target).replaceFirst("(?<= )" + Pattern.quote(target.name().text()) + "(?=[(<])",
        declaration.name().text());
  }

  private static boolean isType(Declaration declaration) {
    return declaration instanceof Declaration.RecordDeclaration || declaration instanceof Declaration.Alias;
  }

  /** A scope up to the brace behind its parameters: their types may have braces too. */
  private static String beforeBody(String scope) {
    int open = 0;
    int end = scope.indexOf('(');
    do {
      open += switch (scope.charAt(end++)) {
        case '(' -> 1;
        case ')' -> -1;
        default -> 0;
      };
    } while (open > 0 && end < scope.length());
    return scope.substring(0, end);
  }

  /** What a user of a scope should know of its end, as it is written there. */
  private static String endings(Declaration.Scope scope) {
    var said = new ArrayList<String>();
    scope.condition().ifPresent(condition -> said.add("enter if " + Lines.oneLine(condition.span().text())));
    scope.reentry().ifPresent(again -> said.add("enter on resume " + again.unless().map(held -> "ensure " + held.span()
        .text()).orElse("rerun")));
    if (scope.staysOnFailure()) {
      said.add("leave on failure skip");
    }
    return said.isEmpty() ? "" : " { " + String.join("; ", said) + " }";
  }

  /** A declaration as written, without its body. */
  public static String header(Declaration declaration) {
    var text = declaration.span().text();
    return switch (declaration) {
      case Declaration.Function function -> function.body()
          .map(body -> text.substring(0, body.span().start() - declaration.span().start())).orElse(text).strip();
      case Declaration.Scope scope -> beforeBody(text) + endings(scope);
      default -> text;
    };
  }

  /** The text of every file, including the scripts, by the name that messages use. */
  public Map<String, String> files() {
    return paths.values().stream().flatMap(List::stream).map(this::source)
        .flatMap(file -> Stream.concat(Stream.of(file), file.scripts().values().stream())).distinct()
        .collect(Collectors.toMap(SourceFile::name, SourceFile::text));
  }

  /** The files of a module, without its scripts. */
  List<SourceFile> sources(String module) {
    return paths.get(module).stream().map(this::source).toList();
  }

  private SourceFile source(String file) {
    var directory = file.substring(0, file.lastIndexOf('/') + 1);
    return new SourceFile(PREFIX + file, text(file).orElseThrow(() -> new IllegalStateException("upg lacks " + file)))
        .withScripts(script -> text(directory + script));
  }

  private Optional<String> text(String file) {
    return Optional.ofNullable(texts.get(PREFIX + file)).or(() -> Resources.find(FOLDER + file));
  }
}

package dev.upg.cli.linting;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.files.Targets;
import dev.upg.cli.options.Inventories;
import dev.upg.cli.terminal.Environment;
import dev.upg.inventory.Inventory;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.IdleMembers;
import dev.upg.language.check.Reach;
import dev.upg.language.compile.Compilation;
import dev.upg.language.compile.SharedModules;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.source.Resources;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.value.Quantities;
import dev.upg.language.value.Show;
import dev.upg.language.value.Value;
import dev.upg.lint.Directive;
import dev.upg.lint.Finding;
import dev.upg.lint.LibraryFacts;
import dev.upg.lint.Linter;
import dev.upg.lint.Profile;
import dev.upg.lint.Settings;
import dev.upg.lint.Subject;
import dev.upg.lint.rule.Rules;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.worstcase.WorstCase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compiles files and looks at them by the rules. */
public final class Linting {
  private final Environment environment;
  private final BiFunction<SourceFile, Path, Compilation> compiler;
  private final LintConfig config;
  private final Optional<Profile> profile;
  private final Map<Path, Inventory> inventories;
  private final Map<String, List<String>> groups;
  private final Linter linter;
  private final Map<String, List<Shellcheck.Remark>> shellRemarks = new ConcurrentHashMap<>();

  /**
   * @param profile of the command line: it wins over the settings file's
   * @param inventories by the folder of the playbooks that they are for
   * @param groups of {@code --group}; a playbook ignores those that it doesn't have
   */
  public Linting(Environment environment, BiFunction<SourceFile, Path, Compilation> compiler, LintConfig config,
      Optional<Profile> profile,
      Map<Path, Inventory> inventories, Map<String, List<String>> groups, LocalDate today) {
    this.environment = environment;
    this.compiler = compiler;
    this.config = config;
    this.profile = profile;
    this.inventories = Map.copyOf(inventories);
    this.groups = groups;
    this.linter = new Linter(Rules.ALL, today, LibraryFacts.read(Resources.text(LibraryFacts.RESOURCE)));
  }

  /** What there is to tell of each file, in the order given; several are looked at at once. */
  public Map<Path, List<Finding>> lint(List<Path> files) {
    var shellcheck = Shellcheck.find(environment);
    // It wants the texts of all files. Without it none is kept for longer than it is looked at.
    var compiled = byFile(shellcheck.isPresent() ? files : List.of(), this::compile);
    var ofShell = shellcheck.map(program -> shellcheck(compiled, program)).orElse(Map.of());
    return byFile(files, file -> look(compiled.containsKey(file) ? compiled.get(file) : compile(file), file,
        ofShell.getOrDefault(file, List.of())));
  }

  private static <R> Map<Path, R> byFile(List<Path> files, Function<Path, R> work) {
    var results = new LinkedHashMap<Path, R>();
    Targets.sideBySide(files, file -> Map.entry(file, work.apply(file)))
        .forEach(entry -> results.put(entry.getKey(), entry.getValue()));
    return results;
  }

  /** A file that can't be read has nothing but that error. */
  private Compilation compile(Path file) {
    var diagnostics = new Diagnostics();
    return Targets.read(file, environment, diagnostics)
        .map(text -> compiler.apply(text, ReadyMade.locate(file, environment)))
        .orElseGet(() -> new Compilation(Optional.empty(), Optional.empty(), Optional.empty(), diagnostics.sorted(),
            Optional.empty()));
  }

  /** All findings for a text that is already compiled. */
  public List<Finding> lint(Compilation compilation, Path file) {
    return look(compilation, file, shellcheck(compilation, file));
  }

  public WorstCase worstCase(CheckedProgram program, Path file) {
    return worstCase(program, bound(program, file, new Diagnostics()));
  }

  private List<Finding> shellcheck(Compilation compilation, Path file) {
    return Shellcheck.find(environment).map(program -> shellcheck(Map.of(file, compilation), program).get(file))
        .orElse(List.of());
  }

  /** The same of one text that lies in no file yet. */
  List<Finding> lint(SourceFile text, Path file) {
    return look(compiler.apply(text, environment.resolve(file)), file, List.of());
  }

  private List<Finding> look(Compilation compilation, Path file, List<Finding> found) {
    var diagnostics = new Diagnostics();
    var settings = config.settings(environment.resolve(file), profile);
    ofChecker(compilation, settings).forEach(diagnostics::add);
    var bound = compilation.program().flatMap(program -> bound(program, file, diagnostics));
    var all = new ArrayList<>(diagnostics.sorted().stream().map(Finding::new).toList());
    all.addAll(byRules(compilation, bound, found, settings));
    ofImports(compilation, settings).forEach(all::add);
    return all;
  }

  /** The production profile assumes that some playbook relies on each member of a module. */
  private static List<Diagnostic> ofChecker(Compilation compilation, Settings settings) {
    var refusals = compilation.module()
        .filter(module -> !module.isPlaybook() && settings.profile() == Profile.PRODUCTION)
        .map(IdleMembers::ifReliedOn).orElse(List.of());
    return compilation.diagnostics().stream()
        .map(found -> refusals.stream().filter(refusal -> refusal.asWarning().equals(found)).findFirst().orElse(found))
        .toList();
  }

  /** The errors in a text that was compiled already and in the playbooks that it imports, without what its compiler said. */
  public List<Diagnostic> errors(Compilation compilation, Path file) {
    var settings = config.settings(environment.resolve(file), profile).errorsOnly(Rules.ALL);
    var ofShell = Optional.of(Severity.ERROR).equals(settings.chosen().get(Code.SHELLCHECK))
        ? shellcheck(compilation, file)
        : List.<Finding>of();
    return Stream
        .concat(byRules(compilation, Optional.empty(), ofShell, settings).stream(), ofImports(compilation, settings))
        .map(Finding::diagnostic).filter(one -> one.severity() == Severity.ERROR).toList();
  }

  /** The findings in the functions that a playbook uses of others, without their fixes. A shared repository lints its own files. */
  private Stream<Finding> ofImports(Compilation compilation, Settings settings) {
    return compilation.program().stream().flatMap(program -> program.module().reachableModules().stream()
        .flatMap(module -> module.standalone().stream())
        .filter(imported -> !SharedModules.isName(imported.unit().span().file().name()))
        .map(imported -> new Subject(imported.module(), Optional.of(imported), Map.of(), List.of()))
        .flatMap(subject -> linter.lint(subject, settings).stream()).map(Finding::diagnostic)
        .filter(found -> found.at().filter(label -> isReached(label.span(), program)).isPresent()).map(Finding::new));
  }

  private static boolean isReached(Span place, CheckedProgram program) {
    return Reach.from(program, CheckedModule::isPlaybook).parts().stream()
        .anyMatch(part -> part.code().span().contains(place));
  }

  private List<Finding> byRules(Compilation compilation, Optional<Bound> bound, List<Finding> found,
      Settings settings) {
    if (compilation.module().isEmpty()) {
      return List.of();
    }
    var more = new ArrayList<>(found);
    compilation.program().ifPresent(program -> Directive.of(program.unit().span().file()).stream()
        .filter(directive -> directive.word().equals("window")).findFirst()
        .flatMap(window -> checkWindow(window, program, bound)).map(Finding::new).ifPresent(more::add));
    var subject = new Subject(compilation.module().get(), compilation.program(), bound.map(Linting::hosts)
        .orElse(Map.of()), more);
    return linter.lint(subject, settings).stream()
        .filter(finding -> finding.diagnostic().at().map(label -> compilation.isHere(label.span())).orElse(true))
        .toList();
  }

  /** Empty without an inventory, and where that doesn't fit. */
  private Optional<Bound> bound(CheckedProgram program, Path file, Diagnostics diagnostics) {
    var misfits = new Diagnostics();
    var bound = Optional.ofNullable(inventories.get(Inventories.folder(file, environment)))
        .map(given -> Binder.nodesOnly(program, given, groups, misfits));
    // What a run would only warn of is no matter of the playbook.
    misfits.sorted().stream().filter(one -> one.severity() != Severity.WARNING).forEach(diagnostics::add);
    return bound.filter(any -> !diagnostics.hasErrors());
  }

  private static Map<String, List<String>> hosts(Bound bound) {
    var hosts = new LinkedHashMap<String, List<String>>();
    bound.groups()
        .forEach((name, nodes) -> hosts.put(name, nodes.stream().map(Value.NodeRef::host).toList()));
    return hosts;
  }

  private Map<Path, List<Finding>> shellcheck(Map<Path, Compilation> all, Path program) {
    var checker = new Shellcheck(program, environment, shellRemarks);
    all.keySet().stream().filter(file -> all.get(file).module().isPresent())
        .filter(file -> config.settings(environment.resolve(file), profile).chosen()
            .getOrDefault(Code.SHELLCHECK, Optional.of(Severity.WARNING)).isPresent())
        .forEach(file -> checker.add(file, all.get(file)));
    return checker.findings();
  }

  /** {@code # upg: window 4h}: how long a playbook may take, against how long it can take. */
  private static Optional<Diagnostic> checkWindow(Directive window, CheckedProgram program, Optional<Bound> bound) {
    var limit = Quantities.duration(window.rest()).filter(Duration::isPositive);
    if (limit.isEmpty()) {
      return Optional.of(Diagnostic.warning(Code.BAD_ALLOWANCE, "`" + window.rest() + "` is not a duration",
          window.span(), "expected a duration like 4h").help("Write `# upg: window 4h`."));
    }
    var counts = new HashMap<String, Long>();
    program.groups().values().forEach(group -> counts.put(group.name(), group.declaration().min()));
    var longest = worstCase(program, bound).whole().atLeast(counts);
    if (longest.compareTo(limit.get()) <= 0) {
      return Optional.empty();
    }
    return Optional.of(Diagnostic.error(Code.OVER_WINDOW, "This playbook may take longer than its window",
        window.span(), "its timeouts add up to " + Show.duration(longest))
        .note("Calculated with " + (bound.isPresent() ? "the nodes in the inventory" : "each group's minimum size")
            + " and the default parameter values.")
        .help("Lower the timeouts, split the run with `--limit`, or extend the window."));
  }

  /** @param bound with the nodes of an inventory; without one each group counts with as few nodes as it may have */
  private static WorstCase worstCase(CheckedProgram program, Optional<Bound> bound) {
    return bound.map(given -> WorstCase.of(given, Natives.all()))
        .orElseGet(() -> WorstCase.usual(program, Natives.all()));
  }
}

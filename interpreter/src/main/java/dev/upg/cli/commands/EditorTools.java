package dev.upg.cli.commands;

import dev.upg.cli.linting.LintConfig;
import dev.upg.cli.linting.LintFixes;
import dev.upg.cli.linting.Linting;
import dev.upg.cli.options.Inventories;
import dev.upg.cli.terminal.Environment;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryUse;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compilation;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.SourceFile;
import dev.upg.lint.Finding;
import dev.upg.lsp.Tools;
import dev.upg.run.worstcase.WorstCase;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Connects the language server to the code behind {@code upg lint}, {@code upg explain} and {@code upg doc}. */
final class EditorTools implements Tools {
  private final Environment environment;
  private final Set<String> reportedBugs = new HashSet<>();

  EditorTools(Environment environment) {
    this.environment = environment;
  }

  @Override
  public Lint lint(Path file, Compiler compiler, List<Path> inventories, Consumer<Path> dependsOn) {
    for (var folder = file.getParent(); folder != null; folder = folder.getParent()) {
      LintConfig.FILE.spellings(folder).forEach(dependsOn);
    }
    inventories.forEach(dependsOn);
    var ofConfig = new Diagnostics();
    var config = LintConfig.nearest(environment.in(file.getParent()), ofConfig);
    var ofInventory = new Diagnostics();
    Map<Path, Inventory> read = inventories.isEmpty()
        ? Map.of()
        : Inventories.ofPlaybooks(Set.of(file), inventories, InventoryUse.Purpose.EDIT, environment, ofInventory);
    // Where `upg lint` would refuse to start, the editor shows why and checks the file without the broken input.
    var problems = Stream.of(ofConfig, ofInventory).filter(Diagnostics::hasErrors)
        .flatMap(found -> found.sorted().stream()).map(Finding::new).toList();
    Map<Path, Inventory> usable = ofInventory.hasErrors() ? Map.of() : read;
    var linting = new Linting(environment, compiler::compile, ofConfig.hasErrors() ? LintConfig.NONE : config,
        Optional.empty(), usable, Map.of(), LocalDate.now());
    return new FileLint(environment, file, linting, problems, usable.values().stream().findFirst());
  }

  private record FileLint(Environment environment, Path file, Linting linting, List<Finding> problems,
      Optional<Inventory> inventory) implements Lint {
    @Override
    public List<Finding> findings(Compilation compilation) {
      var found = linting.lint(compilation, file);
      environment.err().flush();
      return Stream.concat(problems.stream(), found.stream()).toList();
    }

    @Override
    public String fixed(SourceFile source) {
      return new LintFixes(environment, linting).mend(source, file);
    }

    @Override
    public WorstCase worstCase(CheckedProgram program) {
      return linting.worstCase(program, file);
    }
  }

  @Override
  public Optional<String> page(Code code) {
    return CodePages.page(code);
  }

  @Override
  public Optional<String> reference(String keyword) {
    return Reference.markdown(keyword);
  }

  @Override
  public Path cache() {
    var home = environment.variable().apply("HOME").orElse(System.getProperty("user.home"));
    return environment.variable().apply("XDG_CACHE_HOME").map(Path::of).orElse(Path.of(home, ".cache"))
        .resolve("upg/lsp").toAbsolutePath().normalize();
  }

  /** A bug may recur at every keystroke, but gets one report. */
  @Override
  public void report(Throwable bug) {
    if (reportedBugs.add(bug.getClass() + " " + Stream.of(bug.getStackTrace()).limit(5).toList())) {
      BugReport.tell(bug, environment);
    }
  }
}

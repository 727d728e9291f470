package dev.upg.cli.commands;

import dev.upg.cli.files.Targets;
import dev.upg.cli.linting.LintConfig;
import dev.upg.cli.linting.LintConfigFile;
import dev.upg.cli.linting.LintFixes;
import dev.upg.cli.linting.LintResults;
import dev.upg.cli.linting.Linting;
import dev.upg.cli.options.GroupOption;
import dev.upg.cli.options.Inventories;
import dev.upg.cli.options.LintOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Refusal;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryUse;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.lint.Finding;
import dev.upg.lint.Profile;
import dev.upg.lint.rule.Rules;
import dev.upg.run.session.ThisProcess;
import dev.upg.show.findings.CheckstyleFormat;
import dev.upg.show.findings.Format;
import dev.upg.show.findings.GithubFormat;
import dev.upg.show.findings.GitlabFormat;
import dev.upg.show.findings.JsonFormat;
import dev.upg.show.findings.JunitFormat;
import dev.upg.show.findings.Paths;
import dev.upg.show.findings.SarifFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upg lint}. */
@Command(name = "lint", customSynopsis = "upg lint FILE… [options]", description = {
    "Check playbooks and modules without touching any host."}, sortOptions = false, footer = {"",
        "Examples:", "  upg lint pegasus/upgrade",
        "  upg lint playbooks          every file in a directory",
        "  upg lint --format concise playbooks",
        "  upg lint -i inventory.yml my-upgrade.upg", "  upg lint --profile strict --strict playbooks",
        "  upg lint --diff playbooks   preview what --fix would change", "",
        "Exit status: 0 no errors, 1 errors, 2 usage error."})
final class LintCommand extends Subcommand {
  @Mixin
  private LintOptions options = new LintOptions();

  @Mixin
  private Targets targets = new Targets();

  @Mixin
  private GroupOption groups = new GroupOption();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default), concise (one line per "
      + "problem), json, sarif, junit, github, gitlab or checkstyle.")
  private LintFormat format = LintFormat.text;

  @Option(names = "--color", paramLabel = "WHEN", description = "auto (the default), always or never.")
  private Colour colour = Colour.auto;

  @Override
  int execute() throws IOException, Refusal {
    if (options.rules) {
      printRules(environment.out());
      return Exit.FINE;
    }
    boolean rewrites = options.fix || options.diff;
    return lint(options.withImporters
        ? targets.withImporters(environment, rewrites)
        : targets.files(environment, rewrites));
  }

  private int lint(Set<Path> files) throws IOException, Refusal {
    if (files.contains(Targets.STDIN) && (options.fix || options.diff)) {
      throw new Refusal("stdin can't be fixed in place\n`--fix` and `--diff` require file names.");
    }
    if (options.inventories.isEmpty() && !groups.groups().isEmpty()) {
      throw new Refusal("`--group` needs an inventory: pass `-i FILE`");
    }
    var diagnostics = new Diagnostics();
    var config = options.config.map(file -> LintConfigFile.read(file, environment.directory(), diagnostics))
        .orElseGet(() -> LintConfig.nearest(environment, diagnostics));
    var profile = options.profile.flatMap(Profile::of);
    if (options.profile.isPresent() && profile.isEmpty()) {
      return environment.refuse("Unknown profile `" + options.profile.get()
          + "`; expected essential, standard, production or strict");
    }
    Map<Path, Inventory> inventories = options.inventories.isEmpty()
        ? Map.of()
        : Inventories.ofPlaybooks(files, options.inventories, InventoryUse.Purpose.LINT, environment, diagnostics);
    if (diagnostics.hasErrors()) {
      environment.tell(diagnostics.sorted(), colour);
      return Exit.REFUSED;
    }
    var compiler = options.fix ? new Compiler(Library.standard()) : Compiler.forUnchangingFiles(Library.standard());
    var linting = new Linting(environment, compiler::compile, config, profile, inventories, groups.groups(),
        LocalDate.now(ZoneId.systemDefault()));
    return lint(List.copyOf(files), linting, config);
  }

  private int lint(List<Path> files, Linting linting, LintConfig config) throws IOException {
    var fixes = new LintFixes(environment, linting);
    if (options.diff) {
      return fixes.print(files) ? Exit.PROBLEMS : Exit.FINE;
    }
    boolean written = !options.fix || fixes.write(files);
    var results = new LintResults(environment.directory());
    linting.lint(files).forEach((file, found) -> results.add(file.toString(),
        found.stream().map(Finding::diagnostic).toList()));
    format.print(results, environment, environment.isColoured(colour, environment.outIsTerminal()));
    long most = options.strict || config.strict()
        ? 0
        : options.maxWarnings.or(config::maxWarnings).map(Integer::longValue).orElse(Long.MAX_VALUE);
    return !written || results.hasErrors() || results.warnings() > most ? Exit.PROBLEMS : Exit.FINE;
  }

  /** The list of {@code upg lint --rules}. */
  private static void printRules(PrintWriter out) {
    for (var rule : Rules.ALL) {
      var title = CodePages.page(rule.code()).map(CodePages::title).orElse("");
      out.printf("%s  %-24s %-9s  %-7s %s %s%n", rule.code().id(), rule.code().word(), rule.profile().word(),
          rule.severity().word(), Profile.HARMFUL.contains(rule.code()) ? "*" : " ", title);
    }
    out.println("\n* Can cause an outage or lose data. Always an error in the production profile.");
    out.println(
        "Each rule is enabled in the profile shown and in stricter ones. Run `upg explain RULE` for details.");
  }

  /** The choices of {@code --format}. Only the chosen one is loaded: JSON's library would cost each start its time. */
  private enum LintFormat {
    text, concise, json, sarif, junit, github, gitlab, checkstyle;

    void print(LintResults results, Environment environment, boolean colour) throws IOException {
      switch (this) {
        case text -> results.printText(environment.out(), colour);
        case concise -> results.printConcise(environment.out());
        case json, sarif, junit, github, gitlab, checkstyle ->
          results.print(format(), paths(environment), environment.out(), environment.err());
      }
    }

    private Format format() {
      return switch (this) {
        case json -> new JsonFormat();
        case sarif -> new SarifFormat(ThisProcess.version(), CodePages::page);
        case junit -> new JunitFormat();
        case github -> new GithubFormat();
        case gitlab -> new GitlabFormat();
        case checkstyle -> new CheckstyleFormat();
        case text, concise -> throw new IllegalStateException(this + " is for people");
      };
    }

    /** In CI paths begin at the top of the repository that was checked out. */
    private static Paths paths(Environment environment) {
      var directory = environment.directory().toAbsolutePath().normalize();
      var top = Stream.of("GITHUB_WORKSPACE", "CI_PROJECT_DIR")
          .flatMap(name -> environment.variable().apply(name).stream()).map(Path::of).filter(directory::startsWith)
          .findFirst().orElse(directory);
      return new Paths(directory, top);
    }
  }
}

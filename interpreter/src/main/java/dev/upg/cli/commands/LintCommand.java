package dev.upg.cli.commands;

import dev.upg.cli.files.Targets;
import dev.upg.cli.linting.LintConfig;
import dev.upg.cli.linting.LintConfigFile;
import dev.upg.cli.linting.LintFixes;
import dev.upg.cli.linting.LintResults;
import dev.upg.cli.linting.Linting;
import dev.upg.cli.options.GroupOption;
import dev.upg.cli.options.Inventories;
import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Refusal;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryUse;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.language.library.Library;
import dev.upg.lint.Finding;
import dev.upg.lint.Profile;
import dev.upg.lint.rule.Rules;
import dev.upg.run.session.ThisProcess;
import dev.upg.show.findings.CheckstyleFormat;
import dev.upg.show.findings.GithubFormat;
import dev.upg.show.findings.GitlabFormat;
import dev.upg.show.findings.JsonFormat;
import dev.upg.show.findings.JunitFormat;
import dev.upg.show.findings.Paths;
import dev.upg.show.findings.Report;
import dev.upg.show.findings.SarifFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private enum Format { text, concise, json, sarif, junit, github, gitlab, checkstyle }

  @Option(names = "--profile", paramLabel = "PROFILE", description = "Rule set: essential, standard (the default), "
      + "production (fails on what can cause an outage or lose data) or strict.")
  private Optional<String> profileName = Optional.empty();

  @Option(names = "--strict", description = "Exit with 1 if there are any warnings.")
  private boolean strict;

  @Option(names = "--max-warnings", paramLabel = "N", description = "Exit with 1 if there are more than N warnings.")
  private Optional<Integer> maxWarnings = Optional.empty();

  @Option(names = {"-i",
      "--inventory"}, paramLabel = "FILE", description = "Also check against this inventory; may be repeated.")
  private List<Path> inventoryFiles = List.of();

  @Option(names = "--config", paramLabel = "FILE", description = "Use the settings in FILE instead of those in the "
      + "nearest .upg-lint.yml.")
  private Optional<Path> configFile = Optional.empty();

  @Option(names = "--with-importers", description = "For commit hooks: also lint the files below this directory "
      + "that use FILE, or a file whose change is staged in git.")
  private boolean withImporters;

  @Option(names = "--fix", description = "Fix what is safe to fix; report the rest.")
  private boolean fix;

  @Option(names = "--diff", description = "Only show what --fix would change; exit with 1 if there are changes.")
  private boolean diff;

  @Option(names = "--rules", description = "List the rules.")
  private boolean listsRules;

  @Mixin
  private Targets targets = new Targets();

  @Mixin
  private GroupOption groups = new GroupOption();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default), concise (one line per "
      + "problem), json, sarif, junit, github, gitlab or checkstyle.")
  private Format format = Format.text;

  @Option(names = "--color", paramLabel = "WHEN", description = "auto (the default), always or never.")
  private Colour colour = Colour.auto;

  @Override
  int execute() throws IOException, Refusal {
    if (listsRules) {
      printRules(environment.out());
      return Exit.FINE;
    }
    boolean rewrites = fix || diff;
    return lint(withImporters ? targets.withImporters(environment, rewrites) : targets.files(environment, rewrites));
  }

  private int lint(Set<Path> files) throws IOException, Refusal {
    if (files.contains(Targets.STDIN) && (fix || diff)) {
      throw new Refusal("stdin can't be fixed in place\n`--fix` and `--diff` require file names.");
    }
    if (inventoryFiles.isEmpty() && !groups.groups().isEmpty()) {
      throw new Refusal("`--group` needs an inventory: pass `-i FILE`");
    }
    var diagnostics = new Diagnostics();
    var config = configFile.map(file -> LintConfigFile.read(file, environment.directory(), diagnostics))
        .orElseGet(() -> LintConfig.nearest(environment, diagnostics));
    var profile = profileName.flatMap(Profile::of);
    if (profileName.isPresent() && profile.isEmpty()) {
      return environment.refuse("Unknown profile `" + profileName.get()
          + "`; expected essential, standard, production or strict");
    }
    Map<Path, Inventory> inventories = inventoryFiles.isEmpty()
        ? Map.of()
        : Inventories.ofPlaybooks(files, inventoryFiles, InventoryUse.Purpose.LINT, environment, diagnostics);
    if (diagnostics.hasErrors()) {
      environment.tell(diagnostics.sorted(), colour);
      return Exit.REFUSED;
    }
    var compiler = fix ? new Compiler(Library.standard()) : Compiler.forUnchangingFiles(Library.standard());
    var linting = new Linting(environment, compiler::compile, config, profile, inventories, groups.groups(),
        LocalDate.now(ZoneId.systemDefault()));
    return lint(List.copyOf(files), linting, config);
  }

  private int lint(List<Path> files, Linting linting, LintConfig config) throws IOException {
    var fixes = new LintFixes(environment, linting);
    if (diff) {
      return fixes.print(files) ? Exit.PROBLEMS : Exit.FINE;
    }
    boolean written = !fix || fixes.write(files);
    var results = new LintResults(environment.directory());
    linting.lint(files).forEach((file, found) -> results.add(file.toString(),
        found.stream().map(Finding::diagnostic).toList()));
    print(results, environment.out());
    int most = strict || config.strict() ? 0 : maxWarnings.or(config::maxWarnings).orElse(Integer.MAX_VALUE);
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

  /** Only the chosen format is loaded: JSON's library would slow down each start. */
  private void print(LintResults results, PrintWriter out) throws IOException {
    switch (format) {
      case text ->
        results.print(new Renderer(environment.isColoured(colour, environment.outIsTerminal()))::render, out);
      case concise -> results.print(new Renderer(false)::concise, out);
      case json -> JsonFormat.write(report(results), out);
      case junit -> JunitFormat.write(report(results), out);
      case github -> GithubFormat.write(report(results), out);
      case gitlab -> GitlabFormat.write(report(results), out);
      case checkstyle -> CheckstyleFormat.write(report(results), out);
      case sarif -> {
        var report = report(results);
        var sarif = new SarifFormat(ThisProcess.version(), CodePages::page);
        sarif.write(report, out);
        sarif.cut(report).ifPresent(environment.err()::println);
      }
    }
  }

  /** In CI paths begin at the top of the repository that was checked out. */
  private Report report(LintResults results) {
    var directory = environment.directory().toAbsolutePath().normalize();
    var top = Stream.of("GITHUB_WORKSPACE", "CI_PROJECT_DIR")
        .flatMap(name -> environment.variable().apply(name).stream()).map(Path::of).filter(directory::startsWith)
        .findFirst().orElse(directory);
    return results.report(new Paths(directory, top));
  }
}

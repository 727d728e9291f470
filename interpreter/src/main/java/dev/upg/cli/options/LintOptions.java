package dev.upg.cli.options;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code upg lint} that are about rules. */
public final class LintOptions {
  @Option(names = "--profile", paramLabel = "PROFILE", description = "Rule set: essential, standard (the default), "
      + "production (fails on what can cause an outage or lose data) or strict.")
  public Optional<String> profile = Optional.empty();

  @Option(names = "--strict", description = "Exit with 1 if there are any warnings.")
  public boolean strict;

  @Option(names = "--max-warnings", paramLabel = "N", description = "Exit with 1 if there are more than N warnings.")
  public Optional<Integer> maxWarnings = Optional.empty();

  @Option(names = {"-i",
      "--inventory"}, paramLabel = "FILE", description = "Also check against this inventory; may be repeated.")
  public List<Path> inventories = List.of();

  @Option(names = "--config", paramLabel = "FILE", description = "Use the settings in FILE instead of those in the "
      + "nearest .upg-lint.yml.")
  public Optional<Path> config = Optional.empty();

  @Option(names = "--with-importers", description = "For commit hooks: also lint the files below this directory "
      + "that use FILE, or a file whose change is staged in git.")
  public boolean withImporters;

  @Option(names = "--fix", description = "Fix what is safe to fix; report the rest.")
  public boolean fix;

  @Option(names = "--diff", description = "Only show what --fix would change; exit with 1 if there are changes.")
  public boolean diff;

  @Option(names = "--rules", description = "List the rules.")
  public boolean rules;
}

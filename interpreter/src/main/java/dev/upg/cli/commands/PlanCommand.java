package dev.upg.cli.commands;

import dev.upg.cli.options.RunArguments;
import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.options.RunPolicy;
import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.running.PlanSession;
import dev.upg.cli.terminal.Environment.Colour;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upg plan}: its command line. {@link PlanSession} does the work. */
@Command(name = "plan", customSynopsis = "upg plan PLAYBOOK [options]", description = {
    "Preview a run on the live cluster. Read-only: only probes run."}, sortOptions = false, footer = {"",
        "Examples:", "  upg plan upgrade.upg -i hosts.yml --set version=2.5.0",
        "  upg plan pegasus/upgrade --practice",
        "  upg plan upgrade.upg -i hosts.yml --out tonight.upgplan", "  upg run tonight.upgplan", "",
        "Exit status: 0 success, 1 the run would fail, 2 invalid input."})
final class PlanCommand extends Subcommand {
  @Mixin
  private RunArguments arguments;

  @Mixin
  private StoreOptions stores;

  @Option(names = "--out", paramLabel = "FILE", description = "Save the plan. `upg run FILE` runs it only if it is "
      + "still up to date.")
  private Optional<Path> out = Optional.empty();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default) or json.")
  private Format format = Format.text;

  @Option(names = {"-v",
      "--verbose"}, description = "Show each server's commands in full, as they would be sent. ≈ marks what may change during the run.")
  private boolean verbose;

  @Option(names = "--color", paramLabel = "WHEN", description = "auto (the default), always or never.")
  private Colour colour = Colour.auto;

  @Override
  int execute() throws IOException, InterruptedException {
    var options = arguments.options(environment, RunPolicy.looking(format, verbose ? 1 : 0, colour));
    return stores.use(environment, options.practice().isPresent(),
        store -> new PlanSession(environment, options, out, store, Optional.empty()).execute(parts));
  }
}

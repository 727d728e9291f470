package dev.upg.cli.commands;

import dev.upg.cli.terminal.Exit;
import dev.upg.language.source.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upg man}, for those who make packages: the pages of {@code man}, one for upg and one for each command. */
@Command(name = "man", hidden = true, customSynopsis = "upg man DIRECTORY", description = "Generate the man pages.")
final class ManCommand extends Subcommand {
  @Parameters(paramLabel = "DIRECTORY", description = "Output directory.")
  private Path folder;

  @Override
  int execute() {
    var target = environment.resolve(folder);
    var root = UpgCommand.commandLine(environment, parts).getCommandSpec();
    try {
      Files.createDirectories(target);
      Files.writeString(target.resolve("upg.1"), ManPage.of(root));
      for (var command : root.subcommands().values()) {
        var spec = command.getCommandSpec();
        if (!spec.usageMessage().hidden()) {
          Files.writeString(target.resolve("upg-" + spec.name() + ".1"), ManPage.of(spec));
        }
      }
    } catch (IOException e) {
      return environment.refuse("Can't write to `" + folder + "`: " + FileErrors.reason(e));
    }
    return Exit.FINE;
  }
}

package dev.upg.cli.commands;

import dev.upg.cli.completion.BashCompletion;
import dev.upg.cli.completion.Completable;
import dev.upg.cli.completion.FishCompletion;
import dev.upg.cli.completion.ZshCompletion;
import dev.upg.cli.terminal.Exit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upg completion}. */
@Command(name = "completion", customSynopsis = "upg completion SHELL", description = {
    "Generate a shell completion script."}, footer = {"", "Examples:",
        "  upg completion bash > ~/.local/share/bash-completion/completions/upg",
        "  upg completion zsh > ~/.zfunc/_upg     any directory in $fpath",
        "  upg completion fish > ~/.config/fish/completions/upg.fish"})
final class CompletionCommand extends Subcommand {
  enum Shell { bash, zsh, fish }

  @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
  private Shell shell;

  @Override
  int execute() {
    var commands = Completable.commands(UpgCommand.commandLine(environment, parts).getCommandSpec());
    environment.out().print(switch (shell) {
      case bash -> BashCompletion.script(commands);
      case zsh -> ZshCompletion.script(commands);
      case fish -> FishCompletion.script(commands);
    });
    return Exit.FINE;
  }
}

package dev.upg.cli.commands;

import dev.upg.cli.terminal.Exit;
import dev.upg.lsp.Server;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code upg lsp}. */
@Command(name = "lsp", customSynopsis = "upg lsp [options]", description = {"Run the language server for an editor.",
    "It speaks the Language Server Protocol on stdin and stdout."}, sortOptions = false, footer = {"", "Examples:",
        "  upg lsp                     the command to configure in your editor",
        "  upg lsp -i inventory.yml    also check against an inventory"})
final class LspCommand extends Subcommand {
  @Option(names = {"-i", "--inventory"}, paramLabel = "FILE", description = "Check against this inventory unless the "
      + "editor sets one; may be repeated.")
  private List<Path> inventories = List.of();

  @Option(names = "--stdio", description = "Ignored; some editors always pass it.")
  private boolean stdio;

  @Override
  int execute() {
    if (environment.person().isPresent()) {
      return environment.refuse("`upg lsp` must be started by an editor\nTo check a file here, run `upg lint FILE`.");
    }
    var absolute = inventories.stream().map(file -> environment.resolve(file).toAbsolutePath()).toList();
    // The protocol counts UTF-8 bytes, so it can't use the writer, which follows the locale.
    var out = new FileOutputStream(FileDescriptor.out);
    return Server.serve(new EditorTools(environment), absolute, environment.in(), out) ? Exit.FINE : Exit.PROBLEMS;
  }
}

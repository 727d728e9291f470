package dev.upg.cli.commands;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.options.AnsibleOption;
import dev.upg.cli.options.GroupOption;
import dev.upg.cli.options.Inventories;
import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.options.VaultOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.PassphrasePrompt;
import dev.upg.inventory.InventoryNode;
import dev.upg.inventory.InventoryUse;
import dev.upg.inventory.NodeProblems;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Severity;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.SecretVariables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upg inventory}. */
@Command(name = "inventory", customSynopsis = "upg inventory [-i FILE] [PLAYBOOK] [options]", description = {
    "Show each node's address, groups and variables."}, sortOptions = false, footer = {"",
        "Examples:", "  upg inventory -i hosts.yml",
        "  upg inventory -i hosts.yml pegasus/upgrade"})
final class InventoryCommand extends Subcommand {
  /** Parameters are no matter of the inventory. */
  private static final Set<Code> OF_PARAMETERS = EnumSet.of(Code.MISSING_PARAMETER);

  @Parameters(arity = "0..1", paramLabel = "PLAYBOOK", description = "Also check the inventory against this "
      + "playbook.")
  private Optional<Path> playbook = Optional.empty();

  @Option(names = {"-i",
      "--inventory"}, paramLabel = "FILE", description = "Ansible inventory (default: that of ansible.cfg); may be "
          + "repeated.")
  private List<Path> inventories = List.of();

  @Mixin
  private GroupOption groups = new GroupOption();

  @Mixin
  private VaultOptions vault = new VaultOptions();

  @Mixin
  private AnsibleOption ansible = new AnsibleOption();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default) or json.")
  private Format format = Format.text;

  @Override
  int execute() throws IOException {
    if (playbook.isEmpty() && !groups.groups().isEmpty()) {
      return environment.refuse("`--group` needs a playbook");
    }
    playbook = playbook.map(typed -> ReadyMade.preferOwn(typed, environment));
    var diagnostics = new Diagnostics();
    // Without a playbook those of this folder count, as for `ansible-inventory`.
    var folder = playbook.map(file -> Inventories.folder(file, environment)).orElse(environment.directory());
    var use = new InventoryUse(Optional.of(folder), VaultOptions.keys(vault.ids(), environment,
        new PassphrasePrompt(Environment.hiddenLines(), environment::ask, environment.activity()::inputEnded)),
        AnsibleOption.config(ansible.isOn(), environment), InventoryUse.Purpose.RUN);
    inventories = ansible.inventories(inventories, environment);
    var inventory = Inventories.read(inventories, use, environment, diagnostics);
    if (inventories.isEmpty()) {
      diagnostics.add(Diagnostic.error(Code.NO_INVENTORY, "No inventory")
          .help("Pass one with `-i FILE`, or set `inventory` in ansible.cfg."));
    }
    AnsibleOption.announce(inventory, environment);
    var program = playbook.flatMap(file -> ReadyMade.compile(file, environment, diagnostics));
    // What a playbook that doesn't check takes for secret isn't known: nothing is shown then.
    if (inventory.isPresent() && program.isPresent() == playbook.isPresent()) {
      var pages = new InventoryPages(inventory.get(), program.map(SecretVariables::of).orElse(Set.of()));
      switch (format) {
        case text -> pages.printText(environment.out());
        case json -> pages.printJson(environment.out());
      }
      program.ifPresentOrElse(
          checked -> Binder.bind(checked, inventory, groups.groups(), Map.of(), List.of(), 0, diagnostics),
          () -> warn(inventory.get().nodes(), diagnostics));
    }
    environment.out().flush();
    var found = diagnostics.sorted().stream().filter(each -> !OF_PARAMETERS.contains(each.code())).toList();
    environment.tell(found, Environment.Colour.auto);
    boolean refused = found.stream().anyMatch(each -> each.severity() != Severity.WARNING);
    if (!refused && playbook.isPresent() && program.isEmpty()) {
      return environment.refuse("`" + playbook.get() + "` is a module; only a playbook has an inventory block");
    }
    if (!refused && playbook.isPresent()) {
      environment.err().println("The inventory meets the requirements of `" + playbook.get() + "`.");
    }
    return refused ? Exit.REFUSED : Exit.FINE;
  }

  /** Of what would be an error for a playbook that wants it. */
  private static void warn(List<InventoryNode> nodes, Diagnostics diagnostics) {
    NodeProblems.of(nodes).stream().map(Diagnostic::asWarning).forEach(diagnostics::add);
    nodes.stream().flatMap(node -> node.closed().stream())
        .forEach(file -> diagnostics.add(Diagnostic.warning(Code.BAD_NODE_VARIABLE,
            "Variables in an encrypted file aren't shown", file.origin(), "encrypted by Ansible Vault").note(
                file
                    .reason())));
  }
}

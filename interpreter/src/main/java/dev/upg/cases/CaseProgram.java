package dev.upg.cases;

import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryReader;
import dev.upg.inventory.InventoryUse;
import dev.upg.inventory.ansible.AnsibleConfig;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.transport.host.HostAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compiles what a case tests, and binds it to the case's inventory and parameters. */
public final class CaseProgram {
  private static final Library LIBRARY = Library.standard();

  private CaseProgram() {}

  /** A statement that says the value of an expression, in brackets. */
  public static String says(String expression) {
    return "say \"${[" + expression + "]}\"";
  }

  /** The same for an optional value, which can't be interpolated. */
  public static String saysIfAny(String expression) {
    return "let value = " + expression + "\nif value == none { say \"[none]\" } else { say \"${[value]}\" }";
  }

  static Bound bind(CaseFile file) {
    var source = named(file, "playbook", "preamble.txt");
    var program = compile(file, source);
    var diagnostics = new Diagnostics();
    // EDIT runs no inventory script or plugin, which could reach real systems.
    var use = new InventoryUse(Optional.of(source.resolveSibling("")), VaultKeys.NONE, AnsibleConfig.NONE,
        InventoryUse.Purpose.EDIT);
    var inventory = program.groups().isEmpty() && file.one("inventory").isEmpty()
        ? Optional.<Inventory>empty()
        : InventoryReader.read(List.of(named(file, "inventory", "hosts.ini")), use, diagnostics);
    if (diagnostics.hasErrors()) {
      throw invalid(diagnostics.sorted());
    }
    var bound = Binder.bind(program, inventory, file.parameters(), file.all("limit"), diagnostics)
        .orElseThrow(() -> invalid(diagnostics.sorted().stream().map(CaseProgram::withHelpForCase).toList()));
    var addresses = new TreeMap<>(bound.addresses());
    for (var exchange : file.exchanges()) {
      if (!List.of("*", Value.NodeRef.THIS_MACHINE).contains(exchange.node())
          && !addresses.containsKey(exchange.node())) {
        throw new InvalidCase("line " + exchange.number() + ": the playbook has no node `" + exchange.node() + "`; "
            + Spelling.label(exchange.node(), addresses.keySet(), "use a name from the inventory, or `*`"));
      }
    }
    // Nodes may share a machine, and exchanges name the node.
    addresses
        .replaceAll((node, real) -> new HostAddress(node, Optional.empty(), Optional.empty(), Optional.empty(), false));
    return new Bound(program, bound.parameters(), bound.groups(), addresses, bound.inventory(), bound.limit(),
        bound.sudo());
  }

  private static Diagnostic withHelpForCase(Diagnostic diagnostic) {
    return diagnostic.notes().stream().anyMatch(note -> note.text().contains("--set"))
        ? diagnostic.note("In a test, write `param NAME=VALUE` instead.")
        : diagnostic;
  }

  private static Path named(CaseFile file, String setting, String usual) {
    var name = CaseFile.single(file.settings(), setting).map(CaseFile.Line::file);
    var path = file.path().resolveSibling(name.orElse(Path.of(usual)));
    if (name.isEmpty() && !Files.exists(path)) {
      throw new InvalidCase("there is no `" + usual + "` next to the test; create it, or add `" + setting + " FILE`");
    }
    return path;
  }

  static CheckedProgram compile(Path playbook) {
    return compile(CaseFile.parse(playbook, ""), playbook);
  }

  private static CheckedProgram compile(CaseFile file, Path source) {
    var text = CaseFile.text(source);
    var statements = file.statements(CaseProgram::says);
    var name = source.normalize() + (statements.isEmpty() ? "" : "+" + file.path().getFileName());
    var compiler = new Compiler(LIBRARY);
    var first = compiler.compile(new SourceFile(name, text + "\n" + statements), source);
    return first.program()
        .or(() -> compiler.compile(new SourceFile(name, text + "\n" + file.statements(CaseProgram::saysIfAny)), source)
            .program())
        .orElseThrow(() -> first.parsed().filter(SourceUnit.Module.class::isInstance).isPresent()
            ? new InvalidCase(
                "`" + source.normalize() + "` is a module; `use` it in a playbook, such as `preamble.txt`")
            : invalid(first.diagnostics()));
  }

  private static InvalidCase invalid(List<Diagnostic> diagnostics) {
    return new InvalidCase(diagnostics.stream().filter(one -> one.severity() != Severity.WARNING)
        .map(new Renderer(false)::render).collect(Collectors.joining("\n")));
  }
}

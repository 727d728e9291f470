package dev.upg.machines.inventory;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads an inventory, files or folders of files, with the {@code group_vars} and {@code host_vars} beside it. */
public final class InventoryReader {
  /** What Ansible passes over in an inventory folder; {@code .ini} and {@code .cfg} are settings of programs there. */
  private static final List<String> PASSED_OVER = List.of(".pyc", ".pyo", ".swp", ".bak", "~", ".rpm", ".md", ".txt",
      ".rst", ".orig", ".ini", ".cfg", ".retry");
  private static final Set<String> VARIABLE_FOLDERS = Set.of("group_vars", "host_vars", "vars_plugins");

  private final Diagnostics found = new Diagnostics();
  private final InventoryUse use;
  private final Draft draft;

  private InventoryReader(InventoryUse use) {
    this.use = use;
    this.draft = new Draft(use.keys(), found);
  }

  /** As {@link #read(List, InventoryUse, Diagnostics)}, of one by itself. */
  public static Optional<Inventory> read(Path file, Diagnostics diagnostics) {
    return read(List.of(file), InventoryUse.ALONE, diagnostics);
  }

  /**
   * Empty if anything in them is an error; all errors found are in {@code diagnostics} then. Warnings don't stop it.
   *
   * @param paths files and folders that add to one inventory, a later one stronger; messages call them by these names
   */
  public static Optional<Inventory> read(List<Path> paths, InventoryUse use, Diagnostics diagnostics) {
    var reader = new InventoryReader(use);
    var inventory = reader.read(paths);
    reader.found.sorted().forEach(diagnostics::add);
    return reader.found.hasErrors() ? Optional.empty() : inventory;
  }

  private Optional<Inventory> read(List<Path> paths) {
    var files = new ArrayList<SourceFile>();
    for (var path : paths) {
      source(path).ifPresent(files::add);
    }
    if (files.size() < paths.size()) {
      return Optional.empty();
    }
    var names = paths.stream().map(path -> "`" + path + "`").collect(Collectors.joining(" and "));
    var at = new Span(files.getFirst(), 0, 0);
    if (!found.hasErrors() && draft.nodes.isEmpty()) {
      found.add(Diagnostic
          .error(Code.INVENTORY_SYNTAX, names + (paths.size() == 1 ? " has" : " have") + " no hosts", at,
              "expected at least one host")
          .help("Write a group and its hosts: `[replica]`, then one host per line."));
      return Optional.empty();
    }
    if (draft.nodes.size() > Draft.MAX_NODES) {
      found.add(Diagnostic.error(Code.INVENTORY_SYNTAX,
          names + (paths.size() == 1 ? " has" : " have") + " more than " + Draft.MAX_NODES + " hosts", at, "")
          .help("Check the host ranges."));
      return Optional.empty();
    }
    sameNames();
    // After errors too: the files of variables are looked through in the same go.
    var variables = folders(paths).stream().map(folder -> new VariableFiles(folder, use.keys(), found)).toList();
    return Optional.of(new Resolver(draft, variables).resolve(at));
  }

  /** Where the files of variables lie: each folder once, at its last place, as that is the strongest. */
  private List<Path> folders(List<Path> paths) {
    var folders = new LinkedHashSet<Path>();
    use.playbookFolder().ifPresent(folders::add);
    for (var path : paths.reversed()) {
      folders.add(Files.isDirectory(path) ? path : path.resolveSibling(""));
    }
    return List.copyOf(folders).reversed();
  }

  /** Reads one file, or all files of a folder; empty when there is nothing to read. */
  private Optional<SourceFile> source(Path path) {
    if (!Files.exists(path)) {
      found.add(TextFile.unreadable("File not found: `" + path + "`")
          .help(path.toString().contains(",")
              ? "`-i` doesn't accept a host list. Put the hosts in a file, one per line below `[group]`."
              : "Check the inventory path." + (path.isAbsolute() ? "" : " It is relative to the current directory.")));
      return Optional.empty();
    }
    if (!Files.isDirectory(path)) {
      var text = TextFile.read(path, found);
      text.ifPresent(file -> InventoryFile.read(file, draft, found));
      return text;
    }
    if (readFolder(path) == 0) {
      found.add(TextFile.unreadable("The directory `" + path + "` has no inventory file")
          .help("Add a file such as `hosts` or `hosts.yml`, or pass another directory."));
      return Optional.empty();
    }
    return Optional.of(TextFile.named(path));
  }

  /** Returns how many files were read. */
  private int readFolder(Path folder) {
    int count = 0;
    for (var entry : Folder.entries(folder, found)) {
      var name = entry.getFileName().toString();
      if (name.startsWith(".") || VARIABLE_FOLDERS.contains(name)) {
        continue;
      }
      if (PASSED_OVER.stream().anyMatch(name.toLowerCase(Locale.ROOT)::endsWith)) {
        if (name.endsWith(".ini") || name.endsWith(".cfg")) {
          found.add(Diagnostic.warning(Code.INVENTORY_SYNTAX, "`" + entry + "` is ignored",
              new Span(TextFile.named(entry), 0, 0),
              "as in Ansible, `.ini` and `.cfg` files in an inventory directory are skipped")
              .help("If it lists hosts, remove the file extension."));
        }
      } else if (Files.isDirectory(entry)) {
        count += readFolder(entry);
      } else {
        count++;
        TextFile.read(entry, found).ifPresent(text -> InventoryFile.read(text, draft, found));
      }
    }
    return count;
  }

  private void sameNames() {
    for (var node : draft.nodes.values()) {
      if (draft.groups.containsKey(node.name)) {
        found.add(Diagnostic
            .warning(Code.INVENTORY_SYNTAX, "`" + node.name + "` is both a host and a group", node.origin,
                "also the name of a group")
            .help("Rename one of them. If you meant to nest the group, list it under `[group:children]`."));
      }
    }
  }
}

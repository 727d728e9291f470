package dev.upg.inventory;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads an inventory, files or folders of files, with the {@code group_vars} and {@code host_vars} beside it. */
public final class InventoryReader {
  /** The program that runs plugins, and the origin of what they set. */
  public static final String EXPORTER = "ansible-inventory";
  private static final Set<String> VARIABLE_FOLDERS = Set.of("group_vars", "host_vars", "vars_plugins");

  private final Diagnostics found = new Diagnostics();
  private final InventoryUse use;
  private final Draft draft;
  private final ProjectSettings project;
  private final List<SourceFile> sources = new ArrayList<>();

  private InventoryReader(InventoryUse use) {
    this.use = use;
    this.project = new ProjectSettings(use.config());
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
    var files = paths.stream().flatMap(path -> source(path).stream()).toList();
    if (sources.stream().anyMatch(InventoryFile::needsAnsible)) {
      new AnsibleExport(use, found).read(paths, sources, draft);
    } else {
      sources.forEach(file -> InventoryFile.read(file, draft));
    }
    if (use.purpose() == InventoryUse.Purpose.RUN) {
      project.check(paths, sources, draft, found);
      warnOfUnreadVariables(folders(paths));
    }
    if (files.size() < paths.size()) {
      return Optional.empty();
    }
    var subject = paths.stream().map(path -> "`" + path + "`").collect(Collectors.joining(" and "))
        + (paths.size() == 1 ? " has" : " have");
    var at = new Span(files.getFirst(), 0, 0);
    if (!found.hasErrors() && draft.nodes.isEmpty()) {
      draft.report(at, subject + " no hosts", "expected at least one host",
          "Write a group and its hosts: `[replica]`, then one host per line.");
      return Optional.empty();
    }
    if (draft.nodes.size() > Draft.MAX_NODES) {
      draft.report(at, subject + " more than " + Draft.MAX_NODES + " hosts", "", "Check the host ranges.");
      return Optional.empty();
    }
    sameNames();
    // After errors too: the files of variables are looked through in the same go.
    var variables = folders(paths).stream().map(folder -> new VariableFiles(folder, use.keys(), found)).toList();
    return Optional.of(new Resolver(draft, variables, use, project).resolve(at));
  }

  /** Where the files of variables lie: each folder once, at its last place, as that is the strongest. */
  private List<Path> folders(List<Path> paths) {
    var known = new HashSet<Path>();
    return Stream
        .concat(use.playbookFolder().stream(),
            paths.reversed().stream().map(path -> Files.isDirectory(path) ? path : path.resolveSibling("")))
        .filter(folder -> known.add(folder.toAbsolutePath().normalize())).toList().reversed();
  }

  private void warnOfUnreadVariables(List<Path> folders) {
    for (var name : List.of("group_vars", "host_vars")) {
      var here = use.config().directory().resolve(name);
      if (Files.isDirectory(here) && folders.stream().noneMatch(folder -> Folder.isSame(folder.resolve(name), here))) {
        found.add(TextFile
            .unreadable("`" + name
                + "` in the current directory isn't read: it is next to neither the playbook nor the inventory")
            .asWarning()
            .help("Link it there, or copy the playbook here. A ready-made playbook that is run by its name reads it."));
      }
    }
    folders.stream().map(folder -> folder.resolve("vars_plugins")).filter(Files::isDirectory)
        .forEach(plugins -> found.add(TextFile
            .unreadable("upg doesn't run the plugins in `" + plugins + "`").asWarning()
            .help("If the playbook needs their variables, use an export: `ansible-inventory --list > hosts.json`.")));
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
      var text = text(path);
      text.ifPresent(sources::add);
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
      if (project.skips(name, found)) {
        if (name.endsWith(".cfg") && !name.equals("ansible.cfg")) {
          ignored(entry, "as in Ansible, `.cfg` files in an inventory directory are skipped",
              "If it lists hosts, remove the file extension.");
        }
      } else if (Files.isDirectory(entry)) {
        count += readFolder(entry);
      } else {
        count++;
        var text = text(entry);
        if (text.filter(InventoryFile::isSettings).isPresent()) {
          ignored(entry, "it has settings, but no hosts",
              "Move it, or list it in `inventory_ignore_patterns` in ansible.cfg.");
        } else {
          text.ifPresent(sources::add);
        }
      }
    }
    return count;
  }

  private void ignored(Path file, String why, String help) {
    found.add(Diagnostic
        .warning(Code.INVENTORY_SYNTAX, "`" + file + "` is ignored", new Span(TextFile.named(file), 0, 0), why)
        .help(help));
  }

  /** A compiled inventory program counts as a script. */
  private Optional<SourceFile> text(Path file) {
    return TextFile.isBinaryProgram(file)
        ? Optional.of(new SourceFile(file.toString(), "#!"))
        : TextFile.read(file, found);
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

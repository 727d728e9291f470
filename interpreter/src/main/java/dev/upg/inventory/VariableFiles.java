package dev.upg.inventory;

import dev.upg.inventory.vault.VaultFailure;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.inventory.vault.VaultText;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.Span;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The files in {@code group_vars} and {@code host_vars}. Each is read once and its errors are reported once.
 *
 * @param folder the one that {@code group_vars} and {@code host_vars} lie in
 * @param keys for files that are encrypted
 */
record VariableFiles(Path folder, VaultKeys keys, Diagnostics diagnostics) {
  private static final List<String> ENDINGS = List.of("", ".yml", ".yaml", ".json");

  /** @param kind {@code group_vars} or {@code host_vars} */
  FileVariables read(String kind, String name) {
    var variables = new FileVariables();
    // A name from the inventory must not lead out of the folder.
    if (name.contains("/") || name.contains("\\") || name.equals("..") || name.equals(".")) {
      return variables;
    }
    List<Path> found;
    try {
      found = ENDINGS.stream().map(ending -> folder.resolve(kind).resolve(name + ending)).filter(Files::exists)
          .toList();
    } catch (InvalidPathException e) {
      // No file can have this name, so there is none.
      return variables;
    }
    if (found.size() > 1) {
      diagnostics.add(Diagnostic.warning(Code.INVENTORY_SYNTAX,
          "`" + found.getFirst() + "` shadows `" + found.get(1) + "`", new Span(TextFile.named(found.get(1)), 0, 0),
          "ignored, as in Ansible").help("Merge them into one file, or move both into the directory."));
    }
    if (!found.isEmpty()) {
      files(found.getFirst()).forEach(path -> read(path, variables));
    }
    return variables;
  }

  private List<Path> files(Path path) {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    var files = new ArrayList<Path>();
    for (var entry : Folder.entries(path, diagnostics)) {
      var name = entry.getFileName().toString();
      int dot = name.lastIndexOf('.');
      var ending = dot < 1 ? "" : name.substring(dot);
      if (name.startsWith(".") || name.endsWith("~")) {
        continue;
      }
      if (Files.isDirectory(entry)) {
        if (ending.isEmpty()) {
          files.addAll(files(entry));
        }
      } else if (ENDINGS.contains(ending)) {
        files.add(entry);
      }
    }
    return files;
  }

  private void read(Path path, FileVariables variables) {
    var read = TextFile.read(path, diagnostics);
    if (read.isEmpty()) {
      return;
    }
    var file = read.get();
    if (file.text().startsWith(VaultText.HEADER)) {
      var encrypted = new VaultFile(file, keys);
      try {
        variables.settings().addAll(encrypted.openUnattended().values());
      } catch (VaultFailure e) {
        // It is told to those who look for something in it.
        variables.closed().add(encrypted);
      }
      return;
    }
    var text = new YamlText(file, diagnostics);
    var help = "Write each variable on its own line as `name: value`.";
    text.root().flatMap(root -> text.mapping(root, "A variables file", help))
        .ifPresent(mapping -> variables.settings().addAll(new YamlValues(text, keys).settings(mapping).values()));
  }
}

package dev.upg.inventory;

import dev.upg.inventory.vault.VaultText;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.SourceFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;

/** Asks {@code ansible-inventory} for an inventory that has plugins or scripts. */
record AnsibleExport(InventoryUse use, Diagnostics diagnostics) {
  private static final String PROGRAM = InventoryReader.EXPORTER;
  private static final int TIMEOUT_MINUTES = 5;

  /**
   * Reads all files through Ansible, because a plugin may build on the files before it.
   *
   * @param paths as they were given
   * @param files that they hold
   */
  void read(List<Path> paths, List<SourceFile> files, Draft draft) {
    var encrypted = files.stream().filter(file -> file.text().startsWith(VaultText.HEADER)).toList();
    if (!encrypted.isEmpty()) {
      encrypted.forEach(file -> diagnostics.add(Unusable.secretHosts(file)));
      return;
    }
    var dynamic = files.stream().filter(InventoryFile::needsAnsible).toList();
    var command = PROGRAM + paths.stream().map(path -> " -i " + path).collect(Collectors.joining()) + " --list";
    var program = program();
    if (program.isEmpty() || use.purpose() == InventoryUse.Purpose.EDIT) {
      diagnostics.add(Diagnostic
          .error(Code.INVENTORY_SYNTAX, "`" + dynamic.getFirst().name() + "` needs `" + PROGRAM + "`, which "
              + (program.isEmpty() ? "is not on PATH" : "the language server and `upg test` don't run"))
          .help((program.isEmpty() ? "Install ansible-core, or use" : "Use") + " an export: `" + command
              + " > hosts.json`."));
      return;
    }
    try {
      new YamlReader(new SourceFile(PROGRAM, run(program.get(), files), true), draft).read();
    } catch (IOException e) {
      diagnostics
          .add(Diagnostic.error(Code.INVENTORY_SYNTAX, "`" + PROGRAM + "` failed").note(String.valueOf(e.getMessage()))
              .help("Fix the cause, and check it with `" + command + "`."));
    }
    restore(files.stream().filter(file -> !dynamic.contains(file)).toList(), draft);
    dynamic.forEach(file -> draft.composed.putAll(composed(file)));
    var folders = dynamic.stream().map(file -> Path.of(file.name()).resolveSibling("")).distinct().toList();
    draft.nodes.values().stream().filter(node -> node.file.isEmpty() && folders.size() == 1)
        .forEach(node -> node.settings
            .add(Setting.of("inventory_dir", Optional.of(Resolver.absolute(folders.getFirst())), node.origin)));
  }

  private static Map<String, List<String>> composed(SourceFile file) {
    var words = new LinkedHashMap<String, List<String>>();
    var yaml = new YamlText(file, new Diagnostics());
    if (yaml.root().orElse(null) instanceof MappingNode root
        && Optional.ofNullable(yaml.entries(root, true).get("compose"))
            .map(YamlText.Entry::value).orElse(null) instanceof MappingNode variables) {
      yaml.entries(variables, true)
          .forEach((name, entry) -> words.put(name, List.of(yaml.span(entry.value()).text().split("\\W+"))));
    }
    return words;
  }

  private Optional<Path> program() {
    return use.config().environment("PATH").stream().flatMap(path -> Stream.of(path.split(":")))
        .map(folder -> use.config().directory().resolve(folder).resolve(PROGRAM).toAbsolutePath())
        .filter(Files::isExecutable).findFirst();
  }

  private String run(Path program, List<SourceFile> files) throws IOException {
    var builder = new ProcessBuilder(program.toString(), "--list", "--export")
        .directory(use.config().directory().toAbsolutePath().toFile());
    files.forEach(file -> builder.command().add("--inventory=" + Path.of(file.name()).toAbsolutePath()));
    builder.command().addAll(use.keys().options());
    // By default a source that fails is only a warning, and its hosts are missing.
    builder.environment().putAll(Map.of("ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED", "true", "ANSIBLE_NOCOLOR", "true",
        "ANSIBLE_FORCE_COLOR", "false", "ANSIBLE_VERBOSITY", "0", "ANSIBLE_ASK_VAULT_PASS", "false",
        "ANSIBLE_DEPRECATION_WARNINGS", "false"));
    // upg reads group_vars itself, so that what is encrypted stays a secret. Ansible needs them only for this option of `constructed`.
    if (files.stream().noneMatch(file -> file.text().contains("use_vars_plugins"))) {
      builder.environment().put("ANSIBLE_VARS_ENABLED", "");
    }
    var process = builder.start();
    try {
      process.getOutputStream().close();
      var out = text(process.inputReader(StandardCharsets.UTF_8));
      var err = text(process.errorReader(StandardCharsets.UTF_8));
      CompletableFuture.allOf(out, err, process.onExit()).get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
      if (process.exitValue() != 0) {
        throw new IOException(err.join().isEmpty() ? "It exited with status " + process.exitValue() + "." : err.join());
      }
      if (!err.join().isEmpty()) {
        diagnostics.add(Diagnostic.error(Code.INVENTORY_SYNTAX, "`" + PROGRAM + "` printed a warning").asWarning()
            .note(err.join()));
      }
      return out.join();
    } catch (TimeoutException | ExecutionException e) {
      throw new IOException("It timed out after " + TIMEOUT_MINUTES + " minutes.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("It was interrupted.", e);
    } finally {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
  }

  private static CompletableFuture<String> text(BufferedReader output) {
    return CompletableFuture.supplyAsync(() -> output.lines().collect(Collectors.joining("\n")).strip(),
        Thread.ofPlatform().daemon()::start);
  }

  /** An export lacks the spelling of numbers, and where each value is written. The plain files still have both. */
  private void restore(List<SourceFile> files, Draft exported) {
    var written = new Draft(use.keys(), new Diagnostics());
    files.forEach(file -> InventoryFile.read(file, written));
    exported.groups.forEach((name, group) -> restore(group.settings, written.group(name).settings));
    exported.nodes.forEach((name, node) -> {
      var original = written.node(name, node.origin);
      restore(node.settings, original.settings);
      node.file = original.file;
    });
  }

  private static void restore(List<Setting> exported, List<Setting> written) {
    exported.replaceAll(setting -> written.reversed().stream()
        .filter(one -> one.name().equals(setting.name()) && one.value().map(Numeral::unspelled).equals(setting.value()))
        .findFirst().orElse(setting));
  }
}

package dev.upg.inventory;

import dev.upg.inventory.vault.VaultText;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.SourceFile;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.nodes.MappingNode;

/** Finds out which form an inventory file has, and reads it. */
final class InventoryFile {
  private static final Pattern YAML_NAME = Pattern.compile(".*\\.(ya?ml|json)");
  /** In INI a line can't end in {@code :}, begin with a brace or be three dashes. */
  private static final Pattern YAML_LINE = Pattern.compile("---.*|%YAML.*|\\{.*|(?!\\[)[^=]*:(\\s*#.*)?");

  private InventoryFile() {}

  static void read(SourceFile file, Draft draft) {
    if (file.text().startsWith(VaultText.HEADER)) {
      draft.diagnostics.add(Unusable.secretHosts(file));
    } else if (isYaml(file)) {
      new YamlReader(file, draft).read();
    } else {
      new IniReader(file, draft).read();
    }
    draft.listedIn(Path.of(file.name()));
  }

  static boolean isYaml(SourceFile file) {
    return YAML_NAME.matcher(file.name().toLowerCase(Locale.ROOT)).matches()
        || YAML_LINE.matcher(firstLine(file)).matches();
  }

  /** The first line that isn't blank or a comment, or an empty text. */
  static String firstLine(SourceFile file) {
    return IntStream.rangeClosed(1, file.lineCount()).mapToObj(line -> file.lineText(line).strip())
        .filter(text -> !text.isEmpty() && !text.startsWith("#") && !text.startsWith(";")).findFirst().orElse("");
  }

  /** A script, a plugin's configuration, or TOML: only Ansible reads these. */
  static boolean needsAnsible(SourceFile file) {
    if (file.text().startsWith("#!") || file.name().toLowerCase(Locale.ROOT).endsWith(".toml")) {
      return true;
    }
    var yaml = new YamlText(file, new Diagnostics());
    return file.text().contains("plugin") && yaml.root().orElse(null) instanceof MappingNode root
        && yaml.entries(root, true).get("plugin") instanceof YamlText.Entry plugin
        && YamlText.scalar(plugin.value()).filter(name -> !name.isEmpty()).isPresent();
  }

  /** An {@code .ini} file with nothing but {@code key = value} in plain sections, such as an inventory script's own settings. */
  static boolean isSettings(SourceFile file) {
    var lines = file.text().lines().map(String::strip).filter(line -> !line.matches("|[#;].*|\\[[^:]*]")).toList();
    return file.name().endsWith(".ini") && !lines.isEmpty()
        && lines.stream().allMatch(line -> line.matches("[\\w.-]+\\s*(=|: ).*"));
  }
}

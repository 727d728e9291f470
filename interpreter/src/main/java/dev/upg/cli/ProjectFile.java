package dev.upg.cli;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;

import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads {@code .upg.yml}. Errors never quote the file, because the URL in it may contain a password. */
final class ProjectFile {
  private static final List<String> SETTINGS = List.of("store", "cluster", "store-lease", "store-timeout");

  private ProjectFile() {}

  static Map<String, String> read(Path file, Path directory) throws Refusal {
    var unreadable = new Diagnostics();
    var source = SourceFiles.read(file, directory, unreadable);
    if (source.isEmpty()) {
      throw error(unreadable.sorted().getFirst().title(), "`" + file + "` must be a readable UTF-8 file.");
    }
    try {
      var root = new Yaml(new LoaderOptions()).compose(new StringReader(source.get().text()));
      if (root instanceof MappingNode mapping) {
        return settings(mapping, file);
      }
      if (root == null || root instanceof ScalarNode scalar && scalar.getValue().isEmpty()) {
        return Map.of();
      }
      throw error("Expected `name: value`", file, root.getStartMark());
    } catch (YAMLException e) {
      throw error("Invalid YAML", file, e instanceof MarkedYAMLException marked ? marked.getProblemMark() : null);
    }
  }

  private static Map<String, String> settings(MappingNode mapping, Path file) throws Refusal {
    var settings = new HashMap<String, String>();
    for (var entry : mapping.getValue()) {
      var at = entry.getKeyNode().getStartMark();
      var name = entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
      if (!SETTINGS.contains(name)) {
        throw error("Unknown setting" + (name.matches("[\\w-]+") ? " `" + name + "`" : ""), file, at);
      }
      if (!(entry.getValueNode() instanceof ScalarNode value) || value.getTag().equals(Tag.NULL)
          || value.getValue().isBlank()) {
        throw error("`" + name + "` needs a single value", file, at);
      }
      if (settings.put(name, value.getValue()) != null) {
        throw error("`" + name + "` is set twice", file, at);
      }
    }
    return settings;
  }

  private static Refusal error(String problem, Path file, Mark at) {
    return error(problem + " in `" + file + "`" + (at == null ? "" : ", line " + (at.getLine() + 1)),
        "Write lines like `store: postgresql://upg@db/upg`. Valid settings: " + String.join(", ", SETTINGS) + ".");
  }

  private static Refusal error(String title, String help) {
    var diagnostics = new Diagnostics();
    diagnostics.add(Diagnostic.error(Code.PROJECT_SETTINGS, title).help(help));
    return new Refusal(diagnostics);
  }
}

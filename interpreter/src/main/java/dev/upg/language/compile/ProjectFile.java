package dev.upg.language.compile;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.YamlProblem;
import dev.upg.language.parse.SourceReader;
import dev.upg.language.source.SettingsName;
import dev.upg.language.source.Span;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** A project's {@code .upg.yml}. Errors never quote the file, because a URL in it may contain a password. */
public record ProjectFile(Path directory, Map<String, String> settings, Map<String, Repository> modules) {
  public static final SettingsName NAME = new SettingsName(".upg");
  static final String MODULE_NAME = "[a-z][a-z0-9_-]*";
  static final String MODULE_HELP = "Under `modules:` in " + NAME
      + ", write lines like `ops: {git: \"https://example.com/ops.git\", tag: v1.0}`.";
  private static final List<String> SETTINGS = List.of("store", "cluster", "store-lease", "store-timeout", "modules");

  public record Repository(String url, String tag) {}

  /** The project's settings, lock file or fetched modules can't be used. */
  public static final class Invalid extends Exception {
    private final String help;

    public Invalid(String title, String help) {
      super(title, null, false, false);
      this.help = help;
    }

    public Diagnostic diagnostic() {
      return Diagnostic.error(Code.PROJECT_SETTINGS, getMessage()).help(help);
    }

    Diagnostic at(Span use) {
      return Diagnostic.error(Code.UNKNOWN_MODULE, getMessage(), use, "imported here").help(help);
    }
  }

  /** Also looks in parent directories, but a stranger's file in /tmp must not redirect runs. Without a file, nothing is set. */
  public static ProjectFile nearest(Path directory) throws Invalid {
    var here = directory.toAbsolutePath().normalize();
    var files = NAME.nearest(here);
    if (files.isEmpty()) {
      return new ProjectFile(here, Map.of(), Map.of());
    }
    var file = files.getFirst();
    if (!file.getParent().equals(here) && !haveSameOwner(file, here)) {
      throw new Invalid("`" + file + "` and `" + here + "` have different owners, so upg doesn't trust the file",
          "Change its owner, or create a " + NAME + " in that directory; it may be empty.");
    }
    if (files.size() > 1) {
      throw new Invalid(SettingsName.conflict(files), "Merge them into one.");
    }
    return read(here.relativize(file), file.getParent());
  }

  private static boolean haveSameOwner(Path one, Path other) {
    try {
      return Files.getOwner(one).equals(Files.getOwner(other));
    } catch (IOException e) {
      return false;
    }
  }

  private static ProjectFile read(Path file, Path directory) throws Invalid {
    var unreadable = new Diagnostics();
    var source = SourceReader.read(directory.resolve(file.getFileName()), file, unreadable);
    if (source.isEmpty()) {
      throw new Invalid(unreadable.sorted().getFirst().title(), "`" + file + "` must be a readable UTF-8 file.");
    }
    try {
      var root = new Yaml(new LoaderOptions()).compose(new StringReader(source.get().text()));
      if (root instanceof MappingNode mapping) {
        return settings(mapping, file, directory);
      }
      if (root == null || root instanceof ScalarNode scalar && scalar.getValue().isEmpty()) {
        return new ProjectFile(directory, Map.of(), Map.of());
      }
      throw error("Expected `name: value`", file, root.getStartMark());
    } catch (MarkedYAMLException e) {
      throw error("Invalid YAML", file, e.getProblemMark(), YamlProblem.of(e).help());
    } catch (YAMLException e) {
      throw error("Invalid YAML", file, null, "Remove control characters, and values nested more than 50 levels deep.");
    }
  }

  private static ProjectFile settings(MappingNode mapping, Path file, Path directory) throws Invalid {
    var modules = new TreeMap<String, Repository>();
    var settings = new HashMap<String, String>();
    for (var entry : mapping.getValue()) {
      var at = entry.getKeyNode().getStartMark();
      var name = text(entry.getKeyNode());
      if (!SETTINGS.contains(name)) {
        throw error("Unknown setting" + (name.matches("[\\w-]+") ? " `" + name + "`" : ""), file, at);
      }
      var value = text(entry.getValueNode());
      if (name.equals("modules")) {
        for (var module : entries(entry.getValueNode(), file)) {
          var key = module.getKeyNode();
          if (!text(key).matches(MODULE_NAME)
              || modules.put(text(key), repository(module.getValueNode(), file)) != null) {
            throw error("Expected a unique lowercase name", file, key.getStartMark(), MODULE_HELP);
          }
        }
      } else if (value.isBlank()) {
        throw error("`" + name + "` needs a single value", file, at);
      }
      if (settings.put(name, value) != null) {
        throw error("`" + name + "` is set twice", file, at);
      }
    }
    return new ProjectFile(directory, settings, modules);
  }

  private static Repository repository(Node node, Path file) throws Invalid {
    var fields = new HashMap<String, String>();
    var entries = entries(node, file);
    entries.forEach(field -> fields.put(text(field.getKeyNode()), text(field.getValueNode())));
    var url = fields.getOrDefault("git", "");
    var tag = fields.getOrDefault("tag", "");
    if (entries.size() != 2 || !url.matches("(?!-)\\P{Cntrl}+") || !tag.matches("\\w[\\w./+@-]*")) {
      throw error("Expected a `git` URL and a `tag` name", file, node.getStartMark(), MODULE_HELP);
    }
    // Over HTTP, the user name or the query may be a token too.
    if (url.matches("(?i)https?://([^/]*@|.*\\?).*|[\\w+]+://[^/@]*:(?!\\d+/).*@.*")) {
      throw error("A `git` URL has a login or a query", file, node.getStartMark(),
          "Remove it: this file and the lock file get committed. Use an SSH key or a git credential helper.");
    }
    return new Repository(url, tag);
  }

  private static List<NodeTuple> entries(Node node, Path file) throws Invalid {
    if (node instanceof MappingNode mapping) {
      return mapping.getValue();
    }
    if (node.getTag().equals(Tag.NULL)) {
      return List.of();
    }
    throw error("Expected a mapping", file, node.getStartMark(), MODULE_HELP);
  }

  private static String text(Node node) {
    return node instanceof ScalarNode scalar && !node.getTag().equals(Tag.NULL) ? scalar.getValue() : "";
  }

  private static Invalid error(String problem, Path file, Mark at) {
    return error(problem, file, at,
        "Write lines like `store: postgresql://upg@db/upg`. Valid settings: " + String.join(", ", SETTINGS) + ".");
  }

  private static Invalid error(String problem, Path file, Mark at, String help) {
    return new Invalid(problem + " in `" + file + "`" + (at == null ? "" : ", line " + (at.getLine() + 1)), help);
  }
}

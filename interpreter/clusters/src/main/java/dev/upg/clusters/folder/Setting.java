package dev.upg.clusters.folder;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.YamlProblem;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.practice.PracticeException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** A value of {@code cluster.yml} with its position. Scalars are always text, so that version 15.20 doesn't become 15.2. */
record Setting(SourceFile file, Node node) {
  static Setting parse(SourceFile file) throws PracticeException {
    try {
      var root = new Yaml().compose(new StringReader(file.text()));
      if (root == null) {
        throw new PracticeException("`" + file.name() + "` is empty", "It needs at least `name` and `groups`.");
      }
      return new Setting(file, root);
    } catch (MarkedYAMLException e) {
      throw error(file, e.getProblemMark(), e.getProblemMark(), "Invalid YAML", YamlProblem.of(e).label());
    } catch (YAMLException e) {
      throw new PracticeException("`" + file.name() + "` is not valid YAML", e.getMessage());
    }
  }

  String text() throws PracticeException {
    if (node instanceof ScalarNode scalar && scalar.getValue().indexOf(0) < 0) {
      return scalar.getValue();
    }
    throw expected("a single text value");
  }

  String text(String pattern, String description) throws PracticeException {
    if (!text().matches(pattern)) {
      throw expected(description);
    }
    return text();
  }

  List<String> list(String pattern, String description) throws PracticeException {
    if (!(node instanceof SequenceNode sequence) || sequence.getValue().isEmpty()) {
      throw expected("a list such as `[a, b]`");
    }
    var items = new ArrayList<String>();
    for (var item : sequence.getValue()) {
      items.add(new Setting(file, item).text(pattern, description));
    }
    return items;
  }

  boolean isEmptyMapping() {
    return node instanceof MappingNode mapping && mapping.getValue().isEmpty();
  }

  /** A mapping whose keys are among these. */
  Map<String, Setting> fields(String... keys) throws PracticeException {
    return map(String.join("|", keys), "one of " + String.join(", ", keys));
  }

  Map<String, Setting> map(String keyPattern, String description) throws PracticeException {
    if (!(node instanceof MappingNode mapping) || mapping.getValue().isEmpty()) {
      throw expected("`key: value` pairs");
    }
    var entries = new LinkedHashMap<String, Setting>();
    for (var entry : mapping.getValue()) {
      var key = new Setting(file, entry.getKeyNode());
      if (!key.text().matches(keyPattern)) {
        throw key.error("Invalid key `" + key.text() + "`", "expected " + description);
      }
      if (entries.put(key.text(), new Setting(file, entry.getValueNode())) != null) {
        throw key.error("Duplicate key `" + key.text() + "`", "already set above");
      }
    }
    return entries;
  }

  PracticeException expected(String what) {
    return error("Invalid value", "expected " + what);
  }

  PracticeException error(String title, String label) {
    return error(file, node.getStartMark(), node.getEndMark(), title, label);
  }

  private static PracticeException error(SourceFile file, Mark start, Mark end, String title, String label) {
    var span = new Span(file, file.text().offsetByCodePoints(0, start.getIndex()),
        file.text().offsetByCodePoints(0, end.getIndex()));
    return new PracticeException(
        Diagnostic.error(Code.PRACTICE, title, span, label)
            .help("playbooks/docs/practice-clusters.md describes this file."));
  }
}

package dev.upg.cli.files;

import dev.upg.inventory.Vaulted;
import dev.upg.inventory.YamlDocument;
import dev.upg.inventory.vault.VaultFailure;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.inventory.vault.VaultText;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.YamlProblem;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Values of parameters from a YAML or JSON file: a mapping of names to values. Values stay as written, since the type of the
 * parameter says what they are: {@code version: 2.10} is the version 2.10, not the number 2.1. Only {@code null} and {@code ~} are no
 * text, but null. The file, or a value, may be encrypted by Ansible Vault, as for {@code ansible-playbook -e @FILE}.
 */
public record SettingsFile(SourceFile file, VaultKeys keys, Diagnostics diagnostics) {
  public static Map<String, Object> read(Path path, Path directory, VaultKeys keys, Diagnostics diagnostics) {
    var read = SourceFiles.read(path, directory, diagnostics);
    if (read.isEmpty()) {
      return Map.of();
    }
    var text = read.get().text();
    if (text.startsWith(VaultText.HEADER)) {
      return encrypted(read.get(), keys, diagnostics);
    }
    return new SettingsFile(new SourceFile(read.get().name(), text, true), keys, diagnostics).values();
  }

  /** Nothing of what it holds is shown, wrong or right. */
  private static Map<String, Object> encrypted(SourceFile file, VaultKeys keys, Diagnostics diagnostics) {
    try {
      var wrong = new Diagnostics();
      var opened = new SourceFile(file.name(), keys.open(VaultText.parse(file.text())), true);
      var values = new SettingsFile(opened, keys, wrong).values();
      if (wrong.hasErrors()) {
        throw new VaultFailure("expected a mapping of names to values; check it with `ansible-vault view "
            + file.name() + "`");
      }
      values.replaceAll((name, value) -> Vaulted.all(value));
      return values;
    } catch (VaultFailure e) {
      diagnostics.add(Diagnostic.error(Code.BAD_PARAMETER, "Can't read `" + file.name() + "`", new Span(file, 0,
          VaultText.HEADER.length()), "encrypted by Ansible Vault").note(e.getMessage()));
      return Map.of();
    }
  }

  private Map<String, Object> values() {
    var result = new LinkedHashMap<String, Object>();
    try {
      var root = YamlDocument.compose(file.text()).orElse(null);
      if (root instanceof MappingNode mapping) {
        result.putAll(mapping(mapping));
        var names = new HashSet<String>();
        for (var entry : mapping.getValue()) {
          var name = name(entry.getKeyNode());
          if (!names.add(name)) {
            report("`" + name + "` is set twice", entry.getKeyNode().getStartMark(), "set again here");
          }
        }
      } else if (root != null) {
        report("A parameter file must map names to values", root.getStartMark(), "expected `name: value`");
      }
    } catch (MarkedYAMLException e) {
      report("Invalid YAML or JSON", e.getProblemMark(), YamlProblem.of(e).label());
    } catch (ReaderException e) {
      report("Invalid YAML or JSON", Math.min(e.getPosition(), file.text().length()), "a control character");
    } catch (YAMLException e) {
      report("Invalid YAML or JSON", 0, e.getMessage());
    }
    return result;
  }

  private Object value(Node node) {
    if (node.isTwoStepsConstruction()) {
      report("A value contains itself", node.getStartMark(), "an alias inside its own anchor");
      return null;
    }
    return switch (node) {
      case SequenceNode list -> list.getValue().stream().map(this::value).toList();
      case MappingNode mapping -> mapping(mapping);
      case ScalarNode scalar when Vaulted.TAGS.contains(node.getTag().getValue()) ->
        new Vaulted(scalar.getValue(), keys);
      default -> isNull(node) ? null : ((ScalarNode) node).getValue();
    };
  }

  /** Where nothing is written at all, that is an empty text. */
  private static boolean isNull(Node node) {
    return node.getTag().equals(Tag.NULL) && !((ScalarNode) node).getValue().isEmpty();
  }

  private String name(Node key) {
    return key instanceof ScalarNode scalar ? scalar.getValue() : String.valueOf(value(key));
  }

  private Map<String, Object> mapping(MappingNode mapping) {
    var result = new LinkedHashMap<String, Object>();
    for (var entry : mapping.getValue()) {
      var value = value(entry.getValueNode());
      var merged = value instanceof List<?> list ? list : Collections.singletonList(value);
      if (entry.getKeyNode().getTag().equals(Tag.MERGE) && merged.stream().allMatch(Map.class::isInstance)) {
        merged.stream().flatMap(map -> ((Map<?, ?>) map).entrySet().stream())
            .filter(one -> !result.containsKey(one.getKey()))
            .forEach(one -> result.put(one.getKey().toString(), one.getValue()));
      } else {
        result.put(name(entry.getKeyNode()), value);
      }
    }
    return result;
  }

  private void report(String title, Mark mark, String label) {
    int line = Math.min(mark.getLine() + 1, file.lineCount());
    report(title, Math.min(file.lineStart(line) + mark.getColumn(), file.text().length()), label);
  }

  private void report(String title, int start, String label) {
    diagnostics.add(Diagnostic.error(Code.BAD_PARAMETER, title, new Span(file, start, start), label));
  }
}

package dev.upg.inventory;

import dev.upg.inventory.YamlText.Entry;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Turns YAML nodes into variables. */
final class YamlValues {
  private static final Set<String> PLAIN_TAGS = Set.of("!unsafe", "!");
  /** What {@code ansible-inventory --list} writes for the tag. */
  private static final String VAULT_KEY = "__ansible_vault";

  private final YamlText text;
  private final VaultKeys keys;
  private final Set<Node> open = Collections.newSetFromMap(new IdentityHashMap<>());

  /** @param keys for what is encrypted */
  YamlValues(YamlText text, VaultKeys keys) {
    this.text = text;
    this.keys = keys;
  }

  /** The variables of a mapping. */
  Map<String, Setting> settings(MappingNode mapping) {
    var settings = new LinkedHashMap<String, Setting>();
    text.entries(mapping, true).forEach((name, entry) -> settings.put(name, setting(entry)));
    return settings;
  }

  private Setting setting(Entry entry) {
    var at = text.span(entry);
    var problem = new Problem(entry.name(), at);
    var value = Optional.ofNullable(value(entry.value(), problem));
    return new Setting(entry.name(), value, at,
        problem.found().or(() -> isUnsafe(entry.value()) ? Optional.empty() : Unusable.in(entry.name(), value, at)));
  }

  private static boolean isUnsafe(Node node) {
    return node.getTag().getValue().equals("!unsafe") || withoutUnsafe(node) != node;
  }

  /** {@code ansible-inventory --list} writes a string that is no template as a mapping. */
  static Node withoutUnsafe(Node node) {
    return node instanceof MappingNode mapping && mapping.getValue().size() == 1
        && YamlText.scalar(mapping.getValue().getFirst().getKeyNode()).equals(Optional.of("__ansible_unsafe"))
            ? mapping.getValue().getFirst().getValueNode()
            : node;
  }

  /** The first thing in a value that can't be used. */
  private static final class Problem {
    private final String name;
    private final Span at;
    private Diagnostic first;

    Problem(String name, Span at) {
      this.name = name;
      this.at = at;
    }

    void tag(Tag tag) {
      if (first == null) {
        first = Unusable.unknownTag(name, tag.getValue(), at);
      }
    }

    Optional<Diagnostic> found() {
      return Optional.ofNullable(first);
    }
  }

  /** Null for YAML's null. */
  private Object value(Node node, Problem problem) {
    if (!open.add(node)) {
      text.report(problem.at, "`" + problem.name + "` contains itself", "an alias inside its own anchor",
          "Replace the alias with its content.");
      return null;
    }
    var tag = node.getTag();
    if (Vaulted.TAGS.contains(tag.getValue()) && node instanceof ScalarNode scalar) {
      open.remove(node);
      return new Vaulted(scalar.getValue(), keys);
    }
    if (tag.getValue().startsWith("!") && !PLAIN_TAGS.contains(tag.getValue())) {
      problem.tag(tag);
    }
    var value = switch (withoutUnsafe(node)) {
      case ScalarNode scalar -> scalar(scalar);
      case SequenceNode list -> list(list, problem);
      case MappingNode mapping -> map(mapping, problem);
      default -> null;
    };
    open.remove(node);
    return value;
  }

  private Object scalar(ScalarNode scalar) {
    var value = YamlScalar.value(scalar.getTag(), scalar.getValue());
    return value instanceof String string && open.stream().noneMatch(YamlValues::isUnsafe)
        ? Template.orText(string)
        : Numeral.of(value, scalar.getValue());
  }

  private Object list(SequenceNode list, Problem problem) {
    var items = new ArrayList<Object>();
    list.getValue().forEach(item -> items.add(value(item, problem)));
    return Collections.unmodifiableList(items);
  }

  private Object map(MappingNode mapping, Problem problem) {
    var map = new LinkedHashMap<String, Object>();
    text.entries(mapping, true).forEach((name, entry) -> map.put(name, value(entry.value(), problem)));
    return map.size() == 1 && map.get(VAULT_KEY) instanceof String encrypted
        ? new Vaulted(encrypted, keys)
        : Collections.unmodifiableMap(map);
  }
}

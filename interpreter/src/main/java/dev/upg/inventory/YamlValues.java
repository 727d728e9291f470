package dev.upg.inventory;

import dev.upg.inventory.YamlText.Entry;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.source.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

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

  /** The variable that is being read, and the unknown tags in its value. */
  private record Reading(String name, Span at, List<String> unknownTags) {}

  private Setting setting(Entry entry) {
    var at = text.span(entry);
    var reading = new Reading(entry.name(), at, new ArrayList<>());
    var value = Optional.ofNullable(value(entry.value(), reading));
    var tag = reading.unknownTags.stream().findFirst().map(first -> Unusable.unknownTag(entry.name(), first, at));
    return new Setting(entry.name(), value, at,
        tag.or(() -> isUnsafe(entry.value()) ? Optional.empty() : Unusable.in(entry.name(), value, at)));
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

  /** Null for YAML's null. */
  private Object value(Node node, Reading reading) {
    if (Vaulted.TAGS.contains(node.getTag().getValue()) && node instanceof ScalarNode scalar) {
      return new Vaulted(scalar.getValue(), keys);
    }
    if (!open.add(node)) {
      text.report(reading.at, "`" + reading.name + "` contains itself", "an alias inside its own anchor",
          "Replace the alias with its content.");
      return null;
    }
    var tag = node.getTag();
    if (tag.getValue().startsWith("!") && !PLAIN_TAGS.contains(tag.getValue())) {
      reading.unknownTags.add(tag.getValue());
    }
    var value = switch (withoutUnsafe(node)) {
      case ScalarNode scalar -> scalar(scalar);
      case SequenceNode list -> list.getValue().stream().map(item -> value(item, reading)).toList();
      case MappingNode mapping -> map(mapping, reading);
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

  private Object map(MappingNode mapping, Reading reading) {
    var map = new LinkedHashMap<String, Object>();
    text.entries(mapping, true).forEach((name, entry) -> map.put(name, value(entry.value(), reading)));
    return map.size() == 1 && map.get(VAULT_KEY) instanceof String encrypted
        ? new Vaulted(encrypted, keys)
        : Collections.unmodifiableMap(map);
  }
}

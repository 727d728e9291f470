package dev.upg.inventory;

import dev.upg.inventory.YamlText.Entry;
import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * The form that {@code ansible-inventory --list} and inventory programs print: groups with lists of names, the hosts'
 * variables in {@code _meta.hostvars}.
 */
record ListReader(YamlText text, YamlValues values, Draft draft) {
  void read(Map<String, Entry> groups) {
    groups.values().stream().filter(entry -> !entry.name().equals("_meta")).forEach(this::group);
    var meta = groups.get("_meta").value() instanceof MappingNode mapping
        ? text.entries(mapping, false)
        : Map.<String, Entry>of();
    if (meta.get("hostvars") instanceof Entry entry && entry.value() instanceof MappingNode hosts) {
      text.entries(hosts, false).values().forEach(this::variables);
    } else {
      text.report(text.span(groups.get("_meta").key()), "`_meta` has no `hostvars`", "expected the hosts' variables",
          "Export the inventory again: `ansible-inventory -i INVENTORY --list > hosts.json`.");
    }
  }

  private void group(Entry entry) {
    var group = draft.group(entry.name());
    if (entry.value() instanceof SequenceNode hosts) {
      hosts(group, hosts);
      return;
    }
    if (!(entry.value() instanceof MappingNode body)) {
      wrong(entry.value(), "The group `" + entry.name() + "` must be a mapping",
          "a mapping with `hosts` or `children`");
      return;
    }
    var sections = text.entries(body, false);
    if (sections.get("hosts") instanceof Entry hosts) {
      hosts(group, hosts.value());
    }
    if (sections.get("children") instanceof Entry children) {
      names(children.value(), (name, at) -> draft.nest(group, draft.group(name), at));
    }
    if (sections.get("vars") instanceof Entry vars && vars.value() instanceof MappingNode mapping) {
      settings(mapping).forEach(setting -> draft.set(group, setting));
    }
  }

  private void hosts(DraftGroup group, Node hosts) {
    names(hosts, (name, at) -> group.add(node(name, at)));
  }

  private DraftNode node(String name, Span at) {
    if (name.equals(Value.NodeRef.THIS_MACHINE)) {
      text.report(at, "A host can't be called `" + name + "`", "this is the name of `this_machine()`",
          "Rename the host.");
    }
    return draft.node(name, at);
  }

  private void variables(Entry host) {
    if (host.value() instanceof MappingNode mapping) {
      node(host.name(), text.span(host.key())).settings.addAll(settings(mapping));
    } else {
      wrong(host.value(), "Invalid variables for `" + host.name() + "`", "a mapping");
    }
  }

  /** An export has lost the spelling of its numbers: {@code 3.1} may have been {@code 3.10}. */
  private List<Setting> settings(MappingNode mapping) {
    return values.settings(mapping).values().stream()
        .map(one -> new Setting(one.name(), one.value().map(Numeral::unspelled), one.origin(), one.problem())).toList();
  }

  private void names(Node node, BiConsumer<String, Span> each) {
    if (node instanceof SequenceNode list
        && list.getValue().stream().map(YamlValues::withoutUnsafe).allMatch(ScalarNode.class::isInstance)) {
      list.getValue().stream().map(YamlValues::withoutUnsafe)
          .forEach(name -> each.accept(((ScalarNode) name).getValue(), text.span(name)));
    } else {
      wrong(node, "Invalid `hosts` or `children` in an exported inventory", "a list of names");
    }
  }

  private void wrong(Node node, String title, String wanted) {
    text.report(text.firstLine(text.span(node)), title, "expected " + wanted + ", found " + YamlReader.kind(node),
        "Export the inventory again: `ansible-inventory -i INVENTORY --list > hosts.json`.");
  }
}

package dev.upg.inventory;

import dev.upg.inventory.YamlText.Entry;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads one file of Ansible's YAML form, or the JSON that {@code ansible-inventory --list} prints, into a draft. */
final class YamlReader {
  /** {@code [name]}: in YAML a list of one, which no inventory is. */
  private static final Pattern INI_SECTION = Pattern.compile("\\[[^:,\\[\\]{\"'\\s]+(:\\w+)?]\\s*(#.*)?");
  private static final List<String> SECTIONS = List.of("hosts", "children", "vars");

  private final Draft draft;
  private final YamlText text;
  private final YamlValues values;
  private final SourceFile file;
  private final Deque<Node> open = new ArrayDeque<>();
  private int bodies;

  YamlReader(SourceFile file, Draft draft) {
    this.file = file;
    this.draft = draft;
    this.text = new YamlText(file, draft.diagnostics);
    this.values = new YamlValues(text, draft.keys);
  }

  void read() {
    if (INI_SECTION.matcher(InventoryFile.firstLine(file)).matches()) {
      int start = file.text().indexOf('[');
      text.report(text.firstLine(new Span(file, start, file.text().length())),
          "`" + file.name() + "` contains INI, not YAML",
          "an INI section header",
          "Remove `" + file.name().substring(file.name().lastIndexOf('.')) + "` from the file name.");
      return;
    }
    text.root().ifPresent(root -> {
      if (!(root instanceof MappingNode mapping)) {
        text.report(text.firstLine(text.span(root)), "An inventory must be a mapping of groups", "found " + kind(root),
            "Start with `all:`, with `hosts:` and `children:` below it.");
        return;
      }
      var groups = text.entries(mapping, false);
      if (groups.get("_meta") != null) {
        new ListReader(text, values, draft).read(groups);
      } else {
        groups.values().forEach(entry -> group(entry, Optional.empty()));
      }
    });
  }

  private void group(Entry entry, Optional<DraftGroup> parent) {
    var at = text.span(entry.key());
    if (open.size() > Draft.MAX_DEPTH || ++bodies > Draft.MAX_NODES) {
      text.report(at, "Too many nested groups",
          "an alias (`*name`) includes them repeatedly",
          "Define each group once.");
      return;
    }
    if (entry.name().isBlank()) {
      text.report(at, "A group needs a name", "the name is empty", "Write a name before `:`.");
      return;
    }
    if (open.stream().anyMatch(above -> above == entry.value())) {
      text.report(at, "The group `" + entry.name() + "` contains itself", "an alias inside its own anchor",
          "Replace the alias with its content.");
      return;
    }
    var group = draft.group(entry.name());
    parent.ifPresent(above -> draft.nest(above, group, at));
    var body = text.mapping(entry.value(), "The group `" + entry.name() + "`",
        "Add `hosts:`, `children:` or `vars:` below `" + entry.name() + ":`.");
    if (body.isPresent()) {
      open.push(body.get());
      text.entries(body.get(), false).values().forEach(section -> section(group, section));
      open.pop();
    }
  }

  private void section(DraftGroup group, Entry section) {
    switch (section.name()) {
      case "hosts" -> entries(group, section).forEach(entry -> host(group, entry));
      case "children" -> entries(group, section).forEach(entry -> group(entry, Optional.of(group)));
      case "vars" -> text
          .mapping(section.value(), "`vars` of `" + group.name + "`", "Write each variable as `name: value`.")
          .ifPresent(mapping -> values.settings(mapping).values().forEach(setting -> draft.set(group, setting)));
      default -> text.report(text.span(section.key()),
          "Unknown key `" + section.name() + "` in the group `" + group.name + "`",
          Spelling.label(section.name(), SECTIONS, "expected `hosts`, `children` or `vars`"),
          "Put hosts below `hosts:`, groups below `children:`, variables below `vars:`.");
    }
  }

  /** The entries of {@code hosts:} or {@code children:}; a single name may stand there as it is. */
  private Collection<Entry> entries(DraftGroup group, Entry section) {
    var body = section.value();
    if (body instanceof ScalarNode single && !YamlText.isNull(body)) {
      var nothing = new ScalarNode(Tag.NULL, "", body.getStartMark(), body.getEndMark(), ScalarStyle.PLAIN);
      return List.of(new Entry(single.getValue(), body, nothing));
    }
    return text.mapping(body, "`" + section.name() + "` of `" + group.name + "`",
        "Write each entry as `name:`, without a leading `-`.").map(mapping -> text.entries(mapping, false).values())
        .orElse(List.of());
  }

  private void host(DraftGroup group, Entry entry) {
    var at = text.span(entry.key());
    var pattern = HostPattern.parse(entry.name(), at, draft);
    var settings = text.mapping(entry.value(), "The variables of `" + entry.name() + "`",
        "Write each variable on its own line as `name: value`.").map(values::settings).orElse(Map.of());
    pattern.ifPresent(hosts -> draft.hosts(group, hosts, settings, at));
  }

  static String kind(Node node) {
    return switch (node) {
      case MappingNode mapping -> "a mapping";
      case SequenceNode list -> "a list";
      default -> YamlText.isNull(node) ? "nothing" : "a single value";
    };
  }
}

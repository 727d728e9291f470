package dev.upg.inventory;

import dev.upg.inventory.YamlText.Entry;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Reads one file of Ansible's YAML form, or the JSON that {@code ansible-inventory --list} prints, into a draft. */
final class YamlReader {
  /** {@code [name]}: in YAML a list of one, which no inventory is. */
  private static final Pattern INI_SECTION = Pattern.compile("\\[[^:,\\[\\]{\"'\\s]+(:\\w+)?]\\s*(#.*)?");
  private static final List<String> SECTIONS = List.of("hosts", "children", "vars");

  private final Draft draft;
  private final Diagnostics diagnostics;
  private final YamlText text;
  private final YamlValues values;
  private final SourceFile file;
  private final Deque<Node> open = new ArrayDeque<>();
  private int bodies;

  YamlReader(SourceFile file, Draft draft, Diagnostics diagnostics) {
    this.file = file;
    this.draft = draft;
    this.diagnostics = diagnostics;
    this.text = new YamlText(file, diagnostics);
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
    if (YamlText.isNull(entry.value())) {
      return;
    }
    if (!(entry.value() instanceof MappingNode mapping)) {
      text.report(text.firstLine(text.span(entry.value())), "The group `" + entry.name() + "` must be a mapping",
          "found " + kind(entry.value()), "Add `hosts:`, `children:` or `vars:` below `" + entry.name() + ":`.");
      return;
    }
    open.push(mapping);
    text.entries(mapping, false).values().forEach(section -> section(group, section));
    open.pop();
  }

  private void section(DraftGroup group, Entry section) {
    if (!SECTIONS.contains(section.name())) {
      text.report(text.span(section.key()), "Unknown key `" + section.name() + "` in the group `" + group.name + "`",
          Spelling.label(section.name(), SECTIONS, "expected `hosts`, `children` or `vars`"),
          "Put hosts below `hosts:`, groups below `children:`, variables below `vars:`.");
      return;
    }
    for (var entry : bodyOf(group, section).values()) {
      if (section.name().equals("hosts")) {
        host(group, entry);
      } else {
        group(entry, Optional.of(group));
      }
    }
    if (section.name().equals("vars") && section.value() instanceof MappingNode mapping) {
      values.settings(mapping).values().forEach(setting -> draft.set(group, setting));
    }
  }

  /** The entries of {@code hosts:} or {@code children:}; a single name may stand there as it is. */
  private Map<String, Entry> bodyOf(DraftGroup group, Entry section) {
    var body = section.value();
    if (body instanceof MappingNode mapping) {
      return section.name().equals("vars") ? Map.of() : text.entries(mapping, false);
    }
    if (YamlText.isNull(body)) {
      return Map.of();
    }
    var single = YamlText.scalar(body);
    if (single.isPresent() && !section.name().equals("vars")) {
      var nothing = new org.yaml.snakeyaml.nodes.ScalarNode(org.yaml.snakeyaml.nodes.Tag.NULL, "", body.getStartMark(),
          body.getEndMark(), org.yaml.snakeyaml.DumperOptions.ScalarStyle.PLAIN);
      return Map.of(single.get(), new Entry(single.get(), body, nothing));
    }
    text.report(text.firstLine(text.span(body)),
        "`" + section.name() + "` of `" + group.name + "` must be a mapping",
        "found " + kind(body), section.name().equals("vars")
            ? "Write each variable as `name: value`."
            : "Write each entry as `name:`, without a leading `-`.");
    return Map.of();
  }

  private void host(DraftGroup group, Entry entry) {
    var at = text.span(entry.key());
    var pattern = HostPattern.parse(entry.name(), at, diagnostics);
    var settings = new LinkedHashMap<String, Setting>();
    if (entry.value() instanceof MappingNode mapping) {
      settings.putAll(values.settings(mapping));
    } else if (!YamlText.isNull(entry.value())) {
      text.report(text.firstLine(text.span(entry.value())),
          "The variables of `" + entry.name() + "` must be a mapping",
          "found " + kind(entry.value()), "Write each variable on its own line as `name: value`.");
    }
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

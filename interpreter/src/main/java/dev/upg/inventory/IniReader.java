package dev.upg.inventory;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads one file of Ansible's INI form into a draft. Each wrong line gets its report; the others are read. */
final class IniReader {
  private static final Pattern SECTION = Pattern.compile("\\[([^:\\]\\s]+)(?::(\\w+))?]\\s*(?:#.*)?");
  private static final Pattern GROUP_NAME = Pattern.compile("([^:\\]\\s]+)\\s*(?:#.*)?");

  private enum Kind {
    HOSTS, CHILDREN, VARS
  }

  /** A line of {@code [parent:children]}. */
  private record Child(DraftGroup parent, String name, Span at) {}

  private final SourceFile file;
  private final Draft draft;
  private final Map<String, Span> declared = new LinkedHashMap<>();
  private final Map<String, Span> onlyVars = new LinkedHashMap<>();
  private final List<Child> children = new ArrayList<>();
  private DraftGroup group;
  private Kind kind = Kind.HOSTS;

  IniReader(SourceFile file, Draft draft) {
    this.file = file;
    this.draft = draft;
    this.group = draft.group(Draft.UNGROUPED);
  }

  void read() {
    var before = List.copyOf(draft.groups.keySet());
    for (int number = 1; number <= file.lineCount(); number++) {
      var raw = file.lineText(number);
      var line = raw.strip();
      if (line.isEmpty() || line.charAt(0) == '#' || line.charAt(0) == ';') {
        continue;
      }
      int start = file.lineStart(number) + raw.indexOf(line.charAt(0));
      var at = new Span(file, start, start + line.length());
      if (isSection(line)) {
        section(line, at);
        continue;
      }
      switch (kind) {
        case HOSTS -> host(line, at);
        case VARS -> variable(line, at);
        case CHILDREN -> child(line, at);
      }
    }
    for (var child : children) {
      if (!before.contains(child.name) && !declared.containsKey(child.name)) {
        draft.report(child.at, "The group `" + child.name + "` is not defined",
            Spelling.label(child.name, declared.keySet(), "no such section in this file"),
            "Add a section `[" + child.name + "]`, or remove this line.");
      }
    }
    onlyVars.forEach((name, at) -> {
      if (!before.contains(name) && !declared.containsKey(name)
          && children.stream().noneMatch(child -> child.name.equals(name))) {
        draft.report(at, "`[" + name + ":vars]` refers to an undefined group",
            Spelling.label(name, declared.keySet(), "no section `[" + name + "]`"),
            "Add a section `[" + name + "]` with its hosts, or remove this one.");
      }
    });
  }

  /** A host line may begin with a range: {@code [a:c].example.com}. */
  private static boolean isSection(String line) {
    return line.startsWith("[") && (SECTION.matcher(line).matches() || line.endsWith("]") || line.indexOf(']') < 0);
  }

  private void section(String line, Span at) {
    var match = SECTION.matcher(line);
    if (!match.matches()) {
      guess(line, at);
      draft.report(at, "Invalid section header `" + line + "`",
          line.indexOf(']') < 0
              ? "no closing `]`"
              : "expected a name without spaces, or `name:children`, or `name:vars`",
          "Write `[group]`, `[group:children]` or `[group:vars]`.");
      return;
    }
    var name = match.group(1);
    var type = match.group(2) == null ? "hosts" : match.group(2);
    kind = type.startsWith("v") ? Kind.VARS : type.startsWith("c") ? Kind.CHILDREN : Kind.HOSTS;
    if (!type.matches("hosts|children|vars")) {
      draft.report(span(at, match.start(2), match.end(2)), "Unknown section type `" + type + "`",
          "expected `children` or `vars`", "Write `[" + name + "]` for hosts, `[" + name + ":children]` for groups, `["
              + name + ":vars]` for variables.");
    }
    group = draft.group(name);
    if (kind == Kind.VARS) {
      onlyVars.putIfAbsent(name, at);
    } else {
      declare(name, at);
    }
  }

  /**
   * Children that were named before their section join their parents with it, as in Ansible: so the order of a group's
   * children is that of their sections, unless these come first.
   */
  private void declare(String name, Span at) {
    if (declared.putIfAbsent(name, at) == null) {
      children.stream().filter(child -> child.name.equals(name))
          .forEach(child -> draft.nest(child.parent, draft.group(name), child.at));
    }
  }

  /** After a wrong header: takes the likely section, so that its lines are checked too and nothing is told twice. */
  private void guess(String line, Span at) {
    var name = line.replaceAll("[\\[\\]]", "").replaceAll("[:\\s].*", "");
    group = draft.group(name.isEmpty() ? Draft.UNGROUPED : name);
    declare(group.name, at);
    kind = line.contains(":vars") ? Kind.VARS : line.contains(":children") ? Kind.CHILDREN : Kind.HOSTS;
  }

  private void host(String line, Span at) {
    var split = ShellWords.split(line);
    if (split.unclosed().isPresent()) {
      int place = at.start() + split.unclosed().get();
      boolean quote = file.text().charAt(place) != '\\';
      draft.report(new Span(file, place, place + 1), quote ? "Unclosed quote" : "Backslash at the end of the line",
          quote ? "opened here and not closed on this line" : "nothing to escape",
          quote
              ? "Close the quote. To include a quote in a value, wrap the value in the other kind of quotes."
              : "Write `\\\\` for a backslash, or put the value in single quotes.");
      return;
    }
    split.cutAt().ifPresent(cut -> draft.diagnostics.add(Diagnostic
        .warning(Code.INVENTORY_SYNTAX, "`#` starts a comment in the middle of a word",
            new Span(file, at.start() + cut, at.end()), "ignored as a comment, as in Ansible")
        .help("Quote a value that contains `#`, or add a space before the comment.")));
    var words = split.words();
    if (words.isEmpty()) {
      return;
    }
    var first = words.getFirst();
    var firstSpan = span(at, first.start(), first.end());
    if (first.valueStart() >= 0 && words.size() == 1) {
      draft.report(firstSpan, "`" + first.text() + "` is not a host", "expected a host name",
          "Write variables after a host, or in a section `[" + group.name + ":vars]`.");
      return;
    }
    var pattern = HostPattern.parse(first.text(), firstSpan, draft);
    var settings = new LinkedHashMap<String, Setting>();
    for (var word : words.subList(1, words.size())) {
      int equals = word.text().indexOf('=');
      if (equals < 1) {
        draft.report(span(at, word.start(), word.end()), "Invalid host variable `" + word.text() + "`",
            equals == 0 ? "no name before `=`" : "expected `key=value`",
            "Write one host per line, followed by `key=value` pairs with no spaces around `=`.");
        continue;
      }
      var name = word.text().substring(0, equals);
      int valueStart = word.valueStart() < 0 || word.valueStart() == word.end() ? word.start() : word.valueStart();
      var value = PythonLiteral.valueOrText(word.text().substring(equals + 1));
      settings.put(name, Setting.of(name, value, span(at, valueStart, word.end())));
    }
    pattern.ifPresent(hosts -> draft.hosts(group, hosts, settings, firstSpan));
  }

  private void variable(String line, Span at) {
    int equals = line.indexOf('=');
    var name = equals < 0 ? "" : line.substring(0, equals).strip();
    if (name.isEmpty() || name.chars().anyMatch(Character::isWhitespace)) {
      draft.report(at, "Expected `key=value` in `[" + group.name + ":vars]`",
          equals < 0 ? "no `=`" : name.isEmpty() ? "no name before `=`" : "the name contains a space",
          "Write one `key=value` per line. Hosts belong in `[" + group.name + "]`.");
      return;
    }
    var value = line.substring(equals + 1).strip();
    int start = line.length() - value.length();
    var origin = value.isEmpty() ? at : span(at, start, line.length());
    draft.set(group, Setting.of(name, PythonLiteral.valueOrText(value), origin));
  }

  private void child(String line, Span at) {
    var match = GROUP_NAME.matcher(line);
    if (!match.matches()) {
      draft.report(at, "Invalid group name `" + line + "`", "expected one name",
          "In `[" + group.name + ":children]`, write one group per line, without variables.");
      return;
    }
    var child = new Child(group, match.group(1), span(at, 0, match.end(1)));
    if (draft.groups.containsKey(child.name)) {
      draft.nest(group, draft.group(child.name), child.at);
    }
    children.add(child);
  }

  private Span span(Span line, int start, int end) {
    return new Span(file, line.start() + start, line.start() + end);
  }
}

package dev.upg.cli.linting;

import dev.upg.cli.files.SourceFiles;
import dev.upg.inventory.Values;
import dev.upg.inventory.YamlDocument;
import dev.upg.language.command.CommandTable;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.diagnostic.YamlProblem;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.rule.Rules;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Reads {@code .upg-lint.yml}, and tells each mistake where it stands. */
public record LintConfigFile(SourceFile file, Diagnostics diagnostics) {
  private static final Set<Code> KNOWN = Rules.ALL.stream().map(Rule::code).collect(Collectors.toSet());
  private static final List<String> SETTINGS = List.of("profile", "strict", "stop-run", "max-warnings", "rules",
      "paths", "commands");

  /** @return usable only when {@code diagnostics} has no errors after */
  public static LintConfig read(Path path, Path directory, Diagnostics diagnostics) {
    var folder = Optional.ofNullable(directory.resolve(path).toAbsolutePath().getParent()).orElse(directory);
    return SourceFiles.read(path, directory, diagnostics)
        .map(file -> new LintConfigFile(file, diagnostics).config(folder)).orElse(LintConfig.NONE);
  }

  private LintConfig config(Path folder) {
    try {
      var all = YamlDocument.compose(file.text()).map(root -> mapping(root, SETTINGS)).orElse(Map.of());
      return new LintConfig(folder, Optional.ofNullable(all.get("profile")).flatMap(this::profile),
          isTrue(all, "strict"),
          isTrue(all, "stop-run"),
          Optional.ofNullable(all.get("max-warnings")).flatMap(this::number),
          Optional.ofNullable(all.get("rules")).map(this::rules).orElse(Map.of()),
          Optional.ofNullable(all.get("paths")).map(this::paths).orElse(List.of()),
          Optional.ofNullable(all.get("commands")).map(this::commands).orElse(CommandTable.BUILT_IN));
    } catch (MarkedYAMLException e) {
      report("Invalid YAML", e.getProblemMark(), YamlProblem.of(e).label(), YamlProblem.of(e).help());
      return LintConfig.NONE;
    } catch (YAMLException e) {
      diagnostics.add(Diagnostic.error(Code.LINT_SETTINGS, "Invalid YAML", new Span(file, 0, 0), e.getMessage()));
      return LintConfig.NONE;
    }
  }

  private CommandTable commands(Node node) {
    var traits = Trait.configurable();
    var names = traits.stream().map(Trait::word).toList();
    var patterns = new HashMap<Trait, List<String>>();
    mapping(node, names).forEach((name, value) -> {
      var trait = traits.get(names.indexOf(name));
      var items = value instanceof SequenceNode list ? list.getValue() : List.of(value);
      for (var item : items) {
        var mistake = item instanceof ScalarNode
            ? CommandTable.mistake(trait, text(item))
            : Optional.of("expected a text");
        mistake.ifPresent(
            label -> report("Invalid command pattern", item, label, "`upg explain settings` describes the patterns."));
      }
      patterns.put(trait, items.stream().map(LintConfigFile::text).toList());
    });
    return new CommandTable(patterns);
  }

  private List<LintConfig.PathRules> paths(Node node) {
    var paths = new ArrayList<LintConfig.PathRules>();
    if (!(node instanceof SequenceNode list)) {
      report("`paths` must be a list", node, "expected a list", "Write `- files: legacy/**`, with `rules:` below it.");
      return paths;
    }
    for (var item : list.getValue()) {
      var all = mapping(item, List.of("files", "profile", "rules"));
      if (all.get("files") == null) {
        report("This `paths` entry names no files", item, "`files` is missing", "Add `files: legacy/**`.");
      } else {
        glob(all.get("files")).ifPresent(glob -> paths.add(new LintConfig.PathRules(glob,
            Optional.ofNullable(all.get("profile")).flatMap(this::profile),
            Optional.ofNullable(all.get("rules")).map(this::rules).orElse(Map.of()))));
      }
    }
    return paths;
  }

  private Optional<PathMatcher> glob(Node node) {
    try {
      return Optional.of(FileSystems.getDefault().getPathMatcher("glob:" + text(node)));
    } catch (PatternSyntaxException e) {
      report("Invalid file pattern", node, e.getDescription(), "Use a glob, such as `legacy/**` or `*.upg`.");
      return Optional.empty();
    }
  }

  private Map<Code, Optional<Severity>> rules(Node node) {
    var rules = new HashMap<Code, Optional<Severity>>();
    if (!(node instanceof MappingNode mapping)) {
      report("`rules` must map rules to severities", node, "expected entries like `kill-9: error`", "");
      return rules;
    }
    for (var entry : mapping.getValue()) {
      var written = text(entry.getKeyNode());
      var rule = Rule.named(written, KNOWN);
      if (rule.isEmpty()) {
        report("Unknown rule `" + written + "`", entry.getKeyNode(),
            Spelling.label(written, KNOWN.stream().map(Code::word).toList(), "not a lint rule"),
            "`upg lint --rules` lists them.");
        continue;
      }
      var severity = entry.getValueNode();
      switch (text(severity)) {
        case "error" -> rules.put(rule.get(), Optional.of(Severity.ERROR));
        case "warning" -> rules.put(rule.get(), Optional.of(Severity.WARNING));
        case "off" -> rules.put(rule.get(), Optional.empty());
        default -> report("Unknown severity `" + text(severity) + "`", severity, "expected error, warning or off", "");
      }
    }
    return rules;
  }

  private Optional<Profile> profile(Node node) {
    var found = Profile.of(text(node));
    if (found.isEmpty()) {
      report("Unknown profile `" + text(node) + "`", node, "expected essential, standard, production or strict", "");
    }
    return found;
  }

  /** An invalid value counts as true, which is the safe reading. */
  private boolean isTrue(Map<String, Node> all, String key) {
    var node = all.get(key);
    if (node != null && Values.truth(text(node)).isEmpty()) {
      report("`" + key + "` must be true or false", node, "found `" + text(node) + "`", "");
    }
    return node != null && Values.truth(text(node)).orElse(true);
  }

  private Optional<Integer> number(Node node) {
    if (!text(node).matches("\\d{1,6}")) {
      report("`max-warnings` must be a number", node, "expected 0 or more", "");
      return Optional.empty();
    }
    return Optional.of(Integer.parseInt(text(node)));
  }

  private Map<String, Node> mapping(Node node, List<String> known) {
    var all = new LinkedHashMap<String, Node>();
    if (!(node instanceof MappingNode mapping)) {
      report("Settings must map names to values", node, "expected entries like `" + known.getFirst() + ": …`", "");
      return all;
    }
    for (var entry : mapping.getValue()) {
      var name = text(entry.getKeyNode());
      if (!known.contains(name)) {
        report("Unknown setting `" + name + "`", entry.getKeyNode(), Spelling.label(name, known, "not valid here"),
            "Valid settings: " + String.join(", ", known) + ".");
      } else if (all.putIfAbsent(name, entry.getValueNode()) != null) {
        report("`" + name + "` is set twice", entry.getKeyNode(), "set again here", "Remove one of them.");
      }
    }
    return all;
  }

  private static String text(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "…";
  }

  private void report(String title, Node node, String label, String help) {
    report(title, node.getStartMark(), label, help);
  }

  private void report(String title, Mark mark, String label, String help) {
    int line = Math.min(mark.getLine() + 1, file.lineCount());
    int start = Math.min(file.lineStart(line) + mark.getColumn(), file.text().length());
    int end = Math.max(start, Math.min(file.text().length(), file.lineStart(line) + file.lineText(line).stripTrailing()
        .length()));
    var error = Diagnostic.error(Code.LINT_SETTINGS, title, new Span(file, start, end), label);
    diagnostics.add(help.isEmpty() ? error : error.help(help));
  }
}

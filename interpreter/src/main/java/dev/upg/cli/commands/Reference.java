package dev.upg.cli.commands;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.source.Resources;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The section of the language reference for a keyword, and the page for a setting of lint. */
public final class Reference {
  /** By heading, the keywords that the section explains. */
  private static final Map<String, String> SECTIONS = Map.ofEntries(
      Map.entry("## File structure", "playbook module use param inventory group"),
      Map.entry("## Declarations", "fun action scope enter leave record"),
      Map.entry("## Commands", "remote probe as stdin timeout accept retry"),
      Map.entry("### Interfaces", "implements required optional"),
      Map.entry("### let", "let"),
      Map.entry("### env", "env"),
      Map.entry("### Type aliases", "type"),
      Map.entry("### Optional values", "none ?. ??"),
      Map.entry("### foreach", "foreach where order batch parallel apart spread stop unlimited"),
      Map.entry("### wait until", "wait until every times repeating"),
      Map.entry("### ensure", "ensure"),
      Map.entry("### require", "require"),
      Map.entry("### guard", "guard"),
      Map.entry("### with", "with"),
      Map.entry("### step", "step"),
      Map.entry("### try", "try rescue always"),
      Map.entry("### if", "if else"),
      Map.entry("### Other statements", "fail return say confirm pause"));
  private static final List<String> SETTINGS = List.of("settings", ".upg-lint.yml", "profile", "strict", "max-warnings",
      "rules", "paths");

  private Reference() {}

  public static Stream<String> words() {
    return Stream.concat(SECTIONS.values().stream().flatMap(words -> Stream.of(words.split(" "))), SETTINGS.stream())
        .sorted();
  }

  /** As text for a terminal. Of several words, as in {@code wait until}, the first counts. */
  public static Optional<String> about(String wanted) {
    var word = wanted.strip().split(" ")[0].toLowerCase(Locale.ROOT);
    var page = SETTINGS.contains(word)
        ? CodePages.page(Code.LINT_SETTINGS)
        : markdown(word);
    return page.map(CodePages::readable);
  }

  static Optional<String> markdown(String keyword) {
    return SECTIONS.entrySet().stream().filter(section -> List.of(section.getValue().split(" ")).contains(keyword))
        .findFirst().map(section -> section(section.getKey()));
  }

  /** With its subsections. In a code block, {@code ##} starts a comment, not a heading. */
  private static String section(String heading) {
    var end = "#{1," + heading.indexOf(' ') + "} .*";
    var text = new StringBuilder(heading).append('\n');
    boolean inCode = false;
    for (var line : Resources.text("/reference/README.md").lines()
        .dropWhile(one -> !one.equals(heading)).skip(1).toList()) {
      inCode ^= line.startsWith("```");
      if (!inCode && line.matches(end)) {
        break;
      }
      text.append(inCode ? line : line.replaceAll("\\[([^\\[\\]]+)]\\([^)]+\\)", "$1")).append('\n');
    }
    return text.toString();
  }
}

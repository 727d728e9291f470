package dev.upg.clusters.folder;

import dev.upg.language.diagnostic.Spelling;
import dev.upg.practice.PracticeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code $NAME} and <code>${NAME}</code> in {@code cluster.yml}; {@code $$} is a dollar sign. */
final class Variables {
  static final List<String> OF_HOSTS = List.of("HOST", "INDEX", "ADDRESS", "HOME", "PATH", "HOSTS", "ADDRESSES",
      "HOST_GROUPS", "PRACTICE", "SHARED", "AS_USER");
  static final List<String> OF_SOFTWARE = List.of("FROM", "TO", "FROM_DIR", "TO_DIR", "TO_ARCHIVE");
  static final String OF_TOOLS = "TOOLS_DIR";
  private static final Pattern REFERENCE = Pattern.compile("\\$(\\$|[A-Za-z_]\\w*|\\{\\w+})");

  private Variables() {}

  /** Returns the text, after checking that it only refers to known variables. */
  static String template(Setting setting, Set<String> known) throws PracticeException {
    for (var name : REFERENCE.matcher(setting.text()).results().map(Variables::name).toList()) {
      if (!name.equals("$") && !known.contains(name)) {
        throw setting.error("`$" + name + "` is not defined",
            Spelling.label(name, known, "write `$$" + name + "` to leave it to the shell"));
      }
    }
    return setting.text();
  }

  static String expand(String template, Map<String, String> values) {
    return REFERENCE.matcher(template)
        .replaceAll(match -> Matcher.quoteReplacement(name(match).equals("$") ? "$" : values.get(name(match))));
  }

  static Map<String, String> expand(Map<String, String> templates, Map<String, String> values) {
    var result = new LinkedHashMap<String, String>();
    templates.forEach((name, template) -> result.put(name, expand(template, values)));
    return result;
  }

  private static String name(MatchResult match) {
    return match.group(1).replaceAll("[{}]", "");
  }
}

package dev.upg.language.diagnostic;

import org.yaml.snakeyaml.error.MarkedYAMLException;

/** What YAML's parser found wrong, in words for people who write the file. */
public record YamlProblem(String label, String help) {
  public static YamlProblem of(MarkedYAMLException e) {
    var said = String.valueOf(e.getProblem());
    var context = String.valueOf(e.getContext());
    if (said.contains("TAB")) {
      return new YamlProblem("a tab", "Indent with spaces: YAML doesn't allow tabs.");
    }
    if (said.contains("mapping values are not allowed")) {
      return new YamlProblem("unexpected `:`",
          "Quote a value that contains `: `, or check the indentation of this line and the previous one.");
    }
    if (said.contains("could not find expected ':'")) {
      return new YamlProblem("the previous line has no `:`", "Write `name:` or `name: value`.");
    }
    if (said.contains("undefined alias")) {
      return new YamlProblem("this anchor is not defined",
          "Define it with `&name` above, or quote a value that starts with `*`.");
    }
    if (said.contains("unexpected end of stream") || said.contains("<stream end>")) {
      return new YamlProblem("unexpected end of file",
          "Close the quote or bracket opened above.");
    }
    if (context.contains("flow")) {
      return new YamlProblem("unexpected inside `[…]` or `{…}`",
          "Separate items with `,` and close the bracket. Quote a value that starts with `{` or `[`.");
    }
    if (said.contains("expected <block end>") || said.contains("sequence entries are not allowed")) {
      return new YamlProblem("doesn't line up with the lines above",
          "Check the indentation: all keys of a mapping must start in the same column.");
    }
    if (said.contains("cannot start any token")) {
      return new YamlProblem("an unquoted value can't start with this character", "Quote the value.");
    }
    if (said.contains("but found another document")) {
      return new YamlProblem("a second document starts here",
          "Use one document per file: remove this `---`.");
    }
    if (said.contains("recursive")) {
      return new YamlProblem("circular reference", "Replace the alias with its content.");
    }
    return new YamlProblem(said.contains("<") ? "unexpected here" : said,
        "Check the indentation and quotes near this line.");
  }
}

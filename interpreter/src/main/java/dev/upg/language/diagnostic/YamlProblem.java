package dev.upg.language.diagnostic;

import org.yaml.snakeyaml.error.MarkedYAMLException;

/** What YAML's parser found wrong, in words for people who write the file. */
public record YamlProblem(String label, String help) {
  public static YamlProblem of(MarkedYAMLException e) {
    return switch (String.valueOf(e.getProblem())) {
      case String said when said.contains("TAB") ->
        new YamlProblem("a tab", "Indent with spaces: YAML doesn't allow tabs.");
      case String said when said.contains("mapping values are not allowed") -> new YamlProblem("unexpected `:`",
          "Quote a value that contains `: `, or check the indentation of this line and the previous one.");
      case String said when said.contains("could not find expected ':'") ->
        new YamlProblem("the previous line has no `:`", "Write `name:` or `name: value`.");
      case String said when said.contains("undefined alias") -> new YamlProblem("this anchor is not defined",
          "Define it with `&name` above, or quote a value that starts with `*`.");
      case String said when said.contains("unexpected end of stream") || said.contains("<stream end>") ->
        new YamlProblem("unexpected end of file", "Close the quote or bracket opened above.");
      case String said when String.valueOf(e.getContext()).contains("flow") ->
        new YamlProblem("unexpected inside `[…]` or `{…}`",
            "Separate items with `,` and close the bracket. Quote a value that starts with `{` or `[`.");
      case String said when said.contains("expected <block end>")
          || said.contains("sequence entries are not allowed") ->
        new YamlProblem("doesn't line up with the lines above",
            "Check the indentation: all keys of a mapping must start in the same column.");
      case String said when said.contains("cannot start any token") ->
        new YamlProblem("an unquoted value can't start with this character", "Quote the value.");
      case String said when said.contains("but found another document") ->
        new YamlProblem("a second document starts here", "Use one document per file: remove this `---`.");
      case String said when said.contains("recursive") ->
        new YamlProblem("circular reference", "Replace the alias with its content.");
      case String said -> new YamlProblem(said.contains("<") ? "unexpected here" : said,
          "Check the indentation and quotes near this line.");
    };
  }
}

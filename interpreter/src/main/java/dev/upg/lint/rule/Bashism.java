package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.Script;
import dev.upg.language.command.Site;
import dev.upg.language.source.Span;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** What bash knows and the {@code sh} of many hosts doesn't: commands are run by {@code sh} where that can fail pipelines. */
final class Bashism {
  private static final Set<String> PROGRAMS = Set.of("source", "declare", "typeset", "shopt", "pushd", "popd", "let",
      "[[", "function", "mapfile", "readarray", "select", "disown");

  private record Form(Pattern pattern, String what) {}

  private static final List<Form> FORMS = List.of(new Form(Pattern.compile("<<<"), "a here-string"),
      new Form(Pattern.compile("(?<=\\s)[<>]\\("), "process substitution"),
      new Form(Pattern.compile("(?<![\\\\'\"$])\\$'"), "`$'…'` quoting"),
      new Form(Pattern.compile("\\$\\{[A-Za-z_][A-Za-z0-9_]*(//?|\\^\\^?|,,?|:\\d)"), "string manipulation in `${…}`"),
      new Form(Pattern.compile("\\$\\{?(RANDOM|BASH_[A-Z]+|PIPESTATUS|SECONDS|HOSTNAME)\\b"), "this variable"),
      new Form(Pattern.compile("(?<![\\w.])\\{\\d+\\.\\.\\d+}"), "brace expansion"),
      new Form(Pattern.compile("(?m)(^|[;\\s])[A-Za-z_][A-Za-z0-9_]*(\\+=|=\\()"), "an array or `+=`"));

  private Bashism() {}

  static void command(CommandText text, Place at) {
    for (var one : text.commands()) {
      if (PROGRAMS.contains(one.program())) {
        var name = text.span(one.words().getFirst());
        report(name, "`" + one.program() + "`", one.runs("source") ? List.of(new Edit(name, ".")) : List.of(), at);
      }
      if (one.runs("[", "test")) {
        one.argument("==").ifPresent(sign -> report(text.span(sign), "`==` in `[ ]`",
            List.of(new Edit(text.span(sign), "=")), at));
      }
      one.redirects().stream().filter(redirect -> redirect.operator().equals("&>") || redirect.operator().equals("&>>"))
          .forEach(redirect -> report(text.span(redirect.target()), "`&>`", List.of(), at));
    }
    var plain = unquoted(text.script());
    for (var form : FORMS) {
      var found = form.pattern.matcher(plain);
      if (found.find()) {
        report(text.span(found.start(), found.end()), form.what, List.of(), at);
      }
    }
  }

  private static void report(Span span, String what, List<Edit> fix, Place at) {
    at.report("This needs bash, but commands run in `sh`", span, what + " isn't POSIX",
        "Use POSIX syntax, or run it with `bash -c '…'`.").fix(fix, false);
  }

  /** The text with blanks for what stands in single quotes and comments: programs of awk and the like. */
  private static String unquoted(Script script) {
    var plain = new StringBuilder(script.text());
    for (int i = 0; i < plain.length(); i++) {
      var context = script.site(i).context();
      if (plain.charAt(i) != '\n' && (context == Site.Context.SINGLE_QUOTES || context == Site.Context.COMMENT)) {
        plain.setCharAt(i, ' ');
      }
    }
    return plain.toString();
  }
}

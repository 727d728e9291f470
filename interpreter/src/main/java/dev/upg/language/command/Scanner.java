package dev.upg.language.command;

import dev.upg.language.command.Site.Context;
import dev.upg.language.command.Site.Lead;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Splits a script into words, operators and redirections, and records the {@link Site} of each position. */
final class Scanner {
  private static final List<String> OPERATORS = List.of("&&", "||", ";;&", ";;", ";&", "|&", "&", "|", ";", "(", ")");
  private static final Pattern REDIRECTION = Pattern.compile("\\d*(<<<|<<-?|<[>&]?|>[>&|]?)(?!\\()|&>>?");
  private static final Pattern PARAMETER = Pattern.compile("[#!]?[\\w\uE000-\uEFFF]+|[-@*#?$!]");
  private static final Pattern VARIABLE = Pattern.compile("\\$([A-Za-z_]\\w*|\\$)?");
  private static final Pattern DEFAULT = Pattern.compile(":?[-=?+]");

  final Script script;
  private final String text;
  /** The here-documents that start on the next line. */
  private List<Redirection> pending = new ArrayList<>();
  private String delimiters;
  private int depth;
  private int at;
  private int end;

  sealed interface Token {}

  record Operator(String text) implements Token {}

  record Redirection(String operator, ShellWord target) implements Token {}

  record Word(ShellWord word) implements Token {}

  Scanner(Script script, int depth, String delimiters) {
    this.script = script;
    this.depth = depth;
    this.delimiters = delimiters;
    text = script.text;
    end = text.length();
  }

  /** Null at the end. */
  @Nullable
  Token next() {
    blanks();
    if (at >= end) {
      return null;
    }
    if (skip("\n")) {
      var documents = pending;
      pending = new ArrayList<>();
      documents.forEach(this::document);
      return new Operator("\n");
    }
    var redirection = match(REDIRECTION);
    if (!redirection.isEmpty()) {
      return redirection(redirection);
    }
    if (arithmetic("((")) {
      return new Operator("((");
    }
    for (var operator : OPERATORS) {
      if (skip(operator)) {
        return new Operator(operator);
      }
    }
    return new Word(word(Context.WORDS));
  }

  private void blanks() {
    while (at < end) {
      if (comes("#")) {
        while (at < end && !comes("\n")) {
          mark(at++, Context.COMMENT, Lead.NONE);
        }
      } else if (text.charAt(at) == Script.NO_WORDS) {
        mark(at++, Context.WORDS, Lead.NONE);
      } else if (!skip("\\\n") && !skip(" ") && !skip("\t")) {
        return;
      }
    }
  }

  private Token redirection(String operator) {
    at += operator.length();
    while (comes(" ") || comes("\t") || comes("\\\n")) {
      at += comes("\\\n") ? 2 : 1;
    }
    // bash expands the word after >& twice.
    var redirection = new Redirection(operator, word(operator.endsWith("&") ? Context.UNQUOTABLE : Context.WORD));
    if (operator.matches("\\d*<<-?")) {
      pending.add(redirection);
      if (CommandText.hasHole(redirection.target.text())) {
        script.unknownFrom = Math.min(script.unknownFrom, redirection.target.start());
      }
    }
    return redirection;
  }

  private void document(Redirection opening) {
    var delimiter = opening.target.text();
    boolean stripsTabs = opening.operator.endsWith("-");
    boolean isQuoted = !opening.target.raw().equals(delimiter);
    int line = at;
    int closed = -1;
    while (line < end && closed < 0) {
      int first = stripsTabs ? afterTabs(line) : line;
      int after = first + delimiter.length();
      // bash also accepts the end of a substitution on the closing line.
      if (text.startsWith(delimiter, first)
          && (after >= end || text.charAt(after) == '\n' || (depth > 0 && text.charAt(after) == ')'))) {
        closed = Math.min(after, end);
      } else {
        while (line < end && text.charAt(line) != '\n') {
          line += !isQuoted && text.charAt(line) == '\\' ? 2 : 1;
        }
        line = Math.min(end, line + 1);
      }
    }
    var document = new HereDocument(opening.target, stripsTabs, at, line, Math.max(line, closed), new Excerpt());
    int outerEnd = end;
    var outer = delimiters;
    end = line;
    while (at < end) {
      at = stripsTabs && text.charAt(at - 1) == '\n' ? afterTabs(at) : at;
      if (at < end && isQuoted) {
        literal(document.input(), Context.DOCUMENT);
      } else if (at < end) {
        delimiters = comes("$(") || comes("${") || comes("`") ? outer + delimiter + "\n" : outer;
        part(document.input(), Context.DOCUMENT);
      }
    }
    delimiters = outer;
    end = outerEnd;
    at = document.closed();
    skip("\n");
    script.documents.add(document);
  }

  private int afterTabs(int from) {
    int after = from;
    while (after < end && text.charAt(after) == '\t') {
      after++;
    }
    return after;
  }

  private ShellWord word(Context context) {
    int start = at;
    var value = new Excerpt();
    if (skip("<(") || skip(">(")) {
      nested(this::substitution);
      value.addExpansion(start, at);
    }
    boolean inBraces = false;
    while (at < end && " \t\n;&|<>()".indexOf(text.charAt(at)) < 0) {
      int here = at;
      inBraces |= comes("{");
      part(value, context);
      if (inBraces) {
        misread(here, ".*(,|\\.\\.).*");
      }
    }
    script.words.put(start, value);
    return new ShellWord(value.text(text), text.substring(start, at), start);
  }

  /** Reads one character, escape, quotation or expansion. */
  private void part(Excerpt value, Context context) {
    int start = at;
    boolean hasQuotes = context.isUnquoted() || context == Context.UNQUOTABLE;
    if (comes("\\") && at + 1 < end) {
      escape(value, context);
    } else if (hasQuotes && skip("'")) {
      while (at < end && !skip("'")) {
        literal(value, context.ignoresQuotes() ? context : Context.SINGLE_QUOTES);
      }
    } else if (hasQuotes && skip("$'")) {
      while (at < end && !skip("'")) {
        at += comes("\\") && at + 1 < end ? 1 : 0;
        literal(value, Context.UNQUOTABLE);
      }
    } else if (context != Context.DOCUMENT && skip("\"")) {
      nested(() -> {
        while (at < end && !skip("\"")) {
          // A single quote means nothing in double quotes.
          part(value,
              context.isUnquoted() ? Context.DOUBLE_QUOTES : context == Context.UNQUOTABLE ? Context.NAME : context);
        }
      });
    } else if (expansion(context)) {
      value.addExpansion(start, at);
    } else {
      var variable = comes("$") ? match(VARIABLE) : "";
      if (variable.length() > 1) {
        at += variable.length();
        value.addExpansion(start, at);
      } else {
        literal(value, context);
      }
      if (!variable.isEmpty() && !variable.equals("$$") && at < end && CommandText.isHole(text.charAt(at))) {
        value.add(text.charAt(at), at, at + 1);
        mark(at, context, variable.equals("$") ? Lead.DOLLAR : Lead.NONE);
        misread(at++, "\\w.*");
      }
    }
  }

  private void escape(Excerpt value, Context context) {
    char escaped = text.charAt(at + 1);
    if (escaped != '\n' && !context.isUnquoted()
        && (context == Context.DOCUMENT ? "\\$`" : "\\$`\"").indexOf(escaped) < 0) {
      value.add('\\', at, at + 1);
      value.add(escaped, at + 1, at + 2);
    } else if (escaped != '\n') {
      value.add(escaped, CommandText.isHole(escaped) ? at + 1 : at, at + 2);
    }
    mark(at++, context, Lead.NONE);
    mark(at++, context, Lead.BACKSLASH);
  }

  private boolean expansion(Context context) {
    if (arithmetic("$((")) {
      return true;
    } else if (skip("$(")) {
      nested(this::substitution);
    } else if (skip("${")) {
      nested(() -> parameter(context));
    } else if (skip("$[")) {
      nested(() -> until('[', ']', Context.ARITHMETIC));
    } else if (skip("`")) {
      backquotes(context == Context.DOUBLE_QUOTES ? "\\$`\"" : "\\$`");
    } else {
      return false;
    }
    return true;
  }

  /** Two parentheses that don't close together open a subshell. */
  private boolean arithmetic(String opening) {
    if (!comes(opening)) {
      return false;
    }
    int after = at + opening.length();
    for (int open = 1; after < end && open > 0; after++) {
      open += text.charAt(after) == '(' ? 1 : text.charAt(after) == ')' ? -1 : 0;
    }
    if (after < end && text.charAt(after) != ')') {
      return false;
    }
    at += opening.length() - 1;
    nested(() -> until('(', ')', Context.ARITHMETIC));
    return true;
  }

  private void substitution() {
    var outer = pending;
    pending = new ArrayList<>();
    new ShellReader(this, true).read();
    pending = outer;
  }

  private void parameter(Context outer) {
    for (int left = match(PARAMETER).length(); left > 0; left--) {
      mark(at++, Context.NAME, Lead.NONE);
    }
    if (skip("[")) {
      until('[', ']', Context.UNQUOTABLE);
    }
    var operator = match(DEFAULT);
    var context = outer.ignoresQuotes()
        ? outer
        : operator.isEmpty() && comes(":")
            ? Context.ARITHMETIC
            : operator.isEmpty() || outer.isUnquoted() ? Context.WORD : Context.QUOTED_DEFAULT;
    int start = at;
    boolean replaces = comes("/");
    while (at < end && !skip("}")) {
      int here = at;
      part(new Excerpt(), context);
      if (replaces || (here == start + 1 && text.charAt(start) == '%')) {
        misread(here, replaces ? "%.*|.*/.*" : "%.*");
      }
    }
  }

  /** Reads to the bracket that closes an open one. */
  private void until(char opening, char closing, Context context) {
    for (int open = 1; at < end && open > 0;) {
      open += text.charAt(at) == opening ? 1 : text.charAt(at) == closing ? -1 : 0;
      part(new Excerpt(), context);
    }
  }

  private void backquotes(String escapable) {
    var excerpt = new Excerpt();
    while (at < end && !skip("`")) {
      int length = comes("\\") && at + 1 < end && escapable.indexOf(text.charAt(at + 1)) >= 0 ? 2 : 1;
      excerpt.add(text.charAt(at + length - 1), at, at + length);
      at += length;
    }
    var inner = new Script(excerpt.text(), depth + 1, delimiters);
    var pieces = excerpt.pieces();
    for (int i = 0; i < pieces.size(); i++) {
      script.sites[pieces.get(i).start()] = inner.site(i);
    }
    inner.commands.forEach(command -> script.commands.add(command.substituted(word -> new ShellWord(word.text(),
        word.raw(), word.start() < pieces.size() ? pieces.get(word.start()).start() : at))));
    script.backquoted.add(new Script.Nested(excerpt, inner));
  }

  private void nested(Runnable reading) {
    if (++depth > Script.DEEPEST) {
      script.unknownFrom = Math.min(script.unknownFrom, at);
      at = end;
    } else {
      reading.run();
    }
    depth--;
  }

  private void literal(Excerpt value, Context context) {
    value.add(text.charAt(at), at, at + 1);
    mark(at++, context, Lead.NONE);
  }

  private void mark(int position, Context context, Lead lead) {
    script.sites[position] = new Site(context, lead, "", delimiters);
  }

  void misread(int position, String values) {
    if (CommandText.isHole(text.charAt(position))) {
      script.sites[position] = script.site(position).misreading(values);
    }
  }

  private String match(Pattern pattern) {
    var matcher = pattern.matcher(text).region(at, end);
    return matcher.lookingAt() ? matcher.group() : "";
  }

  boolean comes(String wanted) {
    return at + wanted.length() <= end && text.startsWith(wanted, at);
  }

  private boolean skip(String wanted) {
    boolean comes = comes(wanted);
    at += comes ? wanted.length() : 0;
    return comes;
  }
}

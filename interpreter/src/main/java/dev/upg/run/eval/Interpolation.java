package dev.upg.run.eval;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.HereDocument;
import dev.upg.language.command.Invocation;
import dev.upg.language.command.Script;
import dev.upg.language.command.Site;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.run.effect.Failure;
import dev.upg.transport.host.ShellQuote;
import java.util.HashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes values into a shell script so that each arrives as it is, and none runs. */
final class Interpolation {
  /** Expands to nothing in double quotes and here-documents, also with {@code set -u}. */
  private static final String NOTHING = "${0+}";
  private static final Pattern INTEGER = Pattern.compile("[-+]?(\\d+|0[xX]\\p{XDigit}+)");
  private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_]\\w*");
  private static final Memo<Filling, String> SCRIPTS = new Memo<>(1_000_000);

  private record Filling(List<String> pieces, List<List<String>> values) {
    long length() {
      long length = 0;
      for (var piece : pieces) {
        length += piece.length() + 1;
      }
      for (var items : values) {
        for (var item : items) {
          length += item.length() + 1;
        }
      }
      return length;
    }
  }

  /** @param items of a list, or the one text of any other value */
  record Inserted(List<String> items, Span span) {
    String text() {
      return String.join(" ", items);
    }
  }

  private final Script script;
  private final UnaryOperator<String> fill;
  /** By position: what is still to be written. */
  private final NavigableMap<Integer, Inserted> values;
  /** By position: what replaces the script's character. */
  private final NavigableMap<Integer, String> written = new TreeMap<>();

  private Interpolation(Script script, NavigableMap<Integer, Inserted> values, UnaryOperator<String> fill) {
    this.script = script;
    this.values = values;
    this.fill = fill;
  }

  /**
   * @param pieces the script's own text before, between and after the values
   * @throws Failure if a value has no meaning where it stands
   */
  static String of(List<String> pieces, List<Inserted> inserted) {
    var filling = new Filling(List.copyOf(pieces), inserted.stream().map(Inserted::items).toList());
    return SCRIPTS.get(filling, filling.length(), () -> filled(pieces, inserted));
  }

  private static String filled(List<String> pieces, List<Inserted> inserted) {
    var text = new StringBuilder(pieces.getFirst());
    var values = new TreeMap<Integer, Inserted>();
    var texts = new HashMap<Integer, String>();
    for (int i = 0; i < inserted.size(); i++) {
      var value = inserted.get(i);
      if (value.text().contains("\0")) {
        throw Failure.of(Code.BAD_VALUE, "This value can't be used as a command argument", value.span,
            "A command line can't contain a NUL character");
      }
      char placeholder = value.items.isEmpty() ? Script.NO_WORDS : CommandText.placeholder(i);
      values.put(text.length(), value);
      texts.put((int) placeholder, String.join(Invocation.ITEMS, value.items));
      text.append(placeholder).append(pieces.get(i + 1));
    }
    if (!values.isEmpty()) {
      new Interpolation(new Script(text.toString()), values,
          word -> word.chars().mapToObj(c -> texts.getOrDefault(c, String.valueOf((char) c)))
              .collect(Collectors.joining()))
          .write().descendingMap().forEach((at, replacement) -> text.replace(at, at + 1, replacement));
    }
    return text.toString();
  }

  private NavigableMap<Integer, String> write() {
    script.passedOn(fill).forEach(nested -> write(nested, values::put));
    script.backquoted().forEach(
        nested -> write(nested, (at, value) -> written.put(at, value.text().replaceAll("`|\\\\(?!')", "\\\\$0"))));
    script.documents().forEach(this::document);
    values.forEach((at, value) -> written.put(at, quoted(at, value)));
    return written;
  }

  /** Writes the values in a nested script for the shell that reads it, and hands each result on. */
  private void write(Script.Nested nested, BiConsumer<Integer, Inserted> result) {
    var pieces = nested.excerpt().pieces();
    var inner = new TreeMap<Integer, Inserted>();
    for (int i = 0; i < pieces.size(); i++) {
      var value = values.remove(pieces.get(i).start());
      if (value != null) {
        inner.put(i, value);
      }
    }
    if (!inner.isEmpty()) {
      var span = inner.firstEntry().getValue().span;
      new Interpolation(nested.script(), inner, fill).write().forEach((i, text) -> {
        var piece = pieces.get(i);
        if (!piece.isExpansion()) {
          replace(piece.start() + 1, piece.end(), "");
          result.accept(piece.start(), new Inserted(List.of(text), span));
        }
      });
    }
  }

  /** A body that the shell doesn't expand has no escapes. If a value needs one, the body is rewritten as one that it expands. */
  private void document(HereDocument document) {
    var inside = new TreeMap<>(values.subMap(document.start(), document.end()));
    inside.keySet().removeIf(at -> script.site(at).context() != Site.Context.DOCUMENT);
    values.keySet().removeAll(inside.keySet());
    var delimiter = document.delimiter().text();
    if (document.isQuoted()) {
      if (inside.entrySet().stream().noneMatch(value -> body(value.getKey(), value.getValue().text(), document,
          document.delimiter().text(), line -> "").contains(NOTHING))) {
        inside.forEach((at, value) -> written.put(at, value.text()));
        return;
      }
      delimiter = "UPG_END";
      while (script.text().contains(delimiter)) {
        delimiter += "_";
      }
      delimiter += document.start();
      replace(document.delimiter().start(), document.delimiter().end(), delimiter);
      replace(document.end(), document.closed(), delimiter);
      for (int at = document.start(); at < document.end(); at++) {
        if ("\\$`".indexOf(script.text().charAt(at)) >= 0) {
          written.putIfAbsent(at, "\\" + script.text().charAt(at));
        }
      }
    }
    for (var value : inside.entrySet()) {
      written.put(value.getKey(),
          body(value.getKey(), value.getValue().text(), document, delimiter, Interpolation::escaped));
    }
  }

  private static String escaped(String line) {
    return withoutMarkers(line.replaceAll("[\\\\$`]", "\\\\$0"), "");
  }

  /** In a here-document, bash 4 takes the characters 1 and 127 for its own markers, and the first can cancel a backslash. */
  private static String withoutMarkers(String text, String quote) {
    return text.replace("\1", quote + "$(printf '\\001')" + quote).replace("\177", quote + "$(printf '\\177')" + quote);
  }

  /** A value in a here-document. An empty expansion protects each line that would end it or lose its tabs. */
  private String body(int at, String value, HereDocument document, String delimiter, UnaryOperator<String> escape) {
    var site = script.site(at);
    if (isVariable(at, value)) {
      return value;
    }
    if (!site.delimiters().isEmpty() && !isBare(site, value)) {
      return NOTHING + escape.apply(value).replace("\n", NOTHING + "\n" + NOTHING);
    }
    var text = script.text();
    int start = at;
    while (start > document.start()
        && (text.charAt(start - 1) != '\n' || script.site(start - 1).lead() == Site.Lead.BACKSLASH)) {
      start--;
    }
    var before = text.substring(start, at).replace("\\\n", "").replaceFirst(document.stripsTabs() ? "^\t+" : "", "");
    int end = at + 1;
    while (end < document.end() && "\n\\".indexOf(text.charAt(end)) < 0 && !CommandText.isHole(text.charAt(end))) {
      end++;
    }
    var lines = value.split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      boolean isLast = i == lines.length - 1;
      var line = (i == 0 ? before : "") + lines[i] + (isLast ? text.substring(at + 1, end) : "");
      boolean isWhole = !isLast || end == document.end() || text.charAt(end) == '\n';
      // dash loses a byte of a character that follows the beginning of the delimiter.
      boolean isUnsafe = line.startsWith(delimiter) || (!isWhole && delimiter.startsWith(line))
          || (delimiter.startsWith(line.replaceFirst("(?s)(?<=.)\\P{ASCII}.*", "")) && !delimiter.startsWith(line))
          || (document.stripsTabs() && line.startsWith("\t")) || (i == 0 && isMisread(site, value));
      // In a substitution, bash 4 joins the next line to one that ends with a backslash, escaped or not.
      lines[i] = (isUnsafe ? NOTHING : "") + escape.apply(lines[i]) + (line.endsWith("\\") ? NOTHING : "");
    }
    return String.join("\n", lines);
  }

  private String quoted(int at, Inserted value) {
    var site = script.site(at);
    var text = value.text();
    if (isVariable(at, text)) {
      return text;
    }
    return switch (site.context()) {
      case WORDS -> value.items.stream().map(item -> word(site, item)).collect(Collectors.joining(" "));
      case WORD -> word(site, text);
      case COMMENT -> ShellQuote.words(value.items).replace('\n', ' ');
      case SINGLE_QUOTES -> isBare(site, text) ? text : "'" + word(site, text) + "'";
      case DOUBLE_QUOTES -> isBare(site, text) ? text : '"' + word(site, text) + '"';
      case QUOTED_DEFAULT -> {
        // A substitution drops the newlines at its end.
        var lines = text.replaceFirst("(?<!\n)\n+\\z", "");
        yield isBare(site, text)
            ? text
            : "$(printf %s " + word(site, lines) + ")" + ("\n" + NOTHING).repeat(text.length() - lines.length());
      }
      case ARITHMETIC -> {
        require(INTEGER.matcher(text.strip()).matches(), value, "a whole number",
            "The shell evaluates this as arithmetic.");
        // Two signs in a row are another operator.
        yield (text.strip().matches("[-+].*") && "+-:".indexOf(script.text().charAt(at - 1)) >= 0 ? " " : "")
            + text.strip();
      }
      case NAME -> {
        require(text.matches("\\w+"), value, "letters, digits and `_`", "The shell reads this as a name.");
        yield text;
      }
      case UNQUOTABLE, DOCUMENT -> {
        require(ShellQuote.word(text).equals(text), value, "letters, digits and `@%_+:,./-`",
            "Quotes don't protect a value at this place.");
        yield text;
      }
    };
  }

  /** Whether the script names a variable with the value. Otherwise a {@code $} or a backslash before it must not act on it. */
  private boolean isVariable(int at, String value) {
    var site = script.site(at);
    if (site.lead() == Site.Lead.DOLLAR && VARIABLE.matcher(value).matches()) {
      return true;
    }
    if (site.lead() == Site.Lead.DOLLAR) {
      written.putIfAbsent(at - 1, "\\$");
    } else if (site.lead() == Site.Lead.BACKSLASH && !isBare(site, value)) {
      written.putIfAbsent(at - 1, site.context().isUnquoted() ? "" : "\\\\");
    }
    return false;
  }

  /** An enclosing here-document is read line by line first, so no line of the word may look like its delimiter. */
  private static String word(Site site, String value) {
    if (isBare(site, value)) {
      return value;
    }
    var quoted = "'" + value.replace("'", "'\\''") + "'";
    return site.delimiters().isEmpty() ? quoted : withoutMarkers(quoted.replace("\n", "''\n''"), "'");
  }

  private static boolean isBare(Site site, String value) {
    return ShellQuote.word(value).equals(value) && !isMisread(site, value) && !site.delimiters().contains(value);
  }

  private static boolean isMisread(Site site, String value) {
    return !site.misread().isEmpty() && (value.isEmpty() || Pattern.matches("(?s)" + site.misread(), value));
  }

  private void replace(int start, int end, String text) {
    for (int at = start; at < end; at++) {
      written.put(at, at == start ? text : "");
    }
  }

  private static void require(boolean holds, Inserted value, String expected, String reason) {
    if (!holds) {
      throw Failure.of(Diagnostic
          .error(Code.BAD_VALUE, "This value can't be used here", value.span,
              "expected " + expected + ", found " + "`"
                  + value.text().replaceFirst("(?s)(?<=^.{60}).+", "…").replace("\n", "\\n") + "`")
          .help(reason + " Check where the value comes from. If it is meant to be shell code, use `${raw …}`."));
    }
  }
}

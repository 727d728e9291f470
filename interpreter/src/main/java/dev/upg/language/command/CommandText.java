package dev.upg.language.command;

import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.TemplatePart;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The text of a {@code remote} or {@code probe}, and where each character of it stands in the playbook. */
public final class CommandText {
  /** From here on a private character stands for a value put in, the first one, the second one and so on. */
  private static final char FIRST_HOLE = '\uE000';

  private final Expression.RemoteCommand command;
  private final StringBuilder text = new StringBuilder();
  private final List<Integer> places = new ArrayList<>();
  private final List<TemplatePart.Hole> holes = new ArrayList<>();
  private Script script;

  public CommandText(Expression.RemoteCommand command) {
    this.command = command;
    var template = command.command();
    boolean manyLines = template.span().text().startsWith("\"\"\"");
    for (var part : template.parts()) {
      switch (part) {
        case TemplatePart.Text piece -> add(piece, manyLines);
        case TemplatePart.Hole hole -> {
          text.append(placeholder(holes.size()));
          places.add(hole.span().start());
          holes.add(hole);
        }
      }
    }
    places.add(Math.max(template.span().start(), template.span().end() - (manyLines ? 3 : 1)));
  }

  public Expression.RemoteCommand command() {
    return command;
  }

  /** Each value put in is one private character. */
  public String text() {
    return text.toString();
  }

  /** The text with an ordinary word or number for each value put in. */
  public String filled() {
    var filled = new StringBuilder();
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      filled.append(!isHole(c) ? c : script().site(at).context() == Site.Context.ARITHMETIC ? '1' : 'x');
    }
    return filled.toString();
  }

  /** The character for the value with this index. From the 4,095th on they share one. */
  public static char placeholder(int index) {
    return (char) Math.min(FIRST_HOLE + index, Script.NO_WORDS - 1);
  }

  public static boolean isHole(char c) {
    return c >= FIRST_HOLE && c < FIRST_HOLE + 0x1000;
  }

  public static boolean hasHole(String text) {
    return text.chars().anyMatch(c -> isHole((char) c));
  }

  /** What a private character stands for. */
  public Optional<TemplatePart.Hole> hole(char c) {
    return isHole(c) && c - FIRST_HOLE < holes.size() ? Optional.of(holes.get(c - FIRST_HOLE)) : Optional.empty();
  }

  /** All programs it calls, in the order written, those in {@code $(…)} too. */
  public List<ShellCommand> commands() {
    return script().commands();
  }

  public Script script() {
    if (script == null) {
      script = new Script(text.toString());
    }
    return script;
  }

  public boolean isQuoted(TemplatePart.Hole hole) {
    var context = script().site(places.lastIndexOf(hole.span().start())).context();
    return context == Site.Context.SINGLE_QUOTES || context == Site.Context.DOUBLE_QUOTES;
  }

  /** The values that a second shell parses after the first has removed their quotes. */
  public List<TemplatePart.Hole> parsedAgain() {
    var found = new ArrayList<>(script().parsedAgain().chars().distinct().mapToObj(c -> hole((char) c))
        .flatMap(Optional::stream).toList());
    if (command.stdin().orElse(null) instanceof Expression.Template input
        && new SecondShells(commands()).hasShellWithoutInput()) {
      input.parts().stream().filter(TemplatePart.Hole.class::isInstance)
          .forEach(part -> found.add((TemplatePart.Hole) part));
    }
    return found;
  }

  /** The same, with wrappers such as {@code sudo} replaced by what they run. */
  public List<ShellCommand> unwrapped() {
    return Wrappers.unwrap(commands());
  }

  /** Where a stretch of the text stands in the playbook. */
  public Span span(int start, int end) {
    int from = places.get(start);
    int last = Math.max(start, end - 1);
    int to = last < text.length() && isHole(text.charAt(last))
        ? holes.get(text.charAt(last) - FIRST_HOLE).span().end()
        : places.get(last) + (end > start ? 1 : 0);
    return new Span(command.span().file(), from, Math.max(from, to));
  }

  public Span span(ShellWord word) {
    return span(word.start(), word.end());
  }

  public Span span(ShellCommand one) {
    return span(one.start(), one.end());
  }

  /** Adds a piece of text with the place of each character: escapes are one, and the indentation of a raw string isn't there. */
  private void add(TemplatePart.Text piece, boolean manyLines) {
    var raw = piece.span().text();
    var read = piece.text();
    int start = piece.span().start();
    int at = 0;
    if (manyLines && text.isEmpty()) {
      at = raw.startsWith("\r\n") ? 2 : raw.startsWith("\n") ? 1 : 0;
      at += at > 0 ? Lines.indentation(raw, at) - Lines.indentation(read, 0) : 0;
    }
    for (int i = 0; i < read.length(); i++) {
      if (manyLines && at < raw.length() && raw.charAt(at) == '\r' && read.charAt(i) == '\n') {
        at++;
      }
      while (!manyLines && (raw.startsWith("\\\n", at) || raw.startsWith("\\\r\n", at))) {
        at = raw.indexOf('\n', at) + 1;
        at += Lines.indentation(raw, at);
      }
      places.add(start + Math.min(at, raw.length()));
      at += !manyLines && at < raw.length() && raw.charAt(at) == '\\' ? 2 : 1;
      if (manyLines && read.charAt(i) == '\n') {
        at += Math.max(0, Lines.indentation(raw, at) - Lines.indentation(read, i + 1));
      }
    }
    text.append(read);
  }
}

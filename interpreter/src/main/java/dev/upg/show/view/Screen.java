package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.run.event.RunEvent;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a text view is shown.
 *
 * @param live a terminal that can rewrite its last lines
 * @param colour whether colours are wanted
 * @param unicode whether marks such as ✓ can be shown
 * @param width in cells; asked before each line, since windows change their size
 * @param height in lines
 */
public record Screen(boolean live, boolean colour, boolean unicode, IntSupplier width, IntSupplier height) {
  /** What is assumed where there is no terminal to ask. */
  public static final int USUAL_WIDTH = 80;
  public static final int USUAL_HEIGHT = 24;

  /** A file, a pipe or the log of a CI system: nothing is rewritten, nothing coloured. */
  public static Screen plain(boolean unicode) {
    return new Screen(false, false, unicode, () -> USUAL_WIDTH, () -> USUAL_HEIGHT);
  }

  /** Off a terminal no line is cut or wrapped: a log is searched rather than looked at. */
  int lineWidth() {
    return live ? width.getAsInt() : Integer.MAX_VALUE;
  }

  /** Breaks the lines that are too long for a terminal between words. Text in backticks stays whole, so that it can be copied. */
  public String wrapped(String text) {
    return Stream.of(text.split("\n", -1)).map(this::wrappedLine).collect(Collectors.joining("\n"));
  }

  private String wrappedLine(String line) {
    if (Cells.width(line) <= lineWidth()) {
      return line;
    }
    var words = line.strip();
    var lead = line.substring(0, line.indexOf(words));
    var end = line.substring(lead.length() + words.length());
    // An indented line that begins with `upg` is a command, which the terminal wraps without a break.
    return words.startsWith("upg ") && !lead.isEmpty()
        ? line
        : String.join("\n", new Wrap(lead.length() + 2, lineWidth()).beside(lead, words, true)) + end;
  }

  String mark(Mark mark) {
    return unicode ? mark.unicode : mark.ascii;
  }

  String arrow() {
    return unicode ? "→" : "->";
  }

  /** As much of a text as fits into so many cells. */
  String cut(String text, int cells) {
    return Cells.cut(text, cells, ellipsis());
  }

  /** Cuts after a word, unless that would drop more than half of what fits. */
  String cutAfterWord(String text, int cells) {
    var cut = cut(text, cells);
    int blank = cut.lastIndexOf(' ');
    return cut.equals(text) || blank < cut.length() / 2 ? cut : cut.substring(0, blank + 1) + ellipsis();
  }

  /** The middle gives way first: values and times at the end are what the reader looks for. */
  String cutMiddle(String lead, String middle, String end, int cells) {
    int room = cells - Cells.width(lead) - Cells.width(end);
    var kept = room < Cells.width(ellipsis()) ? "" : cut(middle, room);
    return cut(lead + kept + end, cells);
  }

  /** What a horizontal line is made of. */
  String rule() {
    return unicode ? "─" : "-";
  }

  /** What stands for text that was cut off. */
  String ellipsis() {
    return unicode ? "…" : "...";
  }

  public String paint(Style style, String text) {
    return colour && !text.isEmpty() ? style.code + text + Style.RESET : text;
  }

  /** What a line is about, seen at a glance. */
  enum Mark {
    DONE("✓", "+"), FAILED("✗", "x"), BEGINS("▸", ">"), WAITS("…", "~"), CHANGES("→", "$"), LOOKS("·", "?"), OUTPUT("│",
        "|"), ATTENTION("!", "!"), NONE(" ", " ");

    private final String unicode;
    private final String ascii;

    Mark(String unicode, String ascii) {
      this.unicode = unicode;
      this.ascii = ascii;
    }

    static Mark of(RunEvent.CommandStarted command) {
      return command.changes() ? CHANGES : LOOKS;
    }
  }

  /** The few colours, as the 16 of every terminal: they stay readable on light and dark ground. */
  public enum Style {
    PLAIN(""), BOLD("\u001b[1m"), DIM("\u001b[2m"), GREEN("\u001b[32m"), RED("\u001b[31m"), YELLOW("\u001b[33m");

    static final String RESET = "\u001b[0m";

    private final String code;

    Style(String code) {
      this.code = code;
    }
  }
}

package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.show.view.LivePanel.Line;
import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a run: the lines that stay on the screen, and below them the live lines, which are rewritten in place. */
final class Transcript {
  /** A longer name doesn't widen the column of the others. */
  static final int NODE_COLUMN = 24;
  private static final String ERASE_TO_END_OF_LINE = "\u001b[K";
  private static final String ERASE_BELOW = "\u001b[J";

  private final PrintWriter out;
  private final Screen screen;
  private final ZoneId zone;
  private final Roles roles;
  private List<Line> drawn = List.of();
  private int nodeColumn;
  private int rows;
  private boolean isAfterBlank = true;
  private boolean isAsking;
  private Instant lastLine = Instant.MAX;

  Transcript(PrintWriter out, Screen screen, ZoneId zone, Roles roles) {
    this.roles = roles;
    this.out = out;
    this.screen = screen;
    this.zone = zone;
  }

  void makeRoomFor(List<String> nodes) {
    nodes.forEach(node -> nodeColumn = Math.max(nodeColumn, Math.min(NODE_COLUMN, Cells.width(Cells.visible(node)))));
  }

  void line(Instant at, Optional<String> node, boolean succeeded, String text, String end) {
    line(at, node, succeeded ? Mark.DONE : Mark.FAILED, succeeded ? Style.GREEN : Style.RED, text, end);
  }

  void line(Instant at, Optional<String> node, Mark mark, Style style, String text) {
    line(at, node, mark, style, text, "");
  }

  /** Prints a line with its time. A text that is too long continues below. */
  void line(Instant at, Optional<String> node, Mark mark, Style style, String text, String end) {
    var label = label(at, node, mark, style);
    var tail = end.isEmpty() ? "" : "  " + end;
    var wrapped = new Wrap(Wrap.width(label), screen.lineWidth() - Cells.width(tail)).beside(label, text, true);
    wrapped.set(wrapped.size() - 1, wrapped.getLast() + screen.paint(Style.DIM, tail));
    wrapped.forEach(this::print);
  }

  /** The same on one line, for a command that has run or its output. The log has all of it. {@code end} is kept. */
  void excerpt(Instant at, Optional<String> node, Mark mark, Style style, String text, String end) {
    var label = label(at, node, mark, style);
    var tail = end.isEmpty() ? "" : "  " + end;
    int room = screen.lineWidth() - Wrap.width(label) - Cells.width(tail);
    print(label + screen.cutAfterWord(text, Math.max(room, 8)) + screen.paint(Style.DIM, tail));
  }

  private String label(Instant at, Optional<String> node, Mark mark, Style style) {
    lastLine = at;
    var name = node.map(n -> Cells.pad(Cells.visible(Roles.label(n, roles.of(n))), nodeColumn) + "  ").orElse("");
    return screen.paint(Style.DIM, Words.CLOCK.format(at.atZone(zone)) + "  ")
        + screen.paint(style, screen.mark(mark) + " ") + (mark == Mark.BEGINS ? screen.paint(style, name) : name);
  }

  /** Prints a text without a time, in one style. */
  void prose(Style style, String text) {
    Stream.of(screen.wrapped(text).split("\n", -1)).forEach(row -> print(screen.paint(style, row)));
  }

  /** How many rows it has printed, with questions. */
  int rows() {
    return rows;
  }

  /** The time of the last such line; the far future if there is none. */
  Instant lastLine() {
    return lastLine;
  }

  void blank() {
    if (!isAfterBlank) {
      print("");
    }
    isAfterBlank = true;
  }

  void print(String text) {
    erase();
    // Something happens while a question waits for its answer.
    out.print((isAsking ? "\n" : "") + text.stripTrailing() + "\n");
    rows += Wrap.height(List.of(text.split("\n", -1)), screen.lineWidth());
    isAfterBlank = false;
  }

  void ask(String prompt) {
    erase();
    isAsking = true;
    var text = screen.wrapped(prompt.lines().map(Cells::visible).collect(Collectors.joining("\n")));
    out.print(text);
    rows += Wrap.height(text.lines().toList(), screen.lineWidth());
  }

  void answered() {
    isAsking = false;
    isAfterBlank = false;
  }

  boolean isAsking() {
    return isAsking;
  }

  /** Replaces the live lines. */
  void draw(List<Line> lines) {
    if (!lines.equals(drawn)) {
      out.print(toTop() + lines.stream().map(line -> screen.paint(line.style(), line.text()) + ERASE_TO_END_OF_LINE)
          .collect(Collectors.joining("\n")) + ERASE_BELOW);
      drawn = lines;
    }
  }

  void erase() {
    draw(List.of());
  }

  /** A window that became narrower has broken lines that were drawn before: each then takes several. */
  private String toTop() {
    if (drawn.isEmpty()) {
      return "";
    }
    int height = Wrap.height(drawn.stream().map(Line::text).toList(), Math.max(1, screen.width().getAsInt()));
    return "\r" + (height > 1 ? "\u001b[" + (height - 1) + "A" : "");
  }
}

package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lays out and prints the lines of a run that stay on the screen, above the live lines. */
final class Transcript {
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
  /** A longer name doesn't widen the column of the others. */
  private static final int NODE_COLUMN = 24;

  private final PrintWriter out;
  private final Screen screen;
  private final ZoneId zone;
  private final LiveArea area;
  private final Roles roles;
  private int nodeColumn;
  private boolean isAfterBlank = true;
  private boolean isAsking;
  private Instant lastLine = Instant.MAX;

  Transcript(PrintWriter out, Screen screen, ZoneId zone, LiveArea area, Roles roles) {
    this.roles = roles;
    this.out = out;
    this.screen = screen;
    this.zone = zone;
    this.area = area;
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

  /** Prints a line with its time. {@code end} is kept when the text before it is cut. */
  void line(Instant at, Optional<String> node, Mark mark, Style style, String text, String end) {
    lastLine = at;
    var name = node.map(n -> Cells.pad(Cells.visible(Roles.label(n, roles.of(n))), nodeColumn) + "  ").orElse("");
    var lead = CLOCK.format(at.atZone(zone)) + "  ";
    var sign = screen.mark(mark) + " ";
    var tail = end.isEmpty() ? "" : "  " + end;
    int room = screen.lineWidth() - Cells.width(lead + sign + name + tail);
    print(screen.paint(Style.DIM, lead) + screen.paint(style, sign)
        + (mark == Mark.BEGINS ? screen.paint(style, name) : name) + screen.cutAfterWord(text, Math.max(room, 8))
        + screen.paint(Style.DIM, tail));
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
    area.erase();
    // Something happens while a question waits for its answer.
    out.print((isAsking ? "\n" : "") + text.stripTrailing() + "\n");
    isAfterBlank = false;
  }

  void ask(String prompt) {
    area.erase();
    isAsking = true;
    out.print(prompt.lines().map(Cells::visible).collect(Collectors.joining("\n")));
  }

  void answered() {
    isAsking = false;
    isAfterBlank = false;
  }

  boolean isAsking() {
    return isAsking;
  }
}

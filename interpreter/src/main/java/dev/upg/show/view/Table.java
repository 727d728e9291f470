package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.show.view.Screen.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Aligned columns, two blanks apart; a column that is empty in every row is left out. */
public final class Table {
  private static final String GAP = "  ";

  private final List<Cell> heads;
  private final List<List<Cell>> rows = new ArrayList<>();

  public record Cell(String text, Style style) {
    public static Cell of(String text) {
      return new Cell(text, Style.PLAIN);
    }
  }

  /** @param heads of its first columns, if any. Without rows they aren't shown */
  public Table(String... heads) {
    this.heads = Stream.of(heads).map(head -> new Cell(head, Style.DIM)).toList();
  }

  public void row(Cell... cells) {
    if (rows.isEmpty() && !heads.isEmpty()) {
      rows.add(heads);
    }
    rows.add(List.of(cells));
  }

  /** @param width lines are cut to this many cells */
  public List<String> lines(Screen screen, int width) {
    var widths = widths();
    return rows.stream().map(row -> line(row, widths, screen, width)).toList();
  }

  /** Nothing is cut: a line that is too long for a terminal continues below. */
  List<String> wrapped(Screen screen) {
    var widths = widths();
    var plain = Screen.plain(screen.unicode());
    return rows.stream().flatMap(row -> {
      var text = line(row, widths, plain, Integer.MAX_VALUE);
      return Cells.width(text) <= screen.lineWidth()
          ? Stream.of(line(row, widths, screen, Integer.MAX_VALUE))
          : screen.wrapped(text).lines();
    }).toList();
  }

  private int[] widths() {
    int columns = rows.stream().mapToInt(List::size).max().orElse(0);
    var widths = new int[columns];
    for (var row : rows) {
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], Cells.width(row.get(i).text()));
      }
    }
    return widths;
  }

  private static String line(List<Cell> row, int[] widths, Screen screen, int width) {
    var result = new StringBuilder();
    int room = width;
    int owed = 0;
    for (int i = 0; i < row.size(); i++) {
      var cell = row.get(i);
      if (widths[i] == 0) {
        continue;
      }
      if (!cell.text().isEmpty()) {
        var text = screen.cut(cell.text(), Math.max(0, room - owed));
        result.append(" ".repeat(Math.min(owed, room))).append(screen.paint(cell.style(), text));
        room -= Math.min(owed, room) + Cells.width(text);
        owed = 0;
      }
      owed += widths[i] - Cells.width(cell.text()) + GAP.length();
    }
    return result.toString();
  }
}

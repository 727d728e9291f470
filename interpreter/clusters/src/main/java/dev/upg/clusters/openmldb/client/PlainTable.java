package dev.upg.clusters.openmldb.client;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The table of {@code ns_client} and {@code client}: a header, a line of dashes, rows; an empty cell is a dash. */
final class PlainTable {
  private static final int LONGEST = 256;

  private final List<List<String>> rows = new ArrayList<>();

  PlainTable(String... columns) {
    rows.add(List.of(columns));
  }

  void row(Object... cells) {
    var row = new ArrayList<String>();
    for (var cell : cells) {
      var text = String.valueOf(cell);
      row.add(text.isEmpty() ? "-" : text.substring(0, Math.min(LONGEST, text.length())));
    }
    rows.add(row);
  }

  String print() {
    var widths = widths(rows);
    var lines = rows.stream().map(row -> IntStream.range(0, widths.length)
        .mapToObj(i -> "  " + row.get(i) + " ".repeat(widths[i] - row.get(i).length()))
        .collect(Collectors.joining("", "", "\n")))
        .collect(Collectors.toCollection(ArrayList::new));
    lines.add(1, "-".repeat(2 + IntStream.of(widths).map(width -> width + 2).sum()) + "\n");
    return String.join("", lines);
  }

  /** The longest cell of each column that the first row has. */
  static int[] widths(List<List<String>> rows) {
    return IntStream.range(0, rows.getFirst().size())
        .map(i -> rows.stream().mapToInt(row -> row.get(i).length()).max().orElse(0)).toArray();
  }
}

package dev.upg.clusters.openmldb.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** A table as the tools print it, each in its own way. */
final class PlainTable {
  private static final int LONGEST = 256;

  /** The first is the header. */
  private final List<List<String>> rows = new ArrayList<>();

  PlainTable(String... columns) {
    rows.add(List.of(columns));
  }

  int columns() {
    return rows.getFirst().size();
  }

  void row(Object... cells) {
    rows.add(Stream.of(cells).map(String::valueOf).toList());
  }

  /** As {@code ns_client} and {@code client}: a header, a line of dashes, rows; an empty cell is a dash. */
  String print() {
    var shown = rows.stream().map(row -> row.stream()
        .map(cell -> cell.isEmpty() ? "-" : StringUtils.truncate(cell, LONGEST)).toList()).toList();
    var widths = widths(shown);
    var lines = shown.stream()
        .map(row -> line(widths, i -> "  " + StringUtils.rightPad(row.get(i), widths[i]), "\n")).toList();
    return frame(lines, "", line(widths, i -> "-".repeat(widths[i] + 2), "--\n"), "");
  }

  /** As {@code sql_client}; a cell may have several lines. */
  String printResult() {
    var widths = widths(rows);
    var ruler = line(widths, i -> " " + "-".repeat(widths[i] + 2), " \n");
    var lines = rows.stream().map(row -> resultRow(row, widths)).toList();
    return frame(lines, ruler, ruler, rows.size() > 1 ? ruler : "") + "\n" + (rows.size() - 1) + " rows in set\n";
  }

  private static String resultRow(List<String> row, int[] widths) {
    long height = row.stream().mapToLong(cell -> cell.lines().count()).max().orElse(1);
    var text = new StringBuilder();
    for (int line = 0; line < Math.max(1, height); line++) {
      for (int i = 0; i < widths.length; i++) {
        var part = row.get(i).lines().skip(line).findFirst().orElse("");
        text.append("  ").append(StringUtils.rightPad(part, widths[i] + 1));
      }
      text.append(" \n");
    }
    return text.toString();
  }

  /** As python's PrettyTable: cells in the middle. */
  String printPretty() {
    var widths = widths(rows);
    var ruler = line(widths, i -> "+" + "-".repeat(widths[i] + 2), "+\n");
    var lines = rows.stream().map(row -> line(widths, i -> "| " + centred(row.get(i), widths[i]) + " ", "|\n"))
        .toList();
    return frame(lines, ruler, ruler, ruler);
  }

  private static String centred(String text, int width) {
    int blanks = width - text.length();
    // An odd blank goes before an even text, after an odd one.
    int before = blanks / 2 + (blanks % 2 == 1 && text.length() % 2 == 0 ? 1 : 0);
    return " ".repeat(before) + text + " ".repeat(blanks - before);
  }

  private static String line(int[] widths, IntFunction<String> cell, String end) {
    return IntStream.range(0, widths.length).mapToObj(cell).collect(Collectors.joining("", "", end));
  }

  private static String frame(List<String> lines, String top, String belowHeader, String bottom) {
    return top + lines.getFirst() + belowHeader + String.join("", lines.subList(1, lines.size())) + bottom;
  }

  /** The longest line of each column. */
  private static int[] widths(List<List<String>> rows) {
    return IntStream.range(0, rows.getFirst().size())
        .map(i -> rows.stream().flatMap(row -> row.get(i).lines()).mapToInt(String::length).max().orElse(0)).toArray();
  }
}

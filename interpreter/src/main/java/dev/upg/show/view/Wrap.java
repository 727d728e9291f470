package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Breaks a line between words. Each row after the first is indented, unless its only word wouldn't fit then. */
record Wrap(int indent, int width) {
  /** Each with the blanks before it. */
  private static final Pattern WORD = Pattern.compile(" *+[^ ]++");
  private static final Pattern WORD_OR_CODE = Pattern.compile(" *+(?:`[^`]*+`|[^ ])++");
  private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]*m");

  /**
   * Returns at least one row, without the indentation.
   *
   * @param keepsCode whether text in backticks stays on one row, so that it can be copied
   */
  List<String> rows(String text, boolean keepsCode) {
    var rows = new ArrayList<String>();
    var row = new StringBuilder();
    int used = indent;
    for (var word : words(text, keepsCode)) {
      var placed = word;
      // A first word that fits no row stays beside its label.
      if (used + Cells.width(word) > width && (!row.isEmpty() || Cells.width(word) <= width)) {
        rows.add(row.toString());
        row.setLength(0);
        used = indent;
        placed = word.strip();
      }
      row.append(placed);
      used += Cells.width(placed);
    }
    rows.add(row.toString());
    return rows;
  }

  /** Whole lines: the first begins with the label, and the others are indented. */
  List<String> beside(String label, String text, boolean keepsCode) {
    var lines = new ArrayList<String>();
    for (var row : rows(text, keepsCode)) {
      lines.add((lines.isEmpty() ? label : lead(row)) + row);
    }
    return lines;
  }

  static List<String> words(String text, boolean keepsCode) {
    return (keepsCode ? WORD_OR_CODE : WORD).matcher(text).results().map(MatchResult::group).toList();
  }

  /** The blanks before a row that isn't the first. */
  String lead(String row) {
    return " ".repeat(Math.clamp((long) width - Cells.width(row), 0, indent));
  }

  /** How many rows of a terminal these lines take, colors aside. */
  static int height(List<String> lines, int width) {
    return lines.stream().mapToInt(line -> Math.max(1, Math.ceilDiv(width(line), width))).sum();
  }

  /** In cells, colors aside. */
  static int width(String line) {
    return Cells.width(COLOR.matcher(line).replaceAll(""));
  }
}

package dev.upg.clusters.pegasus.shell;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The tables of one answer, as text or as JSON, laid out as Pegasus does it. */
final class Report {
  enum Align {
    LEFT, RIGHT
  }

  private sealed interface Table permits Columns, Values {}

  /** Rows of cells under a header. */
  static final class Columns implements Table {
    private final List<String> headers = new ArrayList<>();
    private final List<Align> aligns = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();

    Columns column(Align align, String... titles) {
      for (var title : titles) {
        headers.add(title);
        aligns.add(align);
      }
      return this;
    }

    Columns row(Object... cells) {
      rows.add(List.of(cells).stream().map(String::valueOf).toList());
      return this;
    }
  }

  /** One {@code key : value} on each line. */
  static final class Values implements Table {
    private final Map<String, String> entries = new LinkedHashMap<>();

    Values put(String key, Object value) {
      entries.put(key, String.valueOf(value));
      return this;
    }
  }

  private final Map<String, Table> tables = new LinkedHashMap<>();

  Columns columns(String name) {
    var table = new Columns();
    tables.put(name, table);
    return table;
  }

  Values values(String name) {
    var table = new Values();
    tables.put(name, table);
    return table;
  }

  /** Each table followed by an empty line, unless there is only one. */
  String text() {
    var text = new StringBuilder();
    tables.forEach((name, table) -> {
      text.append('[').append(name).append("]\n");
      switch (table) {
        case Columns columns -> columnText(columns, text);
        case Values values -> valueText(values, text);
      }
      text.append(tables.size() > 1 ? "\n" : "");
    });
    return text.toString();
  }

  private static void columnText(Columns table, StringBuilder text) {
    var lines = new ArrayList<List<String>>();
    lines.add(table.headers);
    lines.addAll(table.rows);
    for (var line : lines) {
      for (var i = 0; i < line.size(); i++) {
        var column = i;
        var width = lines.stream().mapToInt(other -> other.get(column).length()).max().orElse(0) + 2;
        var blanks = " ".repeat(width - line.get(i).length());
        text.append(table.aligns.get(i) == Align.LEFT ? line.get(i) + blanks : blanks + line.get(i));
      }
      text.append('\n');
    }
  }

  private static void valueText(Values table, StringBuilder text) {
    var keyWidth = table.entries.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
    var valueWidth = table.entries.values().stream().mapToInt(String::length).max().orElse(0);
    table.entries
        .forEach((key, value) -> text.append(padded(key, keyWidth)).append(": ").append(padded(value, valueWidth))
            .append('\n'));
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(width - text.length());
  }

  /** One object with a member for each table; every value is a string. */
  String json() {
    var members = new LinkedHashMap<String, Object>();
    tables.forEach((name, table) -> members.put(name, switch (table) {
      case Columns columns -> rowObjects(columns);
      case Values values -> object(List.copyOf(values.entries.keySet()), List.copyOf(values.entries.values()));
    }));
    return ReplyJson.print(members, "\n", "    ") + "\n";
  }

  private static Map<String, Object> rowObjects(Columns table) {
    return object(table.rows.stream().map(List::getFirst).toList(),
        table.rows.stream().map(row -> object(table.headers, row)).toList());
  }

  private static Map<String, Object> object(List<String> keys, List<?> values) {
    var object = new LinkedHashMap<String, Object>();
    for (var i = 0; i < values.size(); i++) {
      object.put(ReplyJson.escaped(keys.get(i)), values.get(i));
    }
    return object;
  }
}

package dev.upg.clusters.pegasus.shell;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The tables of one answer, as text or as JSON, laid out as Pegasus does it. In JSON every value is a string. */
final class Report {
  enum Align {
    LEFT, RIGHT
  }

  private interface Table {
    String text();

    Object json();
  }

  /** Rows of cells under a header. */
  static final class Columns implements Table {
    private final List<String> headers = new ArrayList<>();
    private final List<Align> aligns = new ArrayList<>();
    private final List<List<String>> lines = new ArrayList<>(List.of(headers));

    Columns column(Align align, String... titles) {
      headers.addAll(List.of(titles));
      aligns.addAll(Collections.nCopies(titles.length, align));
      return this;
    }

    /** Cells beyond the last column are left out. */
    void row(Object... cells) {
      lines.add(Stream.of(cells).limit(headers.size()).map(String::valueOf).toList());
    }

    @Override
    public String text() {
      var text = new StringBuilder();
      for (var line : lines) {
        IntStream.range(0, line.size()).forEach(i -> text.append(padded(line.get(i), i)));
        text.append('\n');
      }
      return text.toString();
    }

    private String padded(String cell, int column) {
      int width = widest(lines.stream().map(line -> line.get(column)).toList()) + 2;
      return aligns.get(column) == Align.LEFT ? StringUtils.rightPad(cell, width) : StringUtils.leftPad(cell, width);
    }

    @Override
    public Object json() {
      var rows = new LinkedHashMap<String, Object>();
      for (var line : lines.subList(1, lines.size())) {
        var row = new Values();
        IntStream.range(0, line.size()).forEach(i -> row.put(headers.get(i), line.get(i)));
        rows.put(line.getFirst(), row.json());
      }
      return rows;
    }
  }

  /** One {@code key : value} on each line. */
  static final class Values implements Table {
    private final Map<String, String> entries = new LinkedHashMap<>();

    Values put(String key, Object value) {
      entries.put(key, String.valueOf(value));
      return this;
    }

    @Override
    public String text() {
      var text = new StringBuilder();
      entries.forEach((key, value) -> text.append(StringUtils.rightPad(key, widest(entries.keySet()) + 2) + ": "
          + StringUtils.rightPad(value, widest(entries.values())) + "\n"));
      return text.toString();
    }

    @Override
    public Object json() {
      return entries;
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

  /** With {@code -j} an object with a member for each table. Otherwise an empty line follows each, unless there is only one. */
  String print(Options options) {
    if (options.has('j')) {
      var members = new LinkedHashMap<String, Object>();
      tables.forEach((name, table) -> members.put(name, table.json()));
      return ReplyJson.print(members, "    ") + "\n";
    }
    var text = new StringBuilder();
    tables.forEach((name, table) -> text.append("[" + name + "]\n" + table.text() + (tables.size() > 1 ? "\n" : "")));
    return text.toString();
  }

  private static int widest(Collection<String> texts) {
    return texts.stream().mapToInt(String::length).max().orElse(0);
  }
}

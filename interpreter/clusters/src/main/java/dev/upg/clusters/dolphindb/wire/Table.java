package dev.upg.clusters.dolphindb.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table that a server gives back. Built row by row. */
public final class Table {
  /** Types of columns that are used, with their numbers in the protocol. */
  public enum Type {
    BOOL(1), INT(4), LONG(5), TIMESTAMP(12), DOUBLE(16), STRING(18);

    private final int number;

    Type(int number) {
      this.number = number;
    }

    int number() {
      return number;
    }
  }

  /** @param values null where there is none */
  record Column(String name, Type type, List<Object> values) {}

  private final List<Column> columns = new ArrayList<>();

  /** @param columns as {@code name TYPE}, separated by commas */
  public Table(String columns) {
    for (var column : columns.split(",")) {
      var words = column.strip().split(" ");
      this.columns.add(new Column(words[0], Type.valueOf(words[1]), new ArrayList<>()));
    }
  }

  public Table row(@Nullable Object... values) {
    if (values.length != columns.size()) {
      throw new IllegalArgumentException(columns.size() + " columns, but " + Arrays.toString(values));
    }
    for (int i = 0; i < values.length; i++) {
      columns.get(i).values().add(values[i]);
    }
    return this;
  }

  public int rows() {
    return columns.getFirst().values().size();
  }

  List<Column> columns() {
    return columns;
  }
}

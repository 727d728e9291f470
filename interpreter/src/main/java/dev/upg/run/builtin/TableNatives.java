package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Module {@code table}. */
final class TableNatives {
  private static final Pattern PAIR = Pattern.compile("^\\s*(\\S+)\\s*: ?(.*?)\\s*$");

  private TableNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("table.rows", TableNatives::rows);
    natives.put("table.pairs", TableNatives::pairs);
    natives.put("table.ruled",
        call -> RuledTable.find(call.text(0)).map(table -> rows(table.columns(), table.cells())).orElse(Value.NONE));
  }

  private static Value rows(NativeCall call) {
    var wanted = call.list(1).stream().map(Value::show).toList();
    var lines = call.text(0).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      var columns = TextNatives.words(lines.get(i));
      if (columns.containsAll(wanted)) {
        var body = lines.stream().skip(i + 1L).takeWhile(line -> !line.isBlank());
        return rows(columns, body.map(TextNatives::words).toList());
      }
    }
    return Value.NONE;
  }

  private static Value rows(List<String> columns, List<List<String>> table) {
    var rows = new ArrayList<Value>();
    for (var cells : table) {
      var row = new LinkedHashMap<Value, Value>();
      for (int i = 0; i < Math.min(cells.size(), columns.size()); i++) {
        row.put(Value.text(columns.get(i)), Value.text(cells.get(i)));
      }
      rows.add(new Value.Entries(row));
    }
    return new Value.Items(rows);
  }

  private static Value pairs(NativeCall call) {
    var pairs = new LinkedHashMap<Value, Value>();
    call.text(0).lines().map(PAIR::matcher).filter(java.util.regex.Matcher::matches)
        .forEach(pair -> pairs.put(Value.text(pair.group(1)), Value.text(pair.group(2))));
    return new Value.Entries(pairs);
  }
}

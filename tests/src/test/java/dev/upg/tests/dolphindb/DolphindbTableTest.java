package dev.upg.tests.dolphindb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cases.CaseFile;
import dev.upg.cases.CaseFile.Exchange;
import dev.upg.cases.CaseFile.Line;
import dev.upg.cases.CaseRun;
import dev.upg.cases.PlannedCase;
import dev.upg.cases.RecordedCase;
import dev.upg.tests.library.LibraryCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.ObjectMapper;

/** Module {@code dolphindb} against recorded answers: one {@code .case} file for each function and state. */
public class DolphindbTableTest {
  static final Path CASES = Path.of("src/test/resources/stdlib/dolphindb");
  private static final ObjectMapper JSON = new ObjectMapper();

  @TestFactory
  Stream<DynamicTest> asksAndUnderstandsWhatItShould() throws IOException {
    return LibraryCase.files(CASES, 25).stream()
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), file.toUri(), () -> check(file)));
  }

  public static List<RecordedCase> recorded() throws IOException {
    var cases = new ArrayList<RecordedCase>();
    for (var file : LibraryCase.files(CASES, 25)) {
      cases.add(RecordedCase.of(read(file)));
    }
    return cases;
  }

  private static void check(Path file) throws IOException {
    assertEquals(List.of(), CaseRun.problems(read(file)), file::toString);
    PlannedCase.check(read(file));
  }

  private static CaseFile read(Path file) throws IOException {
    var written = CaseFile.read(file);
    var settings = new ArrayList<>(written.settings());
    settings.addAll(List.of(new Line(0, "playbook", "playbook.txt"), new Line(0, "param", "password=123456")));
    var exchanges = new ArrayList<Exchange>();
    for (var exchange : written.exchanges()) {
      exchanges.add(expanded(exchange));
    }
    return new CaseFile(file, settings, exchanges);
  }

  /** These cases name a server by its alias, such as {@code agent43} for the agent on the first host, and give the whole script. */
  private static Exchange expanded(Exchange exchange) throws IOException {
    var alias = exchange.node();
    if (alias.startsWith("host-")) {
      return exchange;
    }
    int host = alias.charAt(alias.length() - 1) - '2';
    var site = alias.equals("*")
        ? "<hidden>"
        : "10.10.11." + host + ":" + (alias.startsWith("HActl") ? 8920 : alias.startsWith("agent") ? 8921 : 8922);
    var lines = new ArrayList<>(List.of(new Line(0, "$", "dolphindb " + site + " " + exchange.request())));
    for (var line : exchange.lines()) {
      lines.add(switch (line.word()) {
        case "json" -> new Line(line.number(), "out", line.rest());
        case "rows-file" -> new Line(line.number(), "out",
            JSON.writeValueAsString(rows(CASES.resolve("answers").resolve(line.rest().strip()))));
        default -> line;
      });
    }
    return new Exchange(exchange.number(), alias.equals("*") ? "*" : "host-" + host, "", exchange.always(), lines);
  }

  /** The records of a table: numbers where a cell is one, null where it is empty. */
  private static List<Object> rows(Path file) throws IOException {
    var lines = Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")).toList();
    var names = lines.getFirst().split("\t", -1);
    var rows = new ArrayList<Object>();
    for (var line : lines.subList(1, lines.size())) {
      var cells = line.split("\t", -1);
      Map<String, Object> row = new LinkedHashMap<>();
      for (int i = 0; i < names.length; i++) {
        var cell = i < cells.length ? cells[i] : "";
        row.put(names[i], cell.matches("-?\\d+") ? Long.valueOf(cell) : cell);
      }
      rows.add(row);
    }
    return rows;
  }
}

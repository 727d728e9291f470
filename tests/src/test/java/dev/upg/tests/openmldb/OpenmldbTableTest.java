package dev.upg.tests.openmldb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cases.CaseFile;
import dev.upg.cases.CaseFile.Exchange;
import dev.upg.cases.CaseFile.Line;
import dev.upg.cases.CaseRun;
import dev.upg.cases.PlannedCase;
import dev.upg.cases.RecordedCase;
import dev.upg.tests.library.LibraryCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.ObjectMapper;

/** Module {@code openmldb} against the samples: one {@code .case} file for each function and state. */
public class OpenmldbTableTest {
  static final Path CASES = Path.of("src/test/resources/stdlib/openmldb");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, String> ENDPOINTS = Map.of("ns1", "172.24.4.39:7527", "ns2", "172.24.4.40:7527",
      "tablet1", "172.24.4.39:10921", "tablet2", "172.24.4.40:10921", "tablet3", "172.24.4.56:10921",
      "apiserver", "172.24.4.40:9080", "taskmanager", "172.24.4.40:9902");

  @TestFactory
  Stream<DynamicTest> asksAndUnderstandsWhatItShould() throws IOException {
    var tests = new ArrayList<DynamicTest>();
    for (var file : LibraryCase.files(CASES, 60)) {
      var recorded = CaseFile.read(file);
      // The generations differ only in what the client prints.
      boolean asksTheClient = recorded.exchanges().stream().anyMatch(one -> one.request().startsWith("$ SHOW"));
      for (var generation : asksTheClient ? Generation.values() : new Generation[]{Generation.V0_8_4}) {
        tests.add(DynamicTest.dynamicTest(file.getFileName() + " " + generation, file.toUri(),
            () -> check(recorded, generation)));
      }
    }
    return tests.stream();
  }

  public static List<RecordedCase> recorded() throws IOException {
    var cases = new ArrayList<RecordedCase>();
    for (var file : LibraryCase.files(CASES, 60)) {
      cases.add(RecordedCase.of(expanded(CaseFile.read(file), Generation.V0_8_4)));
    }
    return cases;
  }

  private static void check(CaseFile written, Generation generation) throws IOException {
    var file = expanded(written, generation);
    assertEquals(List.of(), CaseRun.problems(file), written.path()::toString);
    // These repairs fail in a `repeating` block, which a plan only lists.
    if (!written.path().getFileName().toString().matches("(delete_copy|follow|recover_replicas)-.*")) {
      PlannedCase.check(file);
    }
  }

  private static CaseFile expanded(CaseFile written, Generation generation) throws IOException {
    var settings = new ArrayList<>(written.settings());
    settings.add(new Line(0, "playbook", "playbook.txt"));
    var exchanges = new ArrayList<Exchange>();
    for (var exchange : written.exchanges()) {
      exchanges.add(exchange.request().startsWith("connect to") ? exchange : expanded(exchange, generation));
    }
    return new CaseFile(written.path(), settings, exchanges);
  }

  /** These cases name a node by its host, and a request as {@code $ PART OF A COMMAND}, {@code GET PATH} or {@code METHOD BODY}. */
  private static Exchange expanded(Exchange exchange, Generation generation) throws IOException {
    var words = exchange.request().split(" ", 2);
    boolean isCommand = words[0].equals("$");
    var lines = new ArrayList<Line>();
    if (!isCommand) {
      var site = ENDPOINTS.get(exchange.node());
      lines.add(new Line(0, "$", words[0].equals("GET")
          ? "GET " + site + words[1]
          : "POST " + site + "/<hidden>/" + exchange.request() + (words.length == 1 ? "<hidden>" : "")));
    }
    for (var line : exchange.lines()) {
      var rest = line.rest().strip();
      lines.addAll(switch (line.word()) {
        case "json" -> lines("out", rest);
        case "skipped" -> lines("out", "null");
        case "json-file", "out-file" ->
          lines("out", isCommand ? generation.tells(Samples.text(rest)) : Samples.text(rest));
        case "err-file" -> lines("err", Samples.text(rest));
        case "told" -> lines("out", JSON.writeValueAsString(Samples.told(words[0], List.of(rest.split(" ")))));
        case "exit" -> lines(isCommand ? "exit" : "status", rest);
        default -> List.of(line);
      });
    }
    var node = exchange.node().replaceFirst("^ns", "nameserver").replaceFirst("(?<=\\D)$", "1").replaceFirst("\\d$",
        "-$0");
    return new Exchange(exchange.number(), node, isCommand ? words[1] : "", exchange.always(), lines);
  }

  private static List<Line> lines(String word, String text) {
    return text.lines().map(line -> new Line(0, word, line)).toList();
  }
}

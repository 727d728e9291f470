package dev.upg.show.report;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.upg.Golden;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.RunFolder;
import dev.upg.show.evidence.EvidenceFile;
import dev.upg.show.evidence.EvidenceReader;
import dev.upg.show.view.Recorded;
import dev.upg.transport.host.OutputListener.Stream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xml.sax.InputSource;
import tools.jackson.databind.ObjectMapper;

/** Each form of the same runs. */
final class RunReportTest {
  private static final Path EXPECTED = Path.of("src/test/resources/run-report");

  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"success", "failure", "resumed", "aborted", "cut", "hostile", "without evidence"})
  void isWrittenAsTheGoldenFilesSay(String name) throws Exception {
    var report = new Tales(folder).told(name);
    var base = name.replace(' ', '-');
    var json = json(report);
    assertEquals(List.of(), problems(json));
    var junit = junit(report);
    var suite = DocumentBuilderFactory.newInstance().newDocumentBuilder()
        .parse(new InputSource(new StringReader(junit)));
    assertEquals(suite.getDocumentElement().getAttribute("tests"), String.valueOf(suite.getElementsByTagName("testcase")
        .getLength()));
    var html = html(report);
    assertTrue(html.chars().noneMatch(c -> c < ' ' && c != '\n'), "a control character");
    var laidOut = new ObjectMapper().readTree(json).toPrettyString() + "\n";
    assertAll(() -> Golden.compare(EXPECTED.resolve(base + ".json"), laidOut),
        () -> Golden.compare(EXPECTED.resolve(base + ".xml"), junit),
        () -> Golden.compare(EXPECTED.resolve(base + ".html"),
            html.replaceFirst("(?s)<style>.*</style>", "<style></style>")));
  }

  /** The first process died at kv-1; the second is at work on kv-2. */
  @Test
  void theOpenWorkOfARunningProcessIsInProgress() throws IOException {
    var report = new Tales(folder).told("running");
    var html = html(report);
    assertAll(() -> assertTrue(html.contains("<td>restart kv-1</td><td>interrupted</td>"), html),
        () -> assertTrue(html.contains("<td>restart kv-2</td><td>in progress</td>")),
        () -> assertTrue(html.contains("restart kv-2 (in progress)")),
        () -> assertEquals(List.of(), html.lines().filter(line -> line.contains("kv-2") || line.contains("lag(node)"))
            .filter(line -> line.contains("interrupted") || line.matches(".*class=\"\\w+ (cut|bad)\".*")).toList()),
        () -> assertEquals(1, junit(report).lines().filter(line -> line.contains("its process ended")).count()));
  }

  @Test
  void theOpenWorkOfAnEarlierProcessStaysInterrupted() throws IOException {
    var html = html(new Tales(folder).told("resuming"));
    assertTrue(html.contains("<td>restart kv-1</td><td>interrupted</td>"), html);
    assertTrue(html.contains("The event log of process 1 stops early"), html);
  }

  @Test
  void anOpenChangeInTheJournalOfARunningProcessIsInProgress() throws IOException {
    var html = html(new Tales(folder).told("running without evidence"));
    assertTrue(html.contains("<td>./kv restart</td><td>in progress</td>"), html);
  }

  @ParameterizedTest
  @ValueSource(strings = {"running", "running without evidence"})
  void anUnfinishedNodeOfARunningRunIsNoError(String name) throws IOException {
    var junit = junit(new Tales(folder).told(name));
    assertEquals(Set.of("<skipped message=\"it isn't over\"/>"),
        Pattern.compile("the node as a whole.*\n *(.*)").matcher(junit).results().map(match -> match.group(1))
            .collect(Collectors.toSet()),
        junit);
  }

  /** Only a change whose process is gone has an unknown result. */
  @ParameterizedTest
  @CsvSource({"running without evidence, 0", "resuming, 1", "cut, 1"})
  void aRunningChangeIsNotUnknown(String name, int unknown) throws IOException {
    var json = json(new Tales(folder).told(name));
    assertEquals(List.of(), problems(json));
    assertEquals(unknown, new ObjectMapper().readTree(json).get("unknown").size());
  }

  @Test
  void nothingHostileBecomesMarkup() throws IOException {
    var html = html(new Tales(folder).told("hostile"));
    assertFalse(html.contains("<script"), html);
    assertFalse(html.contains("[31m"), "a colour");
    assertTrue(
        html.contains("&lt;script&gt;alert(&#39;x&#39;)&lt;/script&gt; &amp; &quot;red&quot; \\x07\\u202e]]&gt;"));
  }

  @Test
  void theSchemaRefusesWhatIsWrong() throws IOException {
    assertFalse(problems("{\"version\":2}").isEmpty());
    assertFalse(problems(json(new Tales(folder).told("success")).replace("\"succeeded\",\"why", "\"fine\",\"why"))
        .isEmpty());
  }

  /** A page that a browser opens, however much was done; it says what it left out. */
  @Test
  void aLongRunHasAPageOfBoundedSize() throws IOException {
    var run = new RunFolder(folder);
    try (var evidence = EvidenceFile.open(run)) {
      for (int i = 0; i < 6_000; i++) {
        var node = "node-" + i % 200;
        evidence.on(
            new RunEvent.CommandStarted(Recorded.at(i), i, node, i % 2 == 0, "command " + i, Optional.empty(), false));
        evidence.on(new RunEvent.CommandOutput(Recorded.at(i), i, node, Stream.STDOUT, "x".repeat(1_000)));
        evidence.on(new RunEvent.CommandEnded(Recorded.at(i), i, node, Optional.of(0), Duration.ZERO));
      }
    }
    var html = html(
        RunReport.of("r", Optional.empty(), "its journal is damaged", EvidenceReader.read(run), Recorded.at(0),
            "upg 1"));
    assertTrue(html.length() < 8_000_000, "characters: " + html.length());
    assertTrue(html.contains("Omitted to keep this page small: 1,000 commands"));
  }

  static String html(RunReport report) {
    var text = new StringWriter();
    HtmlReport.write(report, ZoneOffset.UTC, new PrintWriter(text));
    return text.toString();
  }

  private static String json(RunReport report) throws IOException {
    var text = new StringWriter();
    JsonReport.write(report, new PrintWriter(text));
    return text.toString();
  }

  private static String junit(RunReport report) {
    var text = new StringWriter();
    JunitReport.write(report, new PrintWriter(text));
    return text.toString();
  }

  private static List<?> problems(String json) throws IOException {
    try (var schema = RunReportTest.class.getResourceAsStream("/run-report.schema.json")) {
      return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
          .getSchema(new ObjectMapper().readTree(schema)).validate(
              new ObjectMapper().readTree(json));
    }
  }
}

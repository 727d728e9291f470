package dev.upg.rehearse.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.Disaster.Kind;
import dev.upg.rehearse.Outage;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.Violation.Invariant;
import dev.upg.show.view.Screen;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xml.sax.InputSource;
import tools.jackson.databind.ObjectMapper;

final class RehearsalReportTest {
  private static final RehearsalRequest.Selection SELECTION = new RehearsalRequest.Selection(7, 0, List.of(),
      OptionalInt.empty(), Optional.of(Duration.ofMinutes(5)));
  private static final Path EXPECTED = Path.of("src/test/resources/rehearse");
  private static final SourceFile FILE = new SourceFile("a&b.upg", "balancer_off()\nrestart(\n  node)\n");
  private static final Optional<Span> OFF = Optional.of(new Span(FILE, 0, 14));
  private static final Optional<Span> RESTART = Optional.of(new Span(FILE, 15, 31));
  private static final Outage ONE_DOWN = new Outage(List.of("kv-1"), 3, true, List.of());
  private static final Outage TWO_DOWN = new Outage(List.of("kv-1", "kv-2"), 3, false,
      List.of(new Outage.Majority(Optional.of("kv"), List.of("kv-1", "kv-2"), 3, RESTART)));
  private static final TrialResult UNDISTURBED = undisturbed();
  private static final TrialResult SIMPLEST = trial("abort:2", Kind.ABORT, 1, 2, setting("balancer", "kv-2"));
  private static final List<TrialResult> TRIALS = List.of(
      trial("kills:1", Kind.KILLS, 7, 1, setting("balancer", "kv-1")),
      trial("abort:1", Kind.ABORT, 1, 3, setting("balancer", "kv-1"), setting("weight", "kv-1"),
          setting("weight", "kv-2")),
      SIMPLEST, trial("kill:1", Kind.KILL, 1, 1), trial("drop:1", Kind.DROP, 0, 0),
      trial("slow:1", Kind.SLOW, 1, 1,
          new Violation(Invariant.CUSTOM, "lag", "\"lag < 5\" doesn't hold:\n\u001b[31m延迟 ]]>", RESTART)));

  private final StringWriter text = new StringWriter();
  private final PrintWriter out = new PrintWriter(text);
  private Instant now = Instant.EPOCH;

  @Test
  void textShowsEachViolationOnceWithItsSimplestRun() {
    for (var report : List.of(report(UNDISTURBED, TRIALS, false), report(UNDISTURBED, TRIALS.subList(3, 4), true),
        report(undisturbed(setting("weight", "kv-1")), List.of(), false),
        report(new TrialResult(Optional.empty(), 0, 0, List.of(), Set.of(), TWO_DOWN, List.of(), Optional.empty(),
            Duration.ZERO), List.of(), false))) {
      RehearsalText.write(report, Screen.plain(true), out);
      out.println("-----");
    }
    Golden.compare(EXPECTED.resolve("report.txt"), text.toString());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      4    | 1379 | Tried 0.2% and found no violations. The remaining 1,375 disasters would take about 3m.
      1    | 1379 | Tried under 0.1% and found no violations. The remaining 1,378 disasters would take about 3m.
      2999 | 3000 | Tried 99.9% and found no violations. The remaining 1 disaster would take about 3m.
      20   | 20   | Tried 100% and found no violations.
      """)
  void theShareIsNeverRoundedUp(int tried, int available, String conclusion) {
    var result = new RehearsalResult("kv", UNDISTURBED, available, Collections.nCopies(tried, TRIALS.get(3)), List.of(),
        Duration.ofMinutes(3), List.of(), false);
    RehearsalText.write(new RehearsalReport(Path.of("a.upg"), result, SELECTION, Duration.ZERO, "", Map.of()),
        Screen.plain(true), out);
    assertEquals(conclusion, text.toString().lines().toList().getLast());
  }

  @Test
  void json() throws IOException {
    RehearsalJson.write(report(UNDISTURBED, TRIALS, false), out);
    assertEquals(1, text.toString().lines().count());
    Golden.compare(EXPECTED.resolve("report.json"),
        new ObjectMapper().readTree(text.toString()).toPrettyString() + "\n");
  }

  @Test
  void junit() throws Exception {
    RehearsalJunit.write(report(UNDISTURBED, TRIALS, true), out);
    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(text.toString())));
    Golden.compare(EXPECTED.resolve("report.xml"), text.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "terminal"})
  void progress(String where) {
    var screen = new Screen(where.equals("terminal"), false, true, () -> 48, () -> 24);
    var progress = new RehearsalProgress(out, screen, () -> now,
        SELECTION);
    progress.note("Starting");
    progress.note("Starting");
    now = now.plusSeconds(40);
    progress.waiting(Optional.of("kv-1: 3 left"));
    progress.tick();
    progress.planned("kv", UNDISTURBED, TRIALS.stream().map(trial -> trial.disaster().orElseThrow()).toList(), 20);
    for (int i = 0; i < TRIALS.size(); i++) {
      now = now.plusSeconds(14);
      progress.waiting(i == 3 ? Optional.of("kv-2:\n5 left") : Optional.empty());
      if (i == 3) {
        progress.tick();
      }
      progress.finished(TRIALS.get(i), Duration.ofSeconds(14).multipliedBy(TRIALS.size() - i - 1));
    }
    progress.close();
    progress.tick();
    Golden.compare(EXPECTED.resolve("progress-" + where + ".txt"), text.toString().replace("\r\u001b[K", "<erase>\n"));
  }

  private static RehearsalReport report(TrialResult undisturbed, List<TrialResult> trials, boolean stopped) {
    var result = new RehearsalResult("kv", undisturbed, 20, trials,
        undisturbed.violations().isEmpty() ? List.of(OFF.orElseThrow(), RESTART.orElseThrow()) : List.of(),
        Duration.ofMinutes(3), List.of("Writes aren't checked."), stopped);
    return new RehearsalReport(Path.of(FILE.name()), result, SELECTION, Duration.ofSeconds(84),
        "upg rehearse 'a&b.upg'",
        Map.of(SIMPLEST, Path.of("rehearsal.html")));
  }

  private static Violation setting(String name, String node) {
    return new Violation(Invariant.SETTINGS_RESTORED, name, name + " on " + node + " is off, expected on",
        Optional.empty());
  }

  private static TrialResult undisturbed(Violation... violations) {
    return new TrialResult(Optional.empty(), 0, 0, List.of(), Set.of(), ONE_DOWN, List.of(violations), Optional.empty(),
        Duration.ofSeconds(2));
  }

  private static TrialResult trial(String id, Kind kind, int strikes, int steps, Violation... violations) {
    return new TrialResult(Optional.of(new Disaster(id, kind, kind.title(), OFF.stream().toList())), strikes, 0,
        IntStream.rangeClosed(1, steps).mapToObj(step -> "step " + step).toList(),
        strikes == 0 ? Set.of() : Set.of(OFF.orElseThrow()), kind == Kind.SLOW ? TWO_DOWN : ONE_DOWN,
        List.of(violations),
        Optional.empty(), Duration.ofMillis(1500));
  }
}

package dev.upg.tests.pegasus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cases.CaseProgram;
import dev.upg.cases.Expectation;
import dev.upg.cases.RecordedCase;
import dev.upg.cases.Response;
import dev.upg.cases.ScriptedHosts;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.tests.library.LeapingClock;
import dev.upg.tests.library.LibraryCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Module {@code pegasus} against recorded answers: one {@code .case} file for each function and state. */
public class PegasusTableTest {
  static final Path CASES = Path.of("src/test/resources/stdlib/pegasus");

  private static final String PLAYBOOK = """
      playbook "Case"

      use package
      use pegasus
      use pegasus_server as server
      use pegasus_upgrade as upgrade
      use report
      use service

      inventory {
        group meta    { nodes 1..; home: path; port: int = 34601; address: string? }
        group replica { nodes 1..; home: path; port: int = 34801; address: string?; container: string? }
      }

      fun coded(findings: list<report.Finding>) -> list<string> {
        return findings.map(one -> "${one.code} ${pegasus.old_texts([one])[0]}")
      }

      let cluster = pegasus.cluster(metas: meta, replicas: replica, tools: "/opt/pegasus-tools")
      %s
      """;

  @TempDir
  private Path folder;

  private final Map<String, CheckedProgram> programs = new ConcurrentHashMap<>();

  @TestFactory
  Stream<DynamicTest> sendsAndUnderstandsWhatItShould() throws IOException {
    var tests = new ArrayList<DynamicTest>();
    for (var file : LibraryCase.files(CASES, 50)) {
      var recorded = Case.read(file);
      for (var generation : recorded.tried()) {
        tests.add(DynamicTest.dynamicTest(file.getFileName() + " " + generation, file.toUri(),
            () -> check(file, recorded, generation)));
      }
    }
    return tests.stream();
  }

  /** Each case in the first generation that it holds for, unless that needs other addresses. */
  public static List<RecordedCase> recorded() throws IOException {
    var cases = new ArrayList<RecordedCase>();
    var test = new PegasusTableTest();
    for (var file : LibraryCase.files(CASES, 50)) {
      var written = Case.read(file);
      written.tried().stream().sorted().filter(one -> one != Generation.G3 || written.inventory().equals("master"))
          .limit(1).map(written::as)
          .forEach(wanted -> cases.add(new RecordedCase(file,
              wanted.isExpression() ? wanted.expression() : wanted.program(),
              () -> LibraryCase.bind(test.program(wanted, file), CASES.resolve(wanted.inventory() + ".ini"), Map.of()),
              () -> hosts(wanted, new ArrayList<>(), new LeapingClock()).responder())));
    }
    return cases;
  }

  private void check(Path file, Case recorded, Generation generation) throws IOException {
    var wanted = recorded.as(generation);
    var bound = LibraryCase.bind(program(wanted, file), inventory(wanted, generation), Map.of());
    var sent = new ArrayList<String>();
    var clock = new LeapingClock();
    var told = LibraryCase.run(bound, Natives.all(), hosts(wanted, sent, clock), clock);
    if (wanted.failure().isPresent()) {
      LibraryCase.assertPlanFailsLikeRun(bound, fresh -> hosts(wanted, new ArrayList<>(), fresh));
    }
    var shell = shell(bound);
    var expected = wanted.exchanges().stream().map(exchange -> line(exchange.node(),
        exchange.text().isEmpty() ? shell : exchange.text(), exchange.input())).toList();
    assertEquals(lines(expected.stream()),
        lines(IntStream.range(0, sent.size())
            .mapToObj(
                i -> i < expected.size() && Expectation.whole(List.of(expected.get(i))).test(sent.get(i))
                    ? expected.get(i)
                    : sent.get(i))),
        () -> "sent; " + told.failed());
    told.assertEnds(wanted.failure());
    wanted.value()
        .ifPresent(value -> assertEquals(List.of(wanted.isExpression() ? "[" + value + "]" : value), told.said()));
  }

  /** Stricter than {@code upg test}: probes, too, must come in the order listed, and none may be repeated. */
  private static ScriptedHosts hosts(Case wanted, List<String> sent, Clock clock) {
    return new ScriptedHosts(request -> {
      sent.add(line(request.node(), request.text().replaceFirst("# admin shell: .*\n|^# send .*\ncat > \\S+ && ", ""),
          request.input()));
      return wanted.exchanges().stream().skip(sent.size() - 1).findFirst()
          .map(next -> Response.of(next.code(), next.stdout(), next.stderr())).orElse(Response.of(0, "", ""));
    }, clock);
  }

  private static String line(String host, String text, String input) {
    return host + " $ " + text.stripTrailing()
        + (input.isEmpty() ? "" : "\n> " + input.stripTrailing().replace("\n", "\n> "));
  }

  /** With the addresses of the generation. */
  private Path inventory(Case wanted, Generation generation) throws IOException {
    var file = CASES.resolve(wanted.inventory() + ".ini");
    if (generation != Generation.G3 || wanted.inventory().equals("master")) {
      return file;
    }
    return Files.writeString(folder.resolve("later.ini"), Pattern.compile("(?<=address=)\\S+")
        .matcher(Files.readString(file)).replaceAll(address -> LaterAnswers.name(address.group())));
  }

  /** The generations share a program more often than not. */
  private CheckedProgram program(Case wanted, Path file) {
    return programs.computeIfAbsent(wanted.program(), text -> new LibraryCase(file, PLAYBOOK).program(text,
        wanted.isExpression() ? CaseProgram.saysIfAny(wanted.expression()) : text));
  }

  private static String shell(Bound bound) {
    return bound.groups().get("meta").stream().map(Value.NodeRef::variables)
        .filter(variables -> variables.containsKey("address") && variables.containsKey("port"))
        .map(variables -> variables.get("address").show() + ":" + variables.get("port").show())
        .collect(Collectors.joining(",", "{ ./run.sh shell --cluster '",
            "' <&3 & } 3<&0; trap \"rm -f config-shell.ini.$!\" EXIT; trap 'exit 143' HUP INT TERM; wait $!"));
  }

  private static String lines(Stream<String> sent) {
    return String.join("\n", sent.toList());
  }
}

package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Gate;
import dev.upg.Sample;
import dev.upg.Sampled;
import dev.upg.cases.CaseFile;
import dev.upg.cases.RecordedCase;
import dev.upg.tests.dolphindb.DolphindbTableTest;
import dev.upg.tests.openmldb.OpenmldbTableTest;
import dev.upg.tests.pegasus.PegasusTableTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * A probe that fails is never an answer. In each recorded case, each probe's response in turn becomes a failure, a timeout, an empty output and
 * half of it. No gate may then pass, and no server may count as stopped, except as {@code valid-answers.txt} allows.
 */
final class FailedProbesTest {
  private static final Path CASES = Path.of("src/test/resources/stdlib");

  /** A line of {@code valid-answers.txt}. */
  private record Allowed(Pattern cases, Pattern probe, Set<String> damages, boolean mayChangeVerdict) {
    static Allowed of(String line) {
      var fields = line.split(" {2,}", -1);
      return new Allowed(Pattern.compile(fields[0]), Pattern.compile(fields[1]), Set.of(fields[2].split(",", -1)),
          fields[3].equals("answer"));
    }

    boolean covers(String name, FailedProbes.Fault fault) {
      return cases.matcher(name).lookingAt() && probe.matcher(fault.probe()).find()
          && damages.contains(fault.damage().name().toLowerCase(Locale.ROOT))
          && (mayChangeVerdict || !fault.changesVerdict());
    }
  }

  @Gate
  @Sampled
  @TestFactory
  Stream<DynamicTest> cases() throws IOException {
    var allowed = Files.readAllLines(CASES.resolve("valid-answers.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#")).map(Allowed::of).toList();
    var all = new ArrayList<RecordedCase>();
    LibraryCase.files(CASES, 1).stream().filter(file -> Files.exists(file.resolveSibling("preamble.txt")))
        .forEach(file -> all.add(RecordedCase.of(CaseFile.read(file))));
    all.addAll(PegasusTableTest.recorded());
    all.addAll(OpenmldbTableTest.recorded());
    all.addAll(DolphindbTableTest.recorded());
    all.removeIf(one -> !Pattern.compile(System.getProperty("cases", "")).matcher(name(one)).find());
    return Sample.of(20, all).stream().map(one -> DynamicTest.dynamicTest(name(one), one.file().toUri(),
        () -> assertEquals(List.of(), new FailedProbes(one).faults().stream()
            .filter(fault -> allowed.stream().noneMatch(line -> line.covers(name(one), fault))).distinct().toList())));
  }

  private static String name(RecordedCase recorded) {
    return CASES.relativize(recorded.file()).toString();
  }
}

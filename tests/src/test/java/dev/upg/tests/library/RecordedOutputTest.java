package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Gate;
import dev.upg.Sample;
import dev.upg.cases.CaseFile;
import dev.upg.cases.CaseRun;
import dev.upg.cases.PlannedCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Does what {@code upg test} does, in each directory of the library's cases that has a {@code preamble.txt}. */
class RecordedOutputTest {
  private static final Path DATABASES = Path.of("src/test/resources/stdlib");
  private static final int SAMPLE = 40;

  @TestFactory
  Stream<DynamicTest> sample() throws IOException {
    return Sample.of(SAMPLE, files()).stream().map(RecordedOutputTest::test);
  }

  @Gate
  @TestFactory
  Stream<DynamicTest> otherCases() throws IOException {
    var sample = Sample.of(SAMPLE, files());
    return files().stream().filter(file -> !sample.contains(file)).map(RecordedOutputTest::test);
  }

  private static List<Path> files() throws IOException {
    var only = System.getProperty("cases", "");
    return LibraryCase.files(DATABASES, 1).stream()
        .filter(file -> Files.exists(file.resolveSibling("preamble.txt")) && file.toString().contains(only)).toList();
  }

  private static DynamicTest test(Path file) {
    return DynamicTest.dynamicTest(DATABASES.relativize(file).toString(), file.toUri(), () -> {
      assertEquals(List.of(), CaseRun.problems(CaseFile.read(file)), file::toString);
      PlannedCase.check(CaseFile.read(file));
    });
  }
}

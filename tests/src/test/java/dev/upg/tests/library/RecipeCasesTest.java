package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.cases.CaseFile;
import dev.upg.cases.CaseRun;
import dev.upg.tests.check.Programs;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs {@code playbooks/recipes} on scripted hosts. */
final class RecipeCasesTest {
  @TestFactory
  Stream<DynamicTest> cases() {
    return Golden.files(Programs.RESOURCES.resolve("recipes"), ".case").stream()
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(),
            () -> assertEquals(List.of(), CaseRun.problems(CaseFile.read(file)))));
  }
}

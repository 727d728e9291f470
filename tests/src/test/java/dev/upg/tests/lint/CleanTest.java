package dev.upg.tests.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.cli.files.ReadyMade;
import dev.upg.language.library.Library;
import dev.upg.lint.Finding;
import dev.upg.lint.LibraryFacts;
import dev.upg.lint.Linter;
import dev.upg.lint.Profile;
import dev.upg.lint.rule.Rules;
import dev.upg.tests.check.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** What is delivered has nothing that the strictest profile finds, but for what it allows with a reason. */
final class CleanTest {
  @TestFactory
  Stream<DynamicTest> playbooks() {
    return Golden.files(Programs.ROOT.resolve("playbooks"), ".upg").stream().map(file -> DynamicTest.dynamicTest(
        file.getFileName().toString(),
        () -> assertEquals("", Programs.rendered(Linted.all(Programs.compile(file), Profile.STRICT)))));
  }

  /** Compiled in an empty directory, where no import can be found. */
  @TestFactory
  Stream<DynamicTest> copiesOfPlaybooksWithImports(@TempDir Path empty) {
    return Golden.files(Programs.ROOT.resolve("playbooks"), ".upg").stream()
        .filter(file -> Golden.read(file).contains("\nuse \"./"))
        .flatMap(file -> ReadyMade
            .named(Programs.ROOT.resolve("playbooks").relativize(file).toString().replace(".upg", "")).stream())
        .map(playbook -> DynamicTest.dynamicTest(playbook.name(), () -> assertEquals("",
            Programs
                .rendered(Linted.all(Programs.compile(playbook.copy(), empty.resolve("copy.upg")), Profile.STRICT)))));
  }

  @TestFactory
  Stream<DynamicTest> modulesOfTheLibrary() {
    var library = Library.standard();
    var linter = new Linter(Rules.ALL, Linted.TODAY, LibraryFacts.NONE);
    return library.libraryModules().stream().map(name -> DynamicTest.dynamicTest(name,
        () -> assertEquals("", Programs.rendered(linter
            .lint(Linted.subject(library.load(name), Optional.empty()), Linted.settings(Profile.STRICT)).stream()
            .map(Finding::diagnostic).toList()))));
  }

  /** Its texts of commands, too, as {@code upg lint} shows them to shellcheck. */
  @Test
  @Thorough
  void commands(@TempDir Path folder) {
    var program = Path.of("/usr/bin/shellcheck");
    assumeTrue(Files.isExecutable(program), "there is no shellcheck");
    var linted = new Session(folder).with("PATH", program.getParent().toString()).run("lint", "--profile", "strict",
        Programs.ROOT.resolve("playbooks").toString(), Programs.ROOT.resolve("stdlib/src/main/resources").toString());
    assertTrue(linted.seen().startsWith("no problems in "), linted.seen());
  }
}

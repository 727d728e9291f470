package dev.upg.tests.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.upg.transport.host.Host;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which package knows which. */
final class PackagesTest {
  private static final String ROOT = "dev.upg.";
  private static final JavaClasses CLASSES = new ClassFileImporter()
      .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
      .withImportOption(location -> !location.contains("upg-tests")).importPackages("dev.upg");

  /** The top-level folders, from the lowest to the highest. */
  private static final List<String> FOLDERS = List.of("grammar", "language", "lint", "transport", "inventory", "run",
      "practice", "show", "rehearse", "cases", "lsp", "cli", "clusters");

  @Test
  void aFolderUsesOnlyLowerOnes() {
    classes().should().resideInAnyPackage(packages(FOLDERS)).check(CLASSES);
    for (int i = 1; i < FOLDERS.size(); i++) {
      noClasses().that().resideInAnyPackage(packages(FOLDERS.subList(0, i))).should().dependOnClassesThat()
          .resideInAnyPackage(packages(FOLDERS.subList(i, i + 1))).check(CLASSES);
    }
  }

  @Test
  void onlyTheCommandAndTheEditorUseLint() {
    only("dev.upg.lint..", packages(List.of("lint", "lsp", "cli")));
  }

  @Test
  void showReadsEventsAndRecordsButRunsNothing() {
    noClasses().that().resideInAPackage("dev.upg.show..").should().dependOnClassesThat()
        .resideInAnyPackage(packages(List.of("run.effect", "run.eval", "run.execute", "run.builtin"))).check(CLASSES);
  }

  @Test
  void practiceClustersKnowOnlyTheClockOfARun() {
    noClasses().that().resideInAnyPackage(packages(List.of("practice", "clusters"))).should()
        .dependOnClassesThat(resideInAnyPackage(packages(List.of("run", "show", "rehearse", "cli")))
            .and(resideOutsideOfPackage("dev.upg.run.clock..")))
        .check(CLASSES);
  }

  @Test
  void arrowsGoOneWay() {
    slices().matching("dev.upg.(*)..").should().beFreeOfCycles().check(CLASSES);
    slices().matching("dev.upg.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void playbooksReachNodesThroughEffectsOnly() {
    noClasses().that()
        .resideInAnyPackage("dev.upg.run.eval..", "dev.upg.run.builtin..", "dev.upg.run.execute..",
            "dev.upg.run.plan..")
        .should().dependOnClassesThat().areAssignableTo(Host.class).check(CLASSES);
  }

  @Test
  void libraryTypesStayInOnePackage() {
    only("org.antlr..", "dev.upg.language.parse..", "dev.upg.inventory.jinja..", "dev.upg.grammar..");
    only("net.schmizz..", "dev.upg.transport.ssh..");
    only("com.hierynomus..", "dev.upg.transport.ssh..");
    only("org.apache.sshd..", "dev.upg.clusters.host..");
    only("com.xxdb..", "dev.upg.transport.dolphindb..");
    only("org.postgresql..", "dev.upg.run.store.postgres..");
    only("picocli..", "dev.upg.cli..");
    only("org.yaml..", "dev.upg.language.compile..", "dev.upg.language.diagnostic..", "dev.upg.clusters.folder..",
        "dev.upg.inventory..", "dev.upg.cli..");
    only("com.github.difflib..", "dev.upg.language.source..");
    only("org.eclipse.lsp4j..", "dev.upg.lsp..");
    only("com.google.gson..", "dev.upg.lsp..");
  }

  @Test
  void onlyTheCommandHasTheProcess() {
    // SingleHost is the main class of another process.
    noClasses().that().resideOutsideOfPackage("dev.upg.cli..").and().doNotHaveSimpleName("SingleHost").should()
        .accessField(System.class, "out").orShould()
        .accessField(System.class, "err").orShould().callMethod(System.class, "exit", int.class).check(CLASSES);
  }

  /** A run's time comes from its clock. Connections, practice clusters and the terminal use the machine's. */
  @Test
  void onlyTheClockTellsTime() {
    noClasses().that()
        .resideOutsideOfPackages(packages(List.of("run.clock", "transport", "practice", "clusters", "cli")))
        .should().callMethod(Thread.class, "sleep", long.class).orShould()
        .callMethod(Thread.class, "sleep", java.time.Duration.class).orShould()
        .callMethod(java.time.Instant.class, "now").orShould().callMethod(System.class, "currentTimeMillis").orShould()
        .callMethod(System.class, "nanoTime").check(CLASSES);
  }

  @Test
  void namesSayWhatAClassIs() {
    noClasses().should().haveSimpleNameContaining("Util").orShould().haveSimpleNameContaining("Helper").orShould()
        .haveSimpleNameEndingWith("Manager").orShould().haveSimpleNameEndingWith("Impl").check(CLASSES);
  }

  private static void only(String library, String... packages) {
    noClasses().that().resideOutsideOfPackages(packages).should().dependOnClassesThat().resideInAPackage(library)
        .check(CLASSES);
  }

  private static String[] packages(List<String> folders) {
    return folders.stream().map(folder -> ROOT + folder + "..").toArray(String[]::new);
  }
}

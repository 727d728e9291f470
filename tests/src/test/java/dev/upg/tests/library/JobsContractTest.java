package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Mark;
import dev.upg.language.check.Reach;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Effect;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What "The four jobs" in {@code playbooks/README.md} promises, for every database and for the one in "Your own database". */
@ParameterizedClass
@ValueSource(strings = {"pegasus", "dolphindb", "openmldb", "kafka", "redis", "patroni", "etcd", "zookeeper",
    "cassandra", "mongodb", "mysql", "redis_cluster", "opensearch", "elasticsearch", "galera", "rabbitmq", "manual"})
class JobsContractTest {
  private static final List<String> WAYS = List.of("version: string", "archive: path", "install_command: string",
      "packages: list<string>", "image: string");
  private static final List<String> PACE = List.of("heal_timeout: duration", "soak: duration",
      "pause_between: duration", "room: size");
  private static final List<String> CHANGING = List.of("upgrade", "restart", "rollback");

  private static final Pattern FILE = Pattern.compile("(?s)`([\\w.]+)`:\\n```upg\\n(.*?)```");

  @TempDir
  static Path manual;

  @Parameter
  String database = "";

  @BeforeAll
  static void writeTheManualsFiles() throws IOException {
    for (var file : FILE.matcher(Golden.read(Programs.ROOT.resolve("playbooks/docs/your-database.md"))).results()
        .toList()) {
      Files.writeString(manual.resolve(file.group(1)), file.group(2));
    }
  }

  @Test
  void everyJobFollowsTheProtocol() {
    for (var job : CHANGING) {
      var program = job(job);
      assertEquals(List.of(), Stream.of("prepare", "verify", "conclude")
          .filter(step -> !Term.of(program.unit(), program.module())
              .reaches(function -> function.signature().name().equals(step)
                  && function.module().name().equals("rolling for " + module())))
          .toList(), job);
    }
  }

  /** The engine would otherwise put its own order before that of the database. */
  @Test
  void aRollbackHasItsOwnInterlock() {
    var program = job("rollback");
    assertTrue(program.unit().statements().stream().anyMatch(statement -> Term.of(statement, program.module())
        .reaches(function -> function.marks().has(Mark.Kind.INTERLOCK))));
  }

  @Test
  void anUpgradeBeginsWithAtMostTwelveLinesOfParameters() {
    var lines = job("upgrade").unit().span().text().lines().toList();
    var parameters = IntStream.range(0, lines.size()).filter(at -> lines.get(at).startsWith("param "))
        .summaryStatistics();
    assertTrue(parameters.getMax() - parameters.getMin() < 12, parameters::toString);
  }

  @Test
  void theJobsHaveTheSameParameters() {
    assertHas("upgrade", Stream.of(WAYS, PACE, List.of("update_os: bool")));
    assertHas("rollback", Stream.of(WAYS, PACE));
    assertHas("restart", Stream.of(PACE, List.of("files: list<string>", "command: string", "update_os: bool")));
  }

  @Test
  void everyJobHasHooksAndCanUndoItsFiles() {
    for (var job : CHANGING) {
      assertHas(job, Stream.of(List.of("before_each: string", "after_each_local: string", "undo_command: string",
          job.equals("upgrade") ? "files: list<string>" : "restore_files: string")));
      var program = job(job);
      assertTrue(Term.of(program.unit(), program.module())
          .reaches(function -> function.signature().name().equals("_run_hook")), job);
    }
  }

  @Test
  void aChoiceOfYesOrNoIsABool() {
    for (var job : CHANGING) {
      assertEquals(List.of(), parameters(job)
          .filter(text -> text.matches(".*: \"(no|accept)\" \\| \"\\w+\"")).toList(), job);
    }
  }

  @Test
  void theStepsOfEveryJobStandInTheUpgrade() {
    for (var job : isOfManual() ? List.<String>of() : CHANGING) {
      var files = Reach.from(job(job), CheckedModule::isPlaybook).parts().stream()
          .flatMap(part -> Children.all(part.code(), Statement.Step.class).stream()
              .filter(step -> Term.of(step, part.module()).reaches(JobsContractTest::installs)))
          .map(step -> step.span().file().name()).distinct().toList();
      assertEquals(List.of("upgrade.upg"), files, job);
    }
  }

  private static boolean installs(CheckedFunction function) {
    return function.signature().name().equals("install");
  }

  @Test
  void aCheckChangesNothing() {
    var check = job("check");
    assertTrue(check.isReadOnly());
    assertFalse(
        Children.any(check.unit(), node -> (node instanceof Expression.RemoteCommand command && command.changes())
            || (node instanceof Expression.Call call && check.module().resolution(call).effect() == Effect.ACTION)));
  }

  @Test
  void theModuleIsSmallAndHasTheCommonNames() {
    var documented = Objects.requireNonNull(job("upgrade").module().uses().get(module())).offered()
        .filter(one -> Docs.isListed(one.doc())).map(one -> one.name().text()).filter(name -> !name.matches("[A-Z].*"))
        .toList();
    assertTrue(documented.size() <= 40, documented::toString);
    var control = isPatroni() ? Stream.of("restart") : Stream.of("stop", "start");
    assertEquals(List.of(), Stream.concat(control, Stream.of("problems", "preflight", "due", "leads", "running_version",
        "prepare", "install", "verify", isOfManual() ? "roll" : "discover")).filter(name -> !documented.contains(name))
        .toList());
  }

  private void assertHas(String job, Stream<List<String>> wanted) {
    var declared = parameters(job).toList();
    assertEquals(List.of(), wanted.flatMap(List::stream)
        .filter(one -> !declared.contains(one) && !(isPatroni() && one.startsWith("image"))).toList(), job);
  }

  /** Patroni stops and starts PostgreSQL itself, so upg can only ask for a restart, and can't replace a container. */
  private boolean isPatroni() {
    return database.equals("patroni");
  }

  private boolean isOfManual() {
    return database.equals("manual");
  }

  private String module() {
    return isOfManual() ? "mongodb" : database;
  }

  private Stream<String> parameters(String job) {
    return job(job).declaredParameters().values().stream().map(parameter -> parameter.name() + ": " + parameter.type());
  }

  private CheckedProgram job(String name) {
    return Programs
        .compile((isOfManual() ? manual : Programs.ROOT.resolve("playbooks").resolve(database)).resolve(name + ".upg"))
        .program()
        .orElseThrow();
  }
}

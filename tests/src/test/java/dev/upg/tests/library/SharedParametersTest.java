package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Reach;
import dev.upg.language.library.Library;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Expression;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A parameter that the ready-made jobs share is declared once, in a record of {@code service}, and every job that accepts it uses it. */
class SharedParametersTest {
  private static final Path PLAYBOOKS = Programs.ROOT.resolve("playbooks");
  private static final Map<String, Declaration.RecordDeclaration> RECORDS = Library.standard().load("service").unit()
      .declarations().stream().filter(Declaration.RecordDeclaration.class::isInstance)
      .collect(Collectors.toMap(one -> "service." + one.name().text(), Declaration.RecordDeclaration.class::cast));
  private static final Map<String, CheckedProgram> JOBS = jobs();

  /** DolphinDB restores its own backups, so it has no use for the archives that {@code upg rollback} names in {@code undoes}. */
  @Test
  void aJobUsesEveryFieldThatItAccepts() {
    var exempt = Map.of("dolphindb/rollback.upg", List.of("undoes"), "dolphindb/single-node-rollback.upg",
        List.of("undoes"));
    assertEquals(exempt, inEachJob(SharedParametersTest::ignored));
  }

  @Test
  void aNewFieldOfPaceWouldReachTheSteps() {
    assertEquals(List.of(), JOBS.keySet().stream().filter(job -> goesServerByServer(JOBS.get(job))
        && !new FieldFlow(JOBS.get(job), Map.of("pace", List.of("new"))).passes("new", "prepare")).toList());
  }

  @Test
  void aJobDeclaresAFieldAgainOnlyForAnotherDefaultOrComment() {
    assertEquals(Map.of(), inEachJob(SharedParametersTest::redeclared));
  }

  @Test
  void aCopyThatNobodyReadsIsNoUse(@TempDir Path folder) throws IOException {
    var program = compile(Files.writeString(folder.resolve("copies.upg"), """
        playbook "Copies"
        use service
        param pace from service.Pace
        param room: size = 1GiB  ## Free disk space required on each node.
        record Change { soak: duration; limit: duration; room: size; pace: service.Pace }
        action rest(change: Change) { pause change.soak + change.limit + change.pace.pause_between }
        let change = Change(pace.soak, pace.heal_timeout, pace.room, pace)
        rest(change.with(limit: 1s))
        """));
    assertEquals(List.of("heal_timeout", "room"),
        Stream.of("heal_timeout", "pause_between", "room", "soak").filter(ignored(program)::contains).toList());
    assertEquals(List.of("room"), redeclared(program));
  }

  private static List<String> ignored(CheckedProgram job) {
    var sets = sets(job).collect(Collectors.toMap(set -> set.name().text(),
        set -> recordOf(set).fields().stream().map(field -> field.name().text()).toList()));
    var flow = new FieldFlow(job, sets);
    return sets.values().stream().flatMap(List::stream).filter(field -> !flow.uses(field)).distinct().sorted().toList();
  }

  /** A job that changes all servers at once, or none, can't use all of {@code Pace}. So it may have its own {@code room}, for example. */
  private static List<String> redeclared(CheckedProgram job) {
    var pace = RECORDS.get("service.Pace").fields().stream().map(field -> field.name().text()).toList();
    return job.declaredParameters().values().stream().filter(own -> own.source().isEmpty())
        .filter(own -> job.isInSet(own.name())
            ? sets(job).anyMatch(set -> repeats(own, recordOf(set)))
            : pace.contains(own.name()) && goesServerByServer(job))
        .map(CheckedProgram.Parameter::name).toList();
  }

  private static boolean repeats(CheckedProgram.Parameter own, Declaration.RecordDeclaration record) {
    return record.fields().stream().anyMatch(field -> field.name().text().equals(own.name())
        && text(field.defaultValue()).equals(text(own.defaultValue()))
        && record.fieldDocs().get(record.fields().indexOf(field)).equals(own.doc()));
  }

  private static Optional<String> text(Optional<Expression> value) {
    return value.map(one -> one.span().text());
  }

  private static boolean goesServerByServer(CheckedProgram job) {
    return Reach.from(job, module -> true).functions().stream()
        .anyMatch(function -> function.signature().name().equals("pause_before"));
  }

  private static Stream<Declaration.ParamSet> sets(CheckedProgram job) {
    return job.unit().declarations().stream().filter(Declaration.ParamSet.class::isInstance)
        .map(Declaration.ParamSet.class::cast).filter(set -> RECORDS.containsKey(set.type().span().text()));
  }

  private static Declaration.RecordDeclaration recordOf(Declaration.ParamSet set) {
    return RECORDS.get(set.type().span().text());
  }

  private static Map<String, List<String>> inEachJob(Function<CheckedProgram, List<String>> faults) {
    var found = new TreeMap<String, List<String>>();
    JOBS.forEach((name, job) -> found.put(name, faults.apply(job)));
    found.values().removeIf(List::isEmpty);
    return found;
  }

  /** The playbooks of earlier releases keep the parameters that they had. */
  private static Map<String, CheckedProgram> jobs() {
    var jobs = new TreeMap<String, CheckedProgram>();
    for (var file : Golden.files(PLAYBOOKS, ".upg")) {
      if (Files.exists(file.resolveSibling("upgrade.upg"))) {
        Programs.compile(file).program()
            .filter(job -> Docs.isListed(job.unit().doc()) || sets(job).findAny().isPresent())
            .ifPresent(job -> jobs.put(PLAYBOOKS.relativize(file).toString(), job));
      }
    }
    return jobs;
  }

  private static CheckedProgram compile(Path file) {
    return Programs.compile(file).program().orElseThrow();
  }
}

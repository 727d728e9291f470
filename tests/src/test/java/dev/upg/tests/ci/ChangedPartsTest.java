package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.tests.check.Programs;
import dev.upg.tests.ci.ProjectCopy.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which jobs {@code .ci/sweep --changed} picks: for paths of this repository, and the changes of a small one. */
@Thorough
final class ChangedPartsTest {
  private static final ProjectCopy REPOSITORY = new ProjectCopy(Programs.ROOT);
  private static final String ALL = "cassandra,dolphindb,elasticsearch,etcd,galera,kafka,mongodb,mysql,openmldb,opensearch,patroni,pegasus,rabbitmq,redis,redis_cluster,zookeeper";
  private static final String LIBRARY = "stdlib/src/main/resources/upg/";
  private static final String MAIN = "interpreter/src/main/java/dev/upg/";
  /** Two jobs run at a time, and the build takes a few of the 30 minutes. */
  private static final int BUDGET_SECONDS = 2 * 25 * 60;

  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      MAIN + "run/execute/Run.java | properties:ResumeInvariantsTest servers:etcd/way-back machines:etcd/rollback",
      LIBRARY + "core/list.upg | properties:ResumeInvariantsTest",
      LIBRARY + "compat/etcd.upg | servers:etcd/way-back rehearsals:etcd/upgrade.upg machines:etcd/rollback",
      LIBRARY + "rolling/steps.upg | long:MoreStoriesTest",
      "playbooks/kafka/practice/start | servers:kafka/way-back rehearsals:kafka/upgrade.upg",
      "interpreter/clusters/src/main/java/dev/upg/clusters/pegasus/model/Leader.java | rehearsals:pegasus/upgrade.upg",
      "tests/machines/network.sh | machines:etcd/rollback"})
  void aChangeGetsItsMostLikelyJobsWithinHalfAnHour(String path, String expected) throws Exception {
    var picked = picked(path);
    assertTrue(picked.keySet().containsAll(List.of(expected.split(" ", -1))), picked::toString);
    assertTrue(picked.values().stream().mapToInt(seconds -> seconds).sum() <= BUDGET_SECONDS, picked::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"tests/src/test/java/dev/upg/tests/endtoend/FaultsTest.java | long:FaultsTest",
      "tests/src/test/java/dev/upg/tests/endtoend/Tmux.java | long:LiveTerminalTest",
      "tests/src/test/java/dev/upg/tests/resume/Shrinker.java | properties:ResumeInvariantsTest",
      "tests/machines/redis/crash-loop.sh | machines:redis/crash-loop", "tests/machines/redis/deleted.sh | ''",
      "playbooks/docs/tutorial.md | long:TutorialTest", "playbooks/kafka/README.md | ''"})
  void aSmallChangeGetsOnlyItsJob(String path, String job) throws Exception {
    var picked = new TreeSet<>(picked(path).keySet());
    // This class names the helpers too.
    picked.remove("long:ChangedPartsTest");
    assertEquals(job, String.join(" ", picked));
  }

  @Test
  void anUnknownFileGetsPartOfTheReleaseCheck() throws Exception {
    var picked = picked("a new folder/a file").keySet();
    var release = REPOSITORY.run(".ci/sweep", "--list").output().lines().toList();
    assertTrue(!picked.isEmpty() && release.containsAll(picked), picked::toString);
  }

  @Test
  void aChangedTestIsPickedBesideAChangeOfTheEngine() throws Exception {
    var picked = picked(MAIN + "run/execute/Run.java", "tests/src/test/java/dev/upg/tests/editors/VimTest.java");
    assertTrue(picked.containsKey("long:VimTest"), picked::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"rolling/steps.upg | " + ALL, "proc/proc.upg | " + ALL,
      "http/http.upg | elasticsearch,openmldb,opensearch,patroni,pegasus,rabbitmq",
      "redis/redis.upg | redis,redis_cluster",
      "redis_cluster/preflight.upg | redis_cluster"})
  void aModuleStandsForTheDatabasesThatUseItDirectlyOrNot(String file, String databases) throws Exception {
    var parts = REPOSITORY.run("sh", "-c", "echo \"$0\" | .ci/parts", LIBRARY + file).output();
    assertEquals(databases, Pattern.compile("rehearsals:(\\w+) ").matcher(parts).results().map(match -> match.group(1))
        .sorted().collect(Collectors.joining(",")));
  }

  /** The rules name tests and packages, which may be renamed. */
  @Test
  void theSweepKnowsEveryPartThatARuleNames() throws Exception {
    var named = REPOSITORY.run("grep", "-oE", "(properties|long|rehearsals|disasters|servers|machines):[A-Za-z/-]+",
        ".ci/parts").output();
    assertTrue(named.contains("long:TutorialTest"), named);
    var listed = REPOSITORY.run(Stream.concat(Stream.of(".ci/sweep", "--list"), named.lines()).toArray(String[]::new));
    assertEquals(0, listed.code(), listed::output);
  }

  @Test
  void aDatabaseHasTheTestsThatNameItOnlyThroughAHelper() throws Exception {
    var tests = REPOSITORY.run(".ci/tests-of", "--database", "pegasus").output();
    assertTrue(tests.contains("/FaultsTest.java") && tests.contains("/GenerationsTest.java"), tests);
    assertFalse(tests.contains("/DolphindbFaultsTest.java"), tests);
  }

  @Test
  void changesCountFromWhereTheBranchLeftItsBase() throws Exception {
    var project = new ProjectCopy(folder).copy(".ci/sweep", ".ci/parts", ".ci/pick", ".ci/jobs", ".ci/tests-of");
    for (var name : List.of("playbooks/README.md", "interpreter/pom.xml", ".ci/times.txt", ".ci/release-check.txt",
        "tests/src/test/resources/servers.txt", "tests/src/test/resources/rehearsals.txt")) {
      project.write(name, "");
    }
    assertEquals(new Result(0, ""), project.run("sh", "-ec", """
        exec 2>&1
        export GIT_CONFIG_GLOBAL=/dev/null
        commit() { git add -A; git -c user.name=test -c user.email=test@localhost commit -qm "$1"; }
        mkdir -p tests/machines/redis
        cd tests/machines/redis
        for name in committed edited elsewhere same; do echo $name > $name.sh; done
        git init -q -b main ../../..
        commit first
        git checkout -qb work
        git checkout -q main
        echo >> elsewhere.sh; commit 'on main'
        git checkout -q work
        echo >> committed.sh; commit 'on the branch'
        echo >> edited.sh
        echo > new.sh"""));

    assertEquals("machines:redis/committed machines:redis/edited machines:redis/new", listed(project, "--changed"));
    assertEquals("machines:redis/edited machines:redis/new", listed(project, "7", "--changed", "HEAD"));

    project.run("sh", "-c", "git checkout -q . && git clean -qf");
    project.write("a page's name.md", "");
    assertTrue(listed(project, "--changed", "HEAD").startsWith("No job of the sweep tests these changes"));
    assertEquals(2, project.run(".ci/sweep", "--changed", "no-such-branch").code());
  }

  /** The output without its first line, which counts the files. */
  private static String listed(ProjectCopy project, String... arguments) throws Exception {
    var result = project
        .run(Stream.concat(Stream.of(".ci/sweep", "--list"), Stream.of(arguments)).toArray(String[]::new));
    assertEquals(0, result.code(), result.output());
    return result.output().lines().skip(1).collect(Collectors.joining(" "));
  }

  /** The seconds of each job. */
  private static Map<String, Integer> picked(String... paths) throws Exception {
    var result = REPOSITORY.run("sh", "-c", "echo \"$0\" | .ci/parts | .ci/pick 2> /dev/null",
        String.join("\n", paths));
    assertEquals(0, result.code(), result.output());
    return result.output().lines().map(line -> line.split(" ", -1))
        .collect(Collectors.toMap(words -> words[0], words -> Integer.valueOf(words[1])));
  }
}

package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.tests.check.Programs;
import dev.upg.tests.ci.ProjectCopy.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which parts {@code .ci/sweep --changed} picks: {@code .ci/parts} on this repository, and the changes of a small one. */
@Gate
final class ChangedPartsTest {
  private static final ProjectCopy REPOSITORY = new ProjectCopy(Programs.ROOT);
  private static final String ALL = "cassandra,dolphindb,etcd,kafka,mongodb,mysql,openmldb,opensearch,patroni,pegasus,redis,redis_cluster,zookeeper";
  private static final String LIBRARY = "stdlib/src/main/resources/upg/";
  private static final String EVERYTHING = "properties long rehearsals servers machines";

  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      LIBRARY + "compat/etcd.upg | long:etcd,lint,mutation rehearsals:etcd servers:etcd machines:etcd",
      LIBRARY + "etcd/health.upg | long:etcd,lint,mutation rehearsals:etcd servers:etcd machines:etcd",
      LIBRARY + "haproxy/haproxy.upg | long:library,lint", LIBRARY + "core/list.upg | " + EVERYTHING,
      "playbooks/kafka/practice/start | long:kafka,lint,mutation rehearsals:kafka servers:kafka",
      "interpreter/clusters/src/main/java/dev/upg/clusters/pegasus/model/Leader.java"
          + " | properties:clusters long:pegasus,lint,mutation rehearsals:pegasus",
      "interpreter/src/main/java/dev/upg/run/execute/Run.java | " + EVERYTHING, "a new folder/a file | " + EVERYTHING,
      "tests/src/test/java/dev/upg/tests/endtoend/FaultsTest.java | long:FaultsTest",
      "tests/src/test/java/dev/upg/tests/endtoend/Tmux.java | long:LiveTerminalTest",
      "tests/src/test/java/dev/upg/tests/endtoend/RealServersTest.java | servers",
      "tests/src/test/java/dev/upg/tests/resume/Shrinker.java | properties:ResumeInvariantsTest",
      "tests/machines/redis/crash-loop.sh | machines:redis/crash-loop",
      "tests/machines/redis/cluster.sh | machines:redis", "tests/machines/redis/deleted.sh | ''",
      "playbooks/docs/tutorial.md | long:TutorialTest", "playbooks/kafka/README.md | ''"})
  void aPathHasItsParts(String path, String parts) throws Exception {
    assertEquals(parts, String.join(" ", parts(path)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "rolling/steps.upg | " + ALL,
      "service/systemd.upg | " + ALL,
      "proc/proc.upg | " + ALL,
      "http/http.upg | openmldb,opensearch,patroni", "redis/redis.upg | redis,redis_cluster",
      "redis_cluster/preflight.upg | redis_cluster"})
  void aModuleStandsForTheDatabasesThatUseItDirectlyOrNot(String file, String databases) throws Exception {
    var parts = parts(LIBRARY + file);
    assertTrue(parts.contains("rehearsals:" + databases), parts::toString);
  }

  @Test
  void partsOfOneKindAreMerged() throws Exception {
    assertEquals(List.of("long:etcd,lint,mutation,kafka", "rehearsals:etcd,kafka", "servers", "machines:etcd"),
        parts("playbooks/etcd/check.upg", "playbooks/kafka/check.upg", "tests/src/test/resources/servers.txt"));
  }

  /** The rules name tests and packages, which may be renamed. */
  @Test
  void theSweepKnowsEveryPartThatARuleNames() throws Exception {
    var named = REPOSITORY.run("grep", "-oE", "(properties|long|rehearsals|servers|machines):[A-Za-z,]*[A-Za-z]",
        ".ci/parts").output();
    assertTrue(named.contains("long:TutorialTest"), named);
    assertEquals(new Result(0, named),
        REPOSITORY.run(Stream.concat(Stream.of(".ci/sweep", "--list"), named.lines()).toArray(String[]::new)));
  }

  @Test
  void aDatabaseHasTheTestsThatNameItOnlyThroughAHelper() throws Exception {
    var tests = REPOSITORY.run(".ci/tests-of", "--database", "pegasus").output();
    assertTrue(tests.contains("/FaultsTest.java") && tests.contains("/GenerationsTest.java"), tests);
    assertFalse(tests.contains("/DolphindbFaultsTest.java"), tests);
  }

  @Test
  void changesCountFromWhereTheBranchLeftItsBase() throws Exception {
    var project = new ProjectCopy(folder).copy(".ci/sweep", ".ci/parts", ".ci/tests-of");
    project.write("playbooks/README.md", "");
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

    assertEquals("machines:redis/committed,redis/edited,redis/new", lastLine(project, "--changed"));
    assertEquals("machines:redis/edited,redis/new", lastLine(project, "7", "--changed", "HEAD"));

    project.run("sh", "-c", "git checkout -q . && git clean -qf");
    project.write("a page's name.md", "");
    assertTrue(lastLine(project, "--changed", "HEAD").startsWith("No part of the sweep tests these changes"));
    assertEquals(2, project.run(".ci/sweep", "--changed", "no-such-branch").code());
  }

  private static String lastLine(ProjectCopy project, String... arguments) throws Exception {
    var result = project
        .run(Stream.concat(Stream.of(".ci/sweep", "--list"), Stream.of(arguments)).toArray(String[]::new));
    assertEquals(0, result.code(), result.output());
    return result.output().lines().toList().getLast();
  }

  private static List<String> parts(String... paths) throws Exception {
    var result = REPOSITORY.run(Stream.concat(Stream.of(".ci/parts"), Stream.of(paths)).toArray(String[]::new));
    assertEquals(0, result.code(), result.output());
    return result.output().lines().toList();
  }
}

package dev.upg.tests.adversary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.run.session.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restart of a cluster whose first member already runs the new version. It must start no member on another version than it has run. */
@Gate
class OtherFilesTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      CURRENT | 1.0.1 | -     | would start with the files of 1.0.1, but it runs 1.0.0
      DEAD    | 1.0.1 | 1.0.0 | would start with the files of 1.0.1, but upg last saw it run 1.0.0
      DEAD    | 1.0.0 | 1.0.1 | would start with the files of 1.0.0, but upg last saw it run 1.0.1
      DEAD    | 1.0.0 | -     | which version has opened its data is unknown
      DEAD    | 1.0.0 | 1.0.0 | SUCCEEDED
      CURRENT | 1.0.0 | 1.0.1 | SUCCEEDED
      """)
  void theSecondMemberKeepsItsVersion(Member.State state, String installed, String recorded, String expected)
      throws IOException {
    var adversary = new Adversary(new Story(Database.CONVERTING, Job.UPGRADE));
    var first = adversary.cluster.member("kv1");
    first.installed = Cluster.NEW;
    first.start();
    var second = adversary.cluster.member("kv2");
    second.state = state;
    second.installed = installed;
    second.pastVersions.addAll(recorded.equals("-") ? List.of() : List.of(recorded));
    var upg = new Upg(Libraries.CURRENT, Database.CONVERTING, directory);
    int process = second.pid;
    var result = upg.restart(adversary, new MemoryRuns(new CopyOnWriteArrayList<>(), adversary.launch()));
    var transcript = adversary.transcript + result.name();
    assertTrue(transcript.contains(expected), transcript);
    assertEquals(List.of(Cluster.OLD, result == RunResult.SUCCEEDED), List.of(second.running, second.pid != process),
        transcript);
  }
}

package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade that replaces {@code config.ini} together with the package, and its rollback. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class PegasusConfigTest extends PegasusAdvice {
  private static final String GOOD = "# new\n";
  private static final String BAD = "[apps.replica]\npools = INGESTION\n";
  private static final String CAUSE = " exited after it was started: invalid enum configuration '.apps.replica. pools = INGESTION'";

  private final Map<String, String> originals = new HashMap<>();

  @BeforeEach
  void start() throws IOException {
    cluster = new Upgrade();
    for (var node : cluster.now().nodes()) {
      originals.put(node.name(), Files.readString(config(node.name())));
      write(node.name(), GOOD);
    }
  }

  @Test
  void eachRoleGetsItsFileInOneRestartAndTheRollbackPlaybookRestoresIt() throws IOException {
    var collector = Files.writeString(folder.resolve("collector.ini"), originals.get("collector-1") + "# own\n");
    String[] options = {"--limit", NODE + ",meta-2,collector-1", "--set", "replica_config=" + each(), "--set",
        "collector_config=" + collector};
    succeeds(run("upgrade.upg", options));
    assertRuns(NODE, "2.5.0", GOOD);
    assertRuns("meta-2", "2.5.0", "");
    assertRuns("collector-1", "2.5.0", "# own\n");
    assertTrue(succeeds(run("upgrade.upg", options)).contains("nothing was installed"));
    assertEquals(2, cluster.now().node(NODE).starts());

    var returned = succeeds(rollback());
    List.of(NODE, "meta-2", "collector-1").forEach(node -> assertRuns(node, "2.4.0", ""));
    assertEquals(originals.get(NODE) + GOOD, replacedFile(returned));
    Files.writeString(config(NODE), originals.get(NODE) + "# later\n");
    succeeds(rollback());
    assertRuns(NODE, "2.4.0", "# later\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica-3", "meta-2", "collector-1"})
  void aStartThatTheFileBreaksIsRolledBackAlsoAfterAResume(String node) throws IOException {
    write(node, BAD);
    var failed = fails(upgrade(NODE + "," + node), node + CAUSE);
    assertFalse(failed.contains("pegasus server starting"), failed);
    fails(upg("resume"), node + CAUSE);
    succeeds(upg("rollback", "--yes"));
    assertRuns(NODE, "2.4.0", "");
    assertRuns(node, "2.4.0", "");
    assertTrue(cluster.now().healthy());
  }

  @Test
  void aCorrectedFileIsInstalledByAResumeAndRolledBackToTheOriginal() throws IOException {
    write(NODE, BAD);
    var failed = fails(upgrade(NODE), CAUSE);
    write(NODE, GOOD);
    succeeds(follow(failed, "on this machine and run"));
    assertRuns(NODE, "2.5.0", GOOD);
    succeeds(upg("rollback", "--yes"));
    assertRuns(NODE, "2.4.0", "");
  }

  @Test
  void aNewRunRepairsTheServerAndKeepsTheOriginal() throws IOException {
    write(NODE, BAD);
    fails(upgrade(NODE), CAUSE);
    succeeds(upg("abort"));
    write(NODE, GOOD);
    succeeds(upgrade(NODE));
    assertRuns(NODE, "2.5.0", GOOD);
    succeeds(rollback());
    assertRuns(NODE, "2.4.0", "");
  }

  @Test
  void aFileThatIsAddedOnResumeIsRolledBack() throws IOException {
    cluster.control().inject("never-starts", "replica-3");
    fails(run("upgrade.upg", "--limit", NODE + ",replica-3"), "exited after");
    cluster.control().heal("never-starts", "replica-3");
    var resumed = succeeds(upg("resume", "--accept-changes", "--set", "config=" + each()));
    assertTrue(resumed.contains("differs from the given file on " + NODE + "."), resumed);
    assertRuns("replica-3", "2.5.0", GOOD);
    succeeds(upg("rollback", "--yes"));
    assertRuns(NODE, "2.4.0", "");
    assertRuns("replica-3", "2.4.0", "");
  }

  @Test
  void aServerThatHasTheVersionGetsOnlyTheFileAndReturnsOnlyThat() throws IOException {
    succeeds(run("upgrade.upg", "--limit", NODE));
    succeeds(upgrade(NODE));
    assertRuns(NODE, "2.5.0", GOOD);
    succeeds(upg("rollback", "--yes"));
    assertRuns(NODE, "2.5.0", "");
  }

  @Test
  void aCommandThatReplacesBinLosesNeitherFile() throws IOException {
    var command = "install_command=cp -R bin next; sed -i \"s/^version=.*/version=$VERSION/\" next/pegasus_server; "
        + "echo '# packaged' > next/config.ini; rm -f next/config.ini.*; rm -r bin; mv next bin";
    succeeds(run("simplified.upg", "--limit", NODE, "--set", "archive=", "--set", command, "--set",
        "config=" + each()));
    assertRuns(NODE, "2.5.0", GOOD);
    succeeds(upg("rollback", "--yes"));
    assertRuns(NODE, "2.4.0", "");
  }

  @Test
  void aRollbackTakesAFileOfItsOwn() throws IOException {
    succeeds(upgrade(NODE));
    write(NODE, "# for 2.4\n");
    succeeds(upg("rollback", "--yes", "--set", "replica_config=" + each()));
    assertRuns(NODE, "2.4.0", "# for 2.4\n");
    succeeds(rollback());
    assertRuns(NODE, "2.4.0", "# for 2.4\n");
  }

  @Test
  void theFilesThatRelease030LeftAreRolledBack() throws Exception {
    succeeds(run("upgrade.upg", "--limit", "collector-1"));
    sh(cluster.home("collector-1"), """
        set -e; mkdir .configs; cd bin
        cp config.ini ../.configs/2.4.0.ini; chmod 440 ../.configs/2.4.0.ini; cp config.ini config.ini.before
        echo '# new' >> config.ini; cp config.ini config.ini.sent
        """);
    var returned = succeeds(upg("rollback", "--yes"));
    assertRuns("collector-1", "2.4.0", "");
    assertEquals("r--r-----", mode("collector-1"));
    assertEquals(originals.get("collector-1") + GOOD, replacedFile(returned));
  }

  @Test
  void aLinkBecomesAFileWithTheSameModeAndItsTargetStays() throws Exception {
    var shared = Files.move(config("collector-1"), folder.resolve("shared.ini"));
    Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("r--r-----"));
    Files.createSymbolicLink(config("collector-1"), shared);
    succeeds(run("configuration.upg", "--limit", "collector-1", "--set", "config=" + file("collector-1")));
    assertRuns("collector-1", "2.4.0", GOOD);
    assertEquals("r--r-----", mode("collector-1"));
    assertEquals(originals.get("collector-1"), Files.readString(shared));
  }

  @Test
  void aPlanShowsTheDifferences() throws IOException {
    var words = cluster.command(Upgrade.playbook("configuration.upg"), "--limit", "collector-1", "--set",
        "config=" + file("collector-1"));
    words[0] = "plan";
    var plan = succeeds(upg(words));
    assertTrue(plan.lines().anyMatch(line -> line.matches(".*\\+ ?# new")), plan);
    assertRuns("collector-1", "2.4.0", "");
  }

  @Test
  void aMissingFileIsRefusedBeforeAnyChange() throws IOException {
    Files.delete(file("meta-3"));
    assertTrue(fails(upgrade(NODE + ",meta-3"), "preflight failed(?s:.*)meta-3.ini").contains("Nothing was changed"));
  }

  private Path file(String node) {
    return folder.resolve(node + ".ini");
  }

  private String mode(String node) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(config(node)));
  }

  private Path each() {
    return file("{name}");
  }

  private void write(String node, String added) throws IOException {
    Files.writeString(file(node), originals.get(node) + added);
  }

  private Session.Result upgrade(String nodes) {
    return run("upgrade.upg", "--limit", nodes, "--set", "config=" + each());
  }

  private Session.Result rollback() {
    return run("rollback.upg", "--set", "version=2.4.0", "--set", "archive=");
  }

  private Session.Result upg(String... words) {
    return cluster.session(folder).run(words);
  }

  private void assertRuns(String node, String version, String added) {
    assertEquals(version, cluster.now().node(node).version(), node);
    assertTrue(cluster.now().node(node).running(), node);
    assertEquals(originals.get(node) + added, Golden.read(config(node)), node);
  }
}

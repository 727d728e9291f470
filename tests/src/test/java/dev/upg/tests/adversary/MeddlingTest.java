package dev.upg.tests.adversary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.upg.Gate;
import dev.upg.language.library.Library;
import dev.upg.run.session.RunResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The upgrade fails in the second member's turn, and the operator changes a member before the next command. Nobody repairs the cluster, so upg
 * must act on what it finds.
 */
@Gate
class MeddlingTest {
  private static final Map<List<Object>, Upg> COMPILED = new ConcurrentHashMap<>();

  @TempDir
  private static Path directory;

  /** How the second member's turn fails. */
  enum Trouble {
    STOP_FAILS, INSTALLATION_FAILS, START_FAILS, RELEASE_HANGS, RELEASE_LAGS
  }

  enum Command { RESUME, ROLLBACK }

  /** The run's result, or else the rule that it has broken. */
  private record Outcome(String verdict, String transcript) {}

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      CAREFUL    | STOP_FAILS         | kv2 | STOPS          | RESUME
      CAREFUL    | INSTALLATION_FAILS | kv2 | NOTHING        | RESUME
      CAREFUL    | START_FAILS        | kv2 | STARTS         | RESUME
      DRAINING   | INSTALLATION_FAILS | kv2 | STARTS         | RESUME
      DRAINING   | START_FAILS        | kv2 | STARTS         | RESUME
      CAREFUL    | INSTALLATION_FAILS | kv2 | STARTS         | ROLLBACK
      CAREFUL    | START_FAILS        | kv2 | DOWNGRADES     | ROLLBACK
      CAREFUL    | RELEASE_HANGS      | kv2 | NOTHING        | ROLLBACK
      CAREFUL    | RELEASE_LAGS       | kv2 | STOPS          | ROLLBACK
      WITH_FILES | START_FAILS        | kv2 | RESTORES_FILES | ROLLBACK
      """)
  void theNextCommandSucceeds(Database database, Trouble trouble, String member, Meddling meddling, Command command)
      throws IOException {
    var outcome = play(Libraries.CURRENT, database, trouble, member, meddling, command);
    assertEquals("SUCCEEDED", outcome.verdict(), outcome::transcript);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      CAREFUL    | INSTALLATION_FAILS | kv2 | STARTS         | RESUME   | SUCCEEDED | LIVE_INSTALLATION
      OWN_LOOP   | INSTALLATION_FAILS | kv2 | STARTS         | RESUME   | SUCCEEDED | LIVE_INSTALLATION
      CAREFUL    | START_FAILS        | kv2 | DOWNGRADES     | RESUME   | SUCCEEDED | FAILED
      WITH_FILES | START_FAILS        | kv2 | RESTORES_FILES | RESUME   | SUCCEEDED | FAILED
      CAREFUL    | STOP_FAILS         | kv1 | DOWNGRADES     | RESUME   | FAILED    | FALSE_SUCCESS
      CAREFUL    | START_FAILS        | kv1 | DOWNGRADES     | RESUME   | FAILED    | FALSE_SUCCESS
      CAREFUL    | RELEASE_LAGS       | kv2 | NOTHING        | ROLLBACK | SUCCEEDED | FAILED
      DRAINING   | RELEASE_LAGS       | kv2 | NOTHING        | ROLLBACK | SUCCEEDED | FAILED
      CAREFUL    | START_FAILS        | kv3 | UPGRADES       | RESUME   | FAILED    | NEWER_DATA
      CAREFUL    | INSTALLATION_FAILS | kv2 | UPGRADES       | RESUME   | FAILED    | LIVE_INSTALLATION
      WITH_FILES | INSTALLATION_FAILS | kv2 | UPGRADES_AND_STOPS | RESUME | FAILED  | NEWER_DATA
      WITH_FILES | INSTALLATION_FAILS | kv2 | UPGRADES_AND_STOPS | ROLLBACK | FAILED | NEWER_DATA
      CONVERTING | START_FAILS        | kv1 | STOPS          | ROLLBACK | FAILED    | NEWER_DATA
      """)
  void theJournalDoesNotStandInForTheMember(Database database, Trouble trouble, String member, Meddling meddling,
      Command command, String expected, String withReleased) throws IOException {
    var outcome = play(Libraries.CURRENT, database, trouble, member, meddling, command);
    assertEquals(expected, outcome.verdict(), outcome::transcript);
    var released = play(Libraries.released("0.4.0"), database, trouble, member, meddling, command);
    assertEquals(withReleased, released.verdict(), released::transcript);
  }

  @ParameterizedTest
  @EnumSource
  void aRollbackReturnsAStoppedMemberWhileAnotherIsDead(Trouble trouble) throws IOException {
    var scene = new Scene(Libraries.CURRENT, Database.CAREFUL, trouble);
    var second = scene.adversary.cluster.member("kv2");
    Meddling.STOPS.applyTo(second);
    scene.adversary.cluster.member("kv3").state = Member.State.DEAD;
    var outcome = scene.run(Command.ROLLBACK);
    assertEquals("FAILED", outcome.verdict(), outcome::transcript);
    assertEquals(List.of(Member.State.CURRENT, Cluster.OLD), List.of(second.state, second.running),
        outcome::transcript);
  }

  private static Outcome play(Library library, Database database, Trouble trouble, String member, Meddling meddling,
      Command command) throws IOException {
    var scene = new Scene(library, database, trouble);
    meddling.applyTo(scene.adversary.cluster.member(member));
    return scene.run(command);
  }

  /** A cluster whose upgrade has failed. */
  private static final class Scene {
    private final Upg upg;
    private final Adversary adversary;
    private final List<Map<String, ByteArrayOutputStream>> runs = new CopyOnWriteArrayList<>();

    Scene(Library library, Database database, Trouble trouble) throws IOException {
      var compiled = new Upg(library, database, directory);
      upg = COMPILED.computeIfAbsent(List.of(library.equals(Libraries.CURRENT), database), absent -> compiled);
      adversary = new Adversary(new Story(database, Job.UPGRADE));
      var second = adversary.cluster.member("kv2");
      switch (trouble) {
        case STOP_FAILS -> second.failing = Optional.of(Verb.STOP);
        case INSTALLATION_FAILS -> second.failing = Optional.of(Verb.INSTALL);
        case START_FAILS -> second.failing = Optional.of(Verb.START);
        case RELEASE_HANGS -> second.withRelease = Member.State.HUNG;
        case RELEASE_LAGS -> second.withRelease = Member.State.BEHIND;
      }
      assertNotEquals(RunResult.SUCCEEDED, upg.upgrade(adversary, launch()), adversary.transcript::toString);
      second.failing = Optional.empty();
    }

    Outcome run(Command command) throws IOException {
      boolean resumes = command == Command.RESUME;
      if (!resumes) {
        adversary.oracle.beginRun();
      }
      var result = resumes ? upg.upgrade(adversary, launch()) : upg.rollBack(adversary, launch());
      if (result == RunResult.SUCCEEDED) {
        adversary.oracle.onSuccess(resumes ? Cluster.NEW : Cluster.OLD);
      }
      return new Outcome(adversary.transcript.broken().map(Rule::name).orElse(result.name()),
          adversary.transcript.toString());
    }

    private MemoryRuns launch() {
      return new MemoryRuns(runs, adversary.launch());
    }
  }
}

package dev.upg.tests.adversary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Gate;
import dev.upg.language.library.Library;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No event gets around the checks of {@code rolling}, and the adversary notices when one of them is missing. */
@Gate
class AdversaryTest {
  @TempDir
  private static Path directory;
  private static final Map<Database, Upg> COMPILED = new EnumMap<>(Database.class);

  @ParameterizedTest
  @EnumSource(names = {"UPGRADE", "RESUME", "ROLLBACK"})
  void anEventBeforeAnyRequestIsSafe(Job job) throws IOException {
    var stories = new Stories(upg(Libraries.CURRENT, Database.CAREFUL), job);
    stories.assertSafe(stories.oneForEachGap(), Trial.Until.FIRST_FAILURE);
  }

  @Test
  void pairsOfEventsAreSafe() throws IOException {
    var stories = new Stories(upg(Libraries.CURRENT, Database.CAREFUL), Job.UPGRADE);
    stories.assertSafe(stories.pairs(2, 2), Trial.Until.SUCCESS);
  }

  static Stream<String> fixedStories() {
    var chosen = System.getProperty("adversary.story");
    if (chosen != null) {
      return Stream.of(chosen);
    }
    return Stream.of(
        "CAREFUL,UPGRADE,4.kv2.FIND_PROCESS.1:kv1:DIES:SUSPENSION",
        "CAREFUL,UPGRADE,4.kv2.FIND_PROCESS.1:kv1:DIES:KILL",
        "CAREFUL,ROLLBACK,3.kv2.START.1:kv3:HANGS:NONE",
        "DRAINING,UPGRADE,5.kv1.FIND_PROCESS.1:kv3:HANGS:FAILED_REQUEST",
        "DRAINING,UPGRADE,3.kv1.STOP.1:kv3:LEAVES:FAILED_REQUEST",
        "CAREFUL,ROLLBACK,1.upg.LAUNCH.1:kv3:WINS_ELECTION:NONE",
        "IDLE_HAND_OVER,UPGRADE",
        "IDLE_HAND_OVER,UPGRADE,1.upg.LAUNCH.1:kv1:HANGS:NONE",
        "FLUSHING_STOP,UPGRADE,6.kv2.FLUSH.1:kv1:DIES:NONE",
        "FLUSHING_STOP,UPGRADE,2.kv1.FLUSH.1:kv1:TAKES_OVER:NONE",
        "FLUSHING_STOP,UPGRADE,2.kv1.FLUSH.1:kv1:GETS_UNSAFE_OPTION:NONE",
        "FLUSHING_STOP_WITHOUT_EXCUSED,UPGRADE,2.kv1.FLUSH.1:kv2:HANGS:NONE");
  }

  @ParameterizedTest
  @MethodSource("fixedStories")
  void aFixedStoryIsSafe(String story) throws IOException {
    assertVerdict(Optional.empty(), Libraries.CURRENT, story, Trial.Until.SUCCESS);
  }

  @ParameterizedTest
  @EnumSource
  void eachCheckPreventsAViolation(Safeguard check) throws IOException {
    assertVerdict(Optional.empty(), Libraries.CURRENT, check.story, Trial.Until.FIRST_FAILURE);
    assertVerdict(Optional.of(check.rule), Libraries.without(check), check.story, Trial.Until.FIRST_FAILURE);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      QUORUM        | CAREFUL,RESUME,1.kv1.IDENTIFY.4:kv3:HANGS:NONE
      QUORUM        | BLIND,UPGRADE,1.kv2.START_OPTIONS.1:kv2:HANGS:NONE
      CURRENT_COPY  | EMPTY_ADDITIONS,UPGRADE,1.kv2.START_OPTIONS.1:kv2:FALLS_BEHIND:NONE
      LEADER        | CAREFUL,UPGRADE,1.kv1.START_OPTIONS.1:kv1:WINS_ELECTION:NONE
      FALSE_SUCCESS | CAREFUL,UPGRADE,11.kv3.START_OPTIONS.1:kv1:LEAVES:NONE
      """)
  void theLibraryWithoutALastCheckFails(Rule rule, String story) throws IOException {
    assertVerdict(Optional.of(rule), Libraries.released("0.3.0"), story, Trial.Until.FIRST_FAILURE);
  }

  /** The limit that "Your own database" states. */
  @Test
  void withoutExcusedALaterCommandOnlyNeedsTheOthersToRespond() throws IOException {
    assertVerdict(Optional.of(Rule.QUORUM), Libraries.CURRENT,
        "FLUSHING_STOP_WITHOUT_EXCUSED,UPGRADE,2.kv1.FLUSH.1:kv2:LEAVES:NONE", Trial.Until.FIRST_FAILURE);
  }

  private static void assertVerdict(Optional<Rule> expected, Library library, String text, Trial.Until until)
      throws IOException {
    var story = Story.parse(text);
    var result = Trial.playFixed(upg(library, story.database()), story, until);
    assertEquals(expected, result.broken(), result::details);
  }

  private static Upg upg(Library library, Database database) throws IOException {
    var upg = new Upg(library, database, directory);
    return library.equals(Libraries.CURRENT) ? COMPILED.computeIfAbsent(database, absent -> upg) : upg;
  }
}

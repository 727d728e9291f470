package dev.upg.tests.adversary;

import dev.upg.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** More shapes for the adversary. Each seed picks other faults and samples. */
@Thorough
class MoreStoriesTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @EnumSource(names = {"UPGRADE", "RESUME", "ROLLBACK"})
  void anEventBeforeEachRequestIsSafeAndNoDeadEnd(Job job) throws IOException {
    var stories = stories(Database.CAREFUL, job);
    stories.assertSafe(stories.oneAtEachPoint(), Trial.Until.SUCCESS);
  }

  @ParameterizedTest
  @EnumSource
  void noModuleGetsAroundTheChecks(Database database) throws IOException {
    for (var job : database.jobs()) {
      var stories = stories(database, job);
      stories.assertSafe(stories.sample(3, stories.singles(List.of(Fault.values()))), Trial.Until.SUCCESS);
    }
  }

  @ParameterizedTest
  @EnumSource
  void pairsOfEventsAreSafe(Job job) throws IOException {
    var stories = stories(Database.DRAINING, job);
    stories.assertSafe(stories.pairs(4, 3), Trial.Until.SUCCESS);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void anEventWhileUpgIsHeldUpIsSafe(Event.Delay delay) throws IOException {
    var stories = stories(Database.DRAINING, Job.UPGRADE);
    stories.assertSafe(stories.sample(12, stories.delayed(delay)), Trial.Until.SUCCESS);
  }

  private Stories stories(Database database, Job job) throws IOException {
    return new Stories(new Upg(Libraries.CURRENT, database, directory), job);
  }
}

package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Half a package is told before anything is changed, by every playbook that brings one. */
@Thorough
class DamagedPackageTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      pegasus   | high-availability simplified meta-servers collector       | tar.gz is damaged (it is truncated
      dolphindb | upgrade gray-scale                                        | zip is damaged (it can't be unpacked
      openmldb  | upgrade rolling-upgrade nameservers tablets apiserver taskmanager | tar.gz is damaged (it is truncated
      """)
  void isSeenBeforeAnythingIsChanged(String database, String playbooks, String title) throws IOException {
    var clock = Clock.leaping();
    var options = new PracticeOptions(clock, List.of("corrupt-package"), PracticeShape.USUAL);
    try (var cluster = PracticeClusters.of(database).plan(options).start()) {
      for (var playbook : playbooks.split(" ")) {
        var file = Path.of(System.getProperty("upg.root"), "playbooks", database, playbook + ".upg");
        var run = Upgrade.run(cluster, clock, file, Map.of(), event -> false);
        assertEquals(Outcome.FAILED, run.outcome(), playbook);
        assertTrue(run.failure().title().contains("nothing was changed"), run.failure()::toString);
        assertTrue(run.message().contains(title), run.failure()::toString);
        assertEquals(List.of(), run.changes(), playbook);
      }
    }
  }
}

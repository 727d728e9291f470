package dev.upg.tests.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.upg.Golden;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.plan.Planning;
import dev.upg.show.view.PlanText;
import dev.upg.show.view.Screen;
import dev.upg.tests.check.Programs;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What plans of playbooks say, and that they change nothing. */
final class PlanTest {
  private static final Path FOLDER = Programs.RESOURCES.resolve("plan");
  private static final String SECRET = "s3cret-w0rd";

  /** The golden files under {@code plan/}: a playbook, what its hosts answer, and what a run would do. */
  @TestFactory
  Stream<DynamicTest> isAsTold() {
    return Golden.files(FOLDER, ".upg").stream().map(file -> DynamicTest.dynamicTest(file.getFileName().toString(),
        () -> Golden.compare(RunTest.sibling(file, ".plan"), plan(file))));
  }

  /** Whatever a playbook does, and however its run would end. */
  @TestFactory
  Stream<DynamicTest> changesNothing() {
    return Golden.files(RunTest.FOLDER, ".upg").stream().filter(file -> file.getParent().equals(RunTest.FOLDER)).map(
        file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> {
          var text = assertTimeoutPreemptively(Duration.ofMinutes(3), () -> plan(file));
          assertFalse(text.contains(SECRET), text);
        }));
  }

  private static String plan(Path file) {
    var script = Case.read(RunTest.sibling(file, ".case"));
    // What would be waited for never comes.
    script.ignoresAfter = true;
    var clock = new HandClock();
    var changes = new ArrayList<RunEvent>();
    var run = new Planning(new Program(RunTest.bound(file, script), Natives.all(), 1),
        script.hosts(clock, line -> {}), clock, event -> {
          if (event instanceof RunEvent.CommandStarted command && command.changes()) {
            changes.add(event);
          }
        });
    var foreseen = run.execute();
    assertEquals(List.of(), changes);
    if (foreseen.failure().isEmpty() && file.startsWith(FOLDER)) {
      assertEquals(HandClock.START, clock.now(), "a plan waits only for a preflight");
    }
    var lines = new ArrayList<>(PlanText.lines(foreseen.plan(), Screen.plain(true), false));
    // Only `-v` says what is uncertain.
    PlanText.lines(foreseen.plan(), Screen.plain(true), true).stream().filter(line -> line.contains("≈"))
        .forEach(line -> lines.add("-v: " + line.strip()));
    foreseen.failure().ifPresent(failure -> lines.add(new Renderer(false).render(failure)));
    return String.join("\n", lines) + "\n";
  }
}

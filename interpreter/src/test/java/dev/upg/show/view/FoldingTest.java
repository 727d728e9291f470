package dev.upg.show.view;

import static dev.upg.show.view.Recorded.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.run.event.RunEvent;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FoldingTest {
  private static final Optional<String> NODE = Optional.of("kv-1");
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final List<RunEvent> LIBRARY_STEP = List.of(new RunEvent.StepStarted(at(0), NODE, "drain", true),
      new RunEvent.GuardEntered(at(0), 1, NODE, "up(others)", SECOND, true),
      new RunEvent.CommandStarted(at(0), 2, "kv-1", true, "move 1", Optional.empty(), true),
      new RunEvent.CommandEnded(at(1), 2, "kv-1", Optional.of(0), SECOND),
      new RunEvent.Sleeping(at(1), NODE, SECOND, true),
      new RunEvent.WaitStarted(at(2), 3, NODE, "level(a)", SECOND, "comparing offsets", true),
      new RunEvent.WaitEnded(at(3), 3, NODE, "level(a)", false, Map.of(), 2, SECOND, "comparing offsets",
          Optional.empty()),
      new RunEvent.CommandStarted(at(70), 4, "kv-1", true, "move 2", Optional.empty(), true),
      new RunEvent.CommandEnded(at(71), 4, "kv-1", Optional.of(0), SECOND),
      new RunEvent.CommandStarted(at(71), 5, "kv-1", true, "move 3", Optional.empty(), true),
      new RunEvent.CommandEnded(at(72), 5, "kv-1", Optional.of(1), SECOND),
      new RunEvent.GuardBroken(at(73), 1, NODE, "up(others)", "kv-2 is down", Map.of(), true),
      new RunEvent.StepEnded(at(73), NODE, "drain", false, SECOND, true, false, false));

  @Test
  void aLogShowsTheStepItsFailuresAndOneChangeAfterASilence() {
    assertEquals(List.of("▸ kv-1  drain", "→ kv-1  move 2  1s", "→ kv-1  move 3  exit 1, 1s",
        "✗ kv-1  guard failed: kv-2 is down", "✗ kv-1  drain  1s"), lines(0));
  }

  @Test
  void verboseOutputHasEverythingWithItsSource() {
    var shown = String.join("\n", lines(1));
    for (var part : List.of("move 1", "pausing for 1s", "comparing offsets [level(a)]", "guard up(others): false")) {
      assertTrue(shown.contains(part), shown);
    }
  }

  private static List<String> lines(int verbosity) {
    var written = new StringWriter();
    LIBRARY_STEP.forEach(new TextView(new PrintWriter(written), Screen.plain(true), ZoneOffset.UTC, verbosity)::on);
    return written.toString().lines().map(line -> line.substring("00:00:00  ".length())).toList();
  }
}

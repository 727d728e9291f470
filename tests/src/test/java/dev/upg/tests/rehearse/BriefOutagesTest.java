package dev.upg.tests.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Gate;
import dev.upg.rehearse.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which outages count as a second restart, if a trial sees one that the undisturbed run didn't. */
@Gate
final class BriefOutagesTest {
  private static final List<String> TWICE = List.of("kv-1 was restarted 2 times, expected once");
  /** Like a hand-over, it leaves the server unhealthy for two checks. */
  private static final String HAND_OVER = "echo 2 > lag";
  private static final String HEALTHY = "healthy(kv)";

  @Test
  void aHandOverThatOnlyTheTrialSeesIsNoRestart(@TempDir Path directory) throws IOException {
    assertEquals(List.of(), violations(directory, false, "true", HAND_OVER, HEALTHY));
  }

  @Test
  void aModelHasNoTimingToExcuseAnOutage(@TempDir Path directory) throws IOException {
    assertEquals(TWICE, violations(directory, true, "true", HAND_OVER, HEALTHY));
  }

  @Test
  void aKnownRestartThatDidNothingInTheUndisturbedRun(@TempDir Path directory) throws IOException {
    assertEquals(TWICE, violations(directory, false, "true", "./kv restart", HEALTHY));
  }

  @Test
  void aLongerHandOverHidTheRestartFromTheUndisturbedRun(@TempDir Path directory) throws IOException {
    var oneCheck = "status(kv[0]) != \"down\" and healthy([kv[1]])";
    assertEquals(List.of(), violations(directory, false, "echo 9 > lag", "echo 1 > lag", oneCheck));
  }

  /** One command runs before kv-1's restart. It acts differently in the undisturbed run and in the trial. */
  private static List<String> violations(Path directory, boolean model, String undisturbed, String trial,
      String awaited) throws IOException {
    var toy = new ToyRehearsal(directory);
    var description = toy.file("cluster.yml");
    Files.writeString(description, Files.readString(description).replace("model: true", "model: " + model));
    var result = toy.run("""
        remote kv[0] "if mkdir '%s'; then %s; else %s; fi"
        wait until %s every 200ms timeout 1m
        restart(kv[0]); wait until healthy(kv) every 200ms timeout 1m
        remote kv[1] "true"
        """.formatted(directory.resolve("ran"), undisturbed, trial, awaited), 1, "kill:27");
    assertEquals(List.of(), result.undisturbed().violations());
    assertEquals(1, result.trials().size());
    return result.trials().getFirst().violations().stream().map(Violation::message).toList();
  }
}

package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** Only a wait whose time has run out is said to have timed out. */
final class EndedWaitsTest extends CommandsInFolder {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      left.is_empty() timeout 1m repeating { return }        | return       | ended by return
      left.is_empty() timeout 1m repeating { fail "no" }     | failure      | ended by a failure
      left[5] == 0 timeout 1m                                | failure      | ended by a failure
      left.is_empty() every 1ms timeout 5ms else { return }  | ''           | timed out
      not left.is_empty() timeout 1m repeating { return }    | ''           | passed
      """)
  void theEventTheLogAndTheReportAgree(String wait, String endedBy, String outcome) throws IOException {
    playbook(wait);
    var result = run("run", "a.upg", "--format", "json");
    var event = result.out().lines().filter(line -> line.contains("\"wait-ended\"")).findFirst();
    assertTrue(event.isPresent(), result::seen);
    assertEquals(endedBy, new ObjectMapper().readTree(event.get()).path("endedBy").asString());
    try (var runs = Files.list(folder.resolve(".upg/runs"))) {
      var log = Files.readString(runs.findFirst().orElseThrow().resolve("run.log"));
      assertTrue(log.contains("wait 1 " + outcome + " after"), log);
    }
    assertEnds(run("report", "--out", "-"), 0, ">" + outcome + "<");
  }

  @Test
  void theScreenDoesNotMarkAReturnAsAFailure() throws IOException {
    playbook("left.is_empty() timeout 1m as \"draining\" repeating { return }");
    var result = run("run", "a.upg");
    assertEnds(result, 0, "… draining  ended by return after");
    assertFalse(result.seen().contains("✗"), result::seen);
  }

  private void playbook(String wait) throws IOException {
    write("a.upg", """
        playbook "Wait"
        action drain(left: list<int>) {
          # upg: allow condition-never-changes because only its end matters
          wait until %s
        }
        drain([1])
        """.formatted(wait));
  }
}

package dev.upg.run.effect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.OutputListener.Stream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReportedOutputTest {
  private final List<String> told = new ArrayList<>();
  private final ReportedOutput output = new ReportedOutput((stream, line) -> told.add(line));

  /** Its beginning as a whole, then now and then the last lines, and its end. */
  @Test
  void tellsWhatAPersonReadsOfVeryMuch() {
    for (int i = 0; i < 1_000_000; i++) {
      assertEquals(i >= 4 * 1024 * 1024 / 44 + 1, output.hasEnough());
      output.add(Stream.STDOUT, "line");
    }
    output.passedOver(7);
    output.add(Stream.STDERR, "the end");
    output.end();
    assertTrue(told.size() < 100_000, told.size() + " lines");
    assertEquals("the end", told.getLast());
    assertTrue(told.get(told.size() - 13).matches("… \\d+ lines omitted"), told.get(told.size() - 13));
  }

  @Test
  void tellsAllOfWhatIsntMuch() {
    output.add(Stream.STDOUT, "one");
    output.add(Stream.STDERR, "two");
    output.end();
    assertFalse(output.hasEnough());
    assertEquals(List.of("one", "two"), told);
  }
}

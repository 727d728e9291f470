package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cli.terminal.StopSignals;
import dev.upg.run.effect.Stoppable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StopSignalsTest {
  private Instant now = Instant.EPOCH;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      TERM | 1     | TERM | stop
      INT  | 1     | INT  | stop
      INT  | 150   | INT  | stop, stop now
      TERM | 5000  | TERM | stop, stop now
      INT  | 1     | TERM | stop, stop now
      INT  | -5000 | INT  | stop, stop now
      HUP  | 5000  | HUP  | stop
      """)
  void aSecondSignalStopsNowUnlessItIsADuplicate(String first, int millis, String second, String expected) {
    var calls = new ArrayList<String>();
    try (var signals = new StopSignals(() -> now, () -> {})) {
      signals.attach(new Recorder(calls));
      signals.receive(first);
      now = now.plusMillis(millis);
      signals.receive(second);
    }
    assertEquals(expected, String.join(", ", calls));
  }

  private record Recorder(List<String> calls) implements Stoppable {
    @Override
    public void stop(String by) {
      calls.add("stop");
    }

    @Override
    public void stopNow(String by) {
      calls.add("stop now");
    }
  }
}

package dev.upg.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which waits share a chart, and under which heading. */
final class WaitKindTest {
  /** Each wait is {@code CONDITION=TITLE}. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a=draining; a=draining; b=starting                            | draining; starting
      a=starting the server; b=starting the server                  | starting the server
      a=waiting for kv-1 to exit; a=waiting for kv-10 to exit       | waiting for … to exit
      a=waiting for kv-1; b=waiting for kv-2                        | waiting for kv-1; waiting for kv-2
      a=3 replicas left; a=12 replicas left                         | … replicas left
      a=moving t1; a=moving t2, t3 and 4 more                       | moving …
      a=comparing offsets; a=comparing offsets of t1                | comparing offsets …
      a=等待kv-1恢复; a=等待kv-2恢复                                | 等待…恢复
      a=checking health; a=recovering                               | checking health; recovering
      """)
  void waitsOfOneKindShareAHeading(String waits, String headings) {
    var kinds = WaitKind.of(Stream.of(waits.split("; ", -1)).map(WaitKindTest::waitOf).toList());
    assertEquals(List.of(headings.split("; ", -1)), kinds.stream().map(WaitKind::heading).toList());
  }

  private static Evidence.Wait waitOf(String text) {
    var parts = text.split("=", 2);
    var time = new Evidence.Time(0, Instant.EPOCH, Optional.empty(), Optional.empty());
    return new Evidence.Wait(new Span(time, Optional.empty(), parts[1], parts[0], Span.Result.OK, "true"),
        Duration.ZERO, 2, List.of());
  }
}

package dev.upg.transport.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class AwakeTest {
  private long nanos;
  private long millis;
  private final Awake awake = new Awake(() -> nanos, () -> millis);

  private Duration after(Duration monotonic, Duration ofDay) {
    nanos += monotonic.toNanos();
    millis += ofDay.toMillis();
    return Duration.ofNanos(awake.read());
  }

  @Test
  void aLateTickIsNoSuspension() {
    var late = Duration.ofMillis(900);
    assertEquals(late, after(late, late));
    assertFalse(awake.wokeSince(0));
  }

  @Test
  void aStoppedProcessLosesOneTick() {
    assertEquals(Duration.ofMillis(250), after(Duration.ofHours(1), Duration.ofHours(1)));
    assertTrue(awake.wokeSince(0));
    assertEquals(Duration.ofMillis(350), after(Duration.ofMillis(100), Duration.ofMillis(100)));
    assertFalse(awake.wokeSince(nanos));
  }

  @Test
  void onlyTheTimeOfDayShowsThatTheMachineSlept() {
    assertEquals(Duration.ofMillis(100), after(Duration.ofMillis(100), Duration.ofHours(1)));
    assertTrue(awake.wokeSince(0));
  }
}

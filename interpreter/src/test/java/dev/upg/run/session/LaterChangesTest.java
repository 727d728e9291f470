package dev.upg.run.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.run.clock.Clock;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which of the changes that the nodes have recorded came after a run's start. */
final class LaterChangesTest {
  private static final Instant START = Instant.parse("2026-01-01T02:00:00Z");
  private static final Instant EARLIER = START.minusSeconds(60);

  private static LockFailure.Held change(String run, Instant began, long secondsAgo) {
    return new LockFailure.Held("n1", new Holder(run, "ops", "control", 1, began.toString(), "Upgrade", "", false, ""),
        Duration.ofSeconds(secondsAgo));
  }

  private static Set<String> later(LockFailure.Held change, Instant now) {
    return LaterChanges.of(() -> Map.of("n1", change), "mine", START, Clock.virtual(now)).keySet();
  }

  /** The node rounds up when it records the change, and down when it is probed: 2.9 s pass, and it reports 1 s. */
  @Test
  void theRoundingOfANodesClockDoesNotMoveAChangePastTheStart() {
    assertEquals(Set.of(), later(change("old", EARLIER, 1), START.plusMillis(2850)));
  }

  @Test
  void aSlowProbeDoesNotMoveAChangePastTheStart() {
    var clock = Clock.virtual(START.plusSeconds(100));
    var later = LaterChanges.of(() -> {
      try {
        clock.sleep(Duration.ofSeconds(30));
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      return Map.of("n1", change("old", EARLIER, 105));
    }, "mine", START, clock);
    assertEquals(Set.of(), later.keySet());
  }

  @Test
  void anOlderRunThatWasStillAtWorkCounts() {
    assertEquals(Set.of("n1"), later(change("old", EARLIER, 97), START.plusSeconds(100)));
  }

  @Test
  void aNewerRunCountsEvenWithinTheRounding() {
    assertEquals(Set.of("n1"), later(change("new", START.plusMillis(100), 1), START.plusSeconds(1)));
  }

  @Test
  void theRunsOwnChangeDoesNotCount() {
    assertEquals(Set.of(), later(change("mine", START.plusSeconds(50), 1), START.plusSeconds(100)));
  }
}

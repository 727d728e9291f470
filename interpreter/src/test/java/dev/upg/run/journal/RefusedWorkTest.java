package dev.upg.run.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.meaning.CheckMeaning;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node is prepared and checked, upg is killed at its stop, and the check before the stop fails on resume. */
final class RefusedWorkTest {
  private static final Instant AT = Instant.EPOCH;
  private static final Place ITEM = Place.parse("1[a]");
  private static final Place STOP = Place.parse("1[a]/3#0");
  private static final Entry PREPARED = intent(Place.parse("1[a]/0#0"));
  private static final Entry HEALTHY = new Entry.Gate(AT, Place.parse("1[a]/1"), "healthy", CheckMeaning.HEALTHY,
      Entry.Gate.Verdict.HELD,
      List.of());
  private static final Entry LEADS = new Entry.Gate(AT, Place.parse("1[a]/2"), "not leads", CheckMeaning.ABSENT,
      Entry.Gate.Verdict.FAILED,
      List.of("leader"));

  @ParameterizedTest
  @ValueSource(strings = {Entry.Dropped.NEVER_STARTED, Entry.Dropped.NEVER_TOLD})
  void aStopThatNeverStartedLeavesTheNodeInGoodOrder(String why) {
    assertEquals(Optional.of(new RefusedWork(List.of("leader"), List.of())),
        RefusedWork.of(ITEM, List.of(PREPARED, HEALTHY, intent(STOP), new Entry.Dropped(AT, STOP, why), LEADS)));
  }

  @Test
  void anEarlierAttemptStillCounts() {
    assertEquals(Optional.empty(), RefusedWork.of(ITEM, List.of(PREPARED, HEALTHY, intent(STOP), intent(STOP),
        new Entry.Dropped(AT, STOP, Entry.Dropped.NEVER_STARTED), LEADS)));
  }

  private static Entry intent(Place key) {
    return new Entry.Intent(AT, key, Optional.of("a"), "./db", "a.upg:1", Optional.empty(), List.of(), 0, "",
        Optional.empty(), Optional.empty(), Optional.empty());
  }
}

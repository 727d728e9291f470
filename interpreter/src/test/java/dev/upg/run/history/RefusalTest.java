package dev.upg.run.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node is prepared and checked, upg is killed at its stop, and the check before the stop fails on resume. */
final class RefusalTest {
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
  @EnumSource(names = {"NOT_STARTED", "NOT_SENT"})
  void aStopThatNeverStartedLeavesTheNodeInGoodOrder(Reason why) {
    assertEquals(Optional.of(new History.Refusal(List.of("leader"), List.of())),
        History.of(List.of(PREPARED, HEALTHY, intent(STOP), new Entry.Dropped(AT, STOP, why), LEADS)).refusal(ITEM));
  }

  @Test
  void anEarlierAttemptStillCounts() {
    assertEquals(Optional.empty(), History.of(List.of(PREPARED, HEALTHY, intent(STOP), intent(STOP),
        new Entry.Dropped(AT, STOP, Reason.NOT_STARTED), LEADS)).refusal(ITEM));
  }

  private static Entry intent(Place key) {
    return new Entry.Intent(AT, key, Optional.of("a"), "./db", "a.upg:1", Optional.empty(), List.of(), 0, "",
        Optional.empty(), Optional.empty(), Optional.empty(), ChangeMeaning.UNKNOWN, Optional.empty());
  }
}

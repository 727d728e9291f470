package dev.upg.run.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Entry.Node.State;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class RunTimesTest {
  private static final Place LOOP = Place.parse("1");

  private final List<Entry> entries = new ArrayList<>();
  private Instant now = Instant.EPOCH;

  @Test
  void nobodyWorksInAPauseOrAtAQuestion() {
    began();
    entries.add(new Moment.PromptOpened(after(2), ""));
    entries.add(new Moment.PromptClosed(after(600), ""));
    start(0, "a");
    entries.add(new Moment.PromptOpened(after(1), ""));
    entries.add(new Moment.PromptClosed(after(600), ""));
    end(9, "a");
    entries.add(new Moment.PauseEnded(after(600), ""));
    // As 0.2.0 records a pause.
    start(600, "b");
    end(20, "b");
    assertTimes(Map.of("a", 10, "b", 20), 2);
  }

  @Test
  void turnsSideBySideAreTakenFromTheRestOnce() {
    began();
    start(0, "a");
    start(0, "b");
    end(10, "a");
    end(5, "b");
    entries.add(new Moment.AllUp(after(3)));
    assertTimes(Map.of("a", 10, "b", 15), 3);
  }

  @Test
  void aTurnThatWasKilledRetriedOrSkippedIsNoMeasure() {
    began();
    start(0, "a");
    end(10, "a");
    start(0, "killed");
    began();
    start(0, "killed");
    end(1, "killed");
    start(0, "retried");
    entries.add(new Entry.Failed(after(600), LOOP, "timed out"));
    entries.add(new Moment.PromptOpened(after(0), ""));
    entries.add(new Moment.PromptClosed(after(5), ""));
    end(10, "retried");
    start(0, "skipped");
    entries.add(new Entry.Skipped(now, LOOP, Optional.empty(), ""));
    end(1, "skipped");
    assertTimes(Map.of("a", 10), 0);
  }

  @Test
  void theTimeoutThatEndedAProcessDoesntCount() {
    began();
    entries.add(new Entry.Failed(after(600), Place.parse("0#0"), "timed out"));
    began();
    start(0, "a");
    end(10, "a");
    assertTimes(Map.of("a", 10), 0);
  }

  private void assertTimes(Map<String, Integer> turns, int rest) {
    var times = new RunTimes(entries);
    assertEquals(
        Map.of(LOOP,
            turns.keySet().stream()
                .collect(Collectors.toMap(node -> node, node -> Duration.ofSeconds(turns.get(node))))),
        times.turns());
    assertEquals(Duration.ofSeconds(rest), times.rest());
  }

  private Instant after(int seconds) {
    now = now.plusSeconds(seconds);
    return now;
  }

  private void began() {
    entries.add(new Entry.Began(after(86_400), "run", "me", "here", 1));
  }

  private void start(int seconds, String node) {
    entries.add(new Entry.Node(after(seconds), node, State.STARTED, false));
    entries.add(new Entry.Intent(now, Place.parse("1[" + node + "]/0#0"), Optional.of(node), "restart", "a.upg:2",
        Optional.empty(), List.of("0"), 1, "ask", Optional.empty(), Optional.empty(), Optional.empty(),
        ChangeMeaning.UNKNOWN, Optional.empty()));
  }

  private void end(int seconds, String node) {
    entries.add(new Entry.Node(after(seconds), node, State.DONE, false));
  }
}

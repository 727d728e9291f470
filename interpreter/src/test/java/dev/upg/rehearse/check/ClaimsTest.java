package dev.upg.rehearse.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.ChangeMeaning.Kind;
import dev.upg.practice.PracticeState;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.plan.Baseline;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** False statements that only a bug in upg can produce. {@code InvariantsTest} has those that a playbook can cause. */
final class ClaimsTest {
  private static final Entry.Intent RESTART = change("0[kv-1]/0#0", "restart", Kind.STOPS);
  private static final Entry.Intent COPY = change("0[kv-1]/1#0", "copy", Kind.HARMLESS);
  private static final Entry.Intent SET = change("1/scope0/enter/0#0", "set", Kind.HARMLESS);
  private static final Entry ENTERED = new Entry.ScopeEntered(Instant.EPOCH, Place.parse("1/scope0"), Optional.empty(),
      "paused()", Map.of(), Optional.empty(), "", "", false);

  @Test
  void mayBeDownNeedsADisruptiveChange() {
    assertEquals(List.of("upg reported \"kv-1: may be down\", but nothing disruptive was sent to it"),
        check(summary(State.MAY_BE_DOWN, false), 1, COPY));
    assertEquals(List.of(), check(summary(State.MAY_BE_DOWN, false), 1, RESTART));
  }

  @Test
  void doneNeedsTheWorkOfTheUndisturbedRun() {
    assertEquals(List.of("upg reported \"kv-1: done\", but none of its changes succeeded"),
        check(summary(State.DONE, false), 1));
    assertEquals(List.of("upg reported \"kv-1: done\", but kv-1 was not restarted"),
        check(summary(State.DONE, false), 1, COPY));
    assertEquals(List.of(), check(summary(State.DONE, false), 2, RESTART));
  }

  @Test
  void notTouchedAllowsOnlyScopes() {
    assertEquals(List.of("upg reported \"kv-1: not touched\", but `copy` on kv-1 ran"),
        check(summary(State.NOT_TOUCHED, false), 1, COPY));
    assertEquals(List.of(), check(summary(State.NOT_TOUCHED, false), 1, SET));
  }

  @Test
  void nothingWasChangedAllowsNoChangeAtAll() {
    assertEquals(List.of("upg reported \"nothing was changed\", but `set` on kv-1 ran"),
        check(summary(State.NOT_TOUCHED, true), 1, SET));
    assertEquals(List.of(), check(summary(State.NOT_TOUCHED, true), 1));
  }

  @Test
  void stillSetNeedsAScopeThatWasSet() {
    assertEquals(List.of("upg reported \"still set: paused()\", but it was never set, or has been restored"),
        check(summary(State.NOT_TOUCHED, false, "paused()"), 1));
    assertEquals(List.of(), check(summary(State.NOT_TOUCHED, false, "paused()"), 1, SET));
  }

  private static List<String> check(RunEvent.RunEnded summary, int starts, Entry.Intent... made) {
    var baseline = new Baseline(state(1), state(2), List.of(RESTART, COPY, SET), List.of(), List.of(), Set.of("kv-1"),
        Map.of(),
        1,
        Map.of(), Map.of(), List.of());
    return new Claims(Map.of("kv-1", "kv-1"), baseline, state(starts), List.of(ENTERED), List.of(made), List.of(made),
        Set.of(), Set.of(), Set.of(), List.of()).check("upg", summary).stream().map(Violation::message).toList();
  }

  private static RunEvent.RunEnded summary(State state, boolean unchanged, String... stillSet) {
    var nodes = List.of(new ClusterStatus.Node("kv-1", state, Optional.empty(), false, false));
    return new RunEvent.RunEnded(Instant.EPOCH, RunEvent.Outcome.FAILED, Duration.ZERO,
        Optional.of(new ClusterStatus(nodes, List.of(stillSet), Optional.empty(), List.of(), List.of())), nodes,
        unchanged, Optional.empty());
  }

  private static PracticeState state(int starts) {
    return new PracticeState(List.of(new PracticeState.Server("kv-1", "1.0", true, starts)), Map.of(), true, 0);
  }

  private static Entry.Intent change(String key, String what, Kind kind) {
    return new Entry.Intent(Instant.EPOCH, Place.parse(key), Optional.of("kv-1"), what, "a.upg:1", Optional.empty(),
        List.of(), 0, "ask", Optional.empty(), Optional.empty(), Optional.empty(), new ChangeMeaning(kind, true),
        Optional.empty());
  }
}

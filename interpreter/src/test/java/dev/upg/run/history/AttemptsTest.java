package dev.upg.run.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.value.Value;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Entry.Look.Use;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a change depended on survives its later attempts, wherever a process dies between them. */
final class AttemptsTest {
  private static final Instant AT = Instant.EPOCH;

  @ParameterizedTest
  @EnumSource(names = {"NOT_STARTED", "NOT_SENT"})
  void anAttemptThatNeverStartedVoidsOnlyItself(Reason why) {
    var leader = probe("0#0", "", Use.NODE);
    var entries = List.of(new Entry.Planned(AT, Place.parse("9"), List.of("n1")), leader, intent("1#0"),
        dropped("1#0", Reason.OPERATOR_RERUNS), intent("1#0"), dropped("1#0", why));
    var history = History.of(entries);
    assertTrue(history.answer(leader.key()).isPresent());
    assertTrue(history.mayHaveChanged(Place.ROOT));
    assertTrue(new RunState(entries).isUnchecked(Place.ROOT));
    assertEquals(ClusterStatus.State.MAY_BE_DOWN,
        new RunState(entries).status(false).nodes().getFirst().state());
    assertFalse(History.of(List.of(leader, intent("1#0"), dropped("1#0", why))).answer(leader.key()).isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0/stop.0/1/0#0", "0/stop.0/1/else/0#0", "0/stop.0/1/2/0#0"})
  void anInterruptedChangeKeepsItsBranchAndGetsFreshValues(String change) {
    var pid = probe("0/stop.0/0#0", "0/stop.0", Use.VARIABLE);
    var branch = probe("0/stop.0/1/leads.0/0#0", "0/stop.0", Use.ARGUMENT);
    var history = History.of(List.of(pid, branch, intent(change), dropped(change, Reason.OPERATOR_RERUNS)));
    assertTrue(history.answer(branch.key()).isPresent());
    assertFalse(history.answer(pid.key()).isPresent());
  }

  @Test
  void aScopeThatIsEnteredAgainIsLeftAgain() {
    var scope = Place.parse("0/scope0");
    var entered = new Entry.ScopeEntered(AT, scope, Optional.empty(), "quiet()", Map.of(), Optional.empty(), "", "",
        false);
    var restore = Place.parse("0/scope0/leave/0#0");
    var history = History
        .of(List.of(entered, intent("0/scope0/enter/0#0"), new Entry.ScopeLeaving(AT, scope, false, false),
            intent(restore.toString()), new Entry.Result(AT, restore, new Answer.OfCommand(0, "", "", false)),
            new Entry.ScopeLeft(AT, scope, "quiet()", false, true, ""),
            dropped("0/scope0/enter/0#0", Reason.OPERATOR_RERUNS), entered));
    assertTrue(history.scope(scope).isPresent());
    assertFalse(history.answer(restore).isPresent());
  }

  private static Entry intent(String key) {
    return new Entry.Intent(AT, Place.parse(key), Optional.of("n1"), "change", "a.upg:1", Optional.empty(),
        List.of("0"),
        60_000, "ask", Optional.empty(), Optional.empty(), Optional.empty(), ChangeMeaning.UNKNOWN, Optional.empty());
  }

  private static Entry dropped(String key, Reason why) {
    return new Entry.Dropped(AT, Place.parse(key), why);
  }

  private static Entry.Look probe(String key, String owner, Use use) {
    return new Entry.Look(AT, Place.parse(key), new Answer.OfValue(Value.bool(true)), Optional.empty(),
        Optional.of(Place.parse(owner)), Optional.of(use));
  }
}

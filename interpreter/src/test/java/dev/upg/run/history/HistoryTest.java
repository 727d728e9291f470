package dev.upg.run.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.value.Value;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HistoryTest {
  private static final Instant AT = Instant.EPOCH;

  @Test
  void aChangeThatWasMadeIsAnswered() {
    var history = History.of(List.of(intent("0#0"), result("0#0")));
    assertTrue(history.answer(Place.parse("0#0")).isPresent());
    assertTrue(history.open().isEmpty());
  }

  @Test
  void aChangeThatWasCutIsOpen() {
    var history = History.of(List.of(intent("0#0"), result("0#0"), intent("1#0")));
    assertEquals(List.of("1#0"), history.open().stream().map(intent -> intent.key().toString()).toList());
  }

  @Test
  void aChangeThatFailedIsMadeAgain() {
    var history = History.of(List.of(intent("0#0"), new Entry.Failed(AT, Place.parse("0#0"), "exit code 1")));
    assertTrue(history.open().isEmpty());
    assertTrue(history.answer(Place.parse("0#0")).isEmpty());
  }

  @Test
  void aChangeItsNodeWasNeverToldOfBeginsNothing() {
    var key = "3/body[web-1]/0#0";
    var told = List.of(new Entry.Planned(AT, Place.parse("3/body"), List.of("web-1")), new Entry.Node(AT, "web-1",
        Entry.Node.State.STARTED, false), intent(key), new Entry.Dropped(AT, Place.parse(key), Reason.NOT_SENT));
    var history = History.of(told);
    assertFalse(history.isStarted(Place.parse("3/body[web-1]")));
    assertTrue(history.open().isEmpty());
    assertFalse(new RunState(told).nodes(false).getFirst().isUnfinished());
    assertTrue(new RunState(Stream.concat(told.stream(), Stream.of(intent(key), result(key))).toList()).nodes(false)
        .getFirst().isUnfinished());
  }

  @Test
  void whatTheNextChangeDependsOnIsAskedAgain() {
    var history = History.of(List.of(look("0#0"), intent("1#0"), result("1#0"), look("2#0"), intent("3#0")));
    assertTrue(history.answer(Place.parse("0#0")).isPresent());
    assertTrue(history.answer(Place.parse("2#0")).isEmpty());
  }

  @Test
  void aHomeFolderStaysKnown() {
    var history = History.of(List.of(look("~@web-1"), intent("1#0"), result("1#0"), look("~store@web-1")));
    assertTrue(history.answer(Place.parse("~@web-1")).isPresent());
    assertTrue(history.answer(Place.parse("~store@web-1")).isPresent());
  }

  @Test
  void whatAChangeDependedOnIsntAskedAgainOnceItIsKnownToHaveBeenMade() {
    var cut = History.of(List.of(look("2#0"), intent("3#0")));
    assertTrue(cut.answer(Place.parse("2#0")).isEmpty());
    var settled = cut.with(List.of(result("3#0")));
    assertTrue(settled.answer(Place.parse("2#0")).isPresent());
    assertTrue(settled.answer(Place.parse("3#0")).isPresent());
    assertTrue(settled.open().isEmpty());
  }

  @Test
  void aScopeThatWasLeftWhileItsEnteringWasCutIsEnteredAndLeftAgain() {
    var cut = History.of(List.of(look("2/scope0/0#0"),
        new Entry.ScopeEntered(AT, Place.parse("2/scope0"), Optional.empty(), "meta_level", Map.of(), Optional.empty(),
            "", "", false),
        intent("2/scope0/enter/0#0"), new Entry.ScopeLeaving(AT, Place.parse("2/scope0"), false, false),
        intent("2/scope0/leave/0#0"), result("2/scope0/leave/0#0"),
        new Entry.ScopeLeft(AT, Place.parse("2/scope0"), "meta_level", false, true, "")));
    var settled = cut.with(List.of(result("2/scope0/enter/0#0")));
    assertTrue(settled.scope(Place.parse("2/scope0")).isPresent());
    assertTrue(settled.answer(Place.parse("2/scope0/0#0")).isPresent());
    assertTrue(settled.answer(Place.parse("2/scope0/enter/0#0")).isEmpty());
    assertTrue(settled.answer(Place.parse("2/scope0/leave/0#0")).isEmpty());
  }

  @Test
  void aScopeThatWasLeftEarlyIsLeftAgainAlthoughTheCutChangeOfItsLeavingWasMade() {
    var cut = History.of(List.of(intent("2/scope0/enter/0#0"), result("2/scope0/enter/0#0"),
        new Entry.ScopeEntered(AT, Place.parse("2/scope0"), Optional.empty(), "meta_level", Map.of(), Optional.empty(),
            "", "", false),
        new Entry.ScopeLeaving(AT, Place.parse("2/scope0"), false, false), intent("2/scope0/leave/0#0")));
    assertTrue(cut.with(List.of(result("2/scope0/leave/0#0"))).answer(Place.parse("2/scope0/leave/0#0")).isEmpty());
  }

  @Test
  void aChangeOnOneNodeOfABatchSaysNothingAboutAnother() {
    var history = History.of(List.of(look("5[a]/0#0"), look("5[b]/0#0"), intent("5[a]/1#0"), result("5[a]/1#0")));
    assertTrue(history.answer(Place.parse("5[a]/0#0")).isPresent());
    assertTrue(history.answer(Place.parse("5[b]/0#0")).isEmpty());
  }

  @Test
  void aScopeThatWasLeftEarlyIsEnteredAgain() {
    var history = History.of(List.of(look("2/scope0/0#0"), intent("2/scope0/enter/0#0"), result("2/scope0/enter/0#0"),
        new Entry.ScopeEntered(AT, Place.parse("2/scope0"), Optional.empty(), "meta_level", Map.of(), Optional.empty(),
            "", "", false),
        intent("2/body/0[a]/0#0"), result("2/body/0[a]/0#0"), new Entry.Done(AT, Place.parse("2/body/0[a]")),
        new Entry.ScopeLeaving(AT, Place.parse("2/scope0"), false, false), intent("2/scope0/leave/0#0"),
        result("2/scope0/leave/0#0"),
        new Entry.ScopeLeft(AT, Place.parse("2/scope0"), "meta_level", false, true, "")));
    assertTrue(history.answer(Place.parse("2/scope0/0#0")).isEmpty());
    assertTrue(history.answer(Place.parse("2/scope0/enter/0#0")).isEmpty());
    assertTrue(history.answer(Place.parse("2/scope0/leave/0#0")).isEmpty());
    assertTrue(history.isDone(Place.parse("2/body/0[a]")));
    assertTrue(history.scopes().isEmpty());
  }

  @Test
  void aScopeWhoseLeavingWasCutKeepsWhatItReadBefore() {
    var history = History.of(List.of(look("2/scope0/0#0"), intent("2/scope0/enter/0#0"), result("2/scope0/enter/0#0"),
        new Entry.ScopeEntered(AT, Place.parse("2/scope0"), Optional.empty(), "meta_level", Map.of(), Optional.empty(),
            "", "", false),
        new Entry.ScopeLeaving(AT, Place.parse("2/scope0"), false, false), intent("2/scope0/leave/0#0"),
        result("2/scope0/leave/0#0")));
    assertTrue(history.answer(Place.parse("2/scope0/0#0")).isPresent());
    assertTrue(history.answer(Place.parse("2/scope0/enter/0#0")).isEmpty());
    assertTrue(history.answer(Place.parse("2/scope0/leave/0#0")).isEmpty());
    assertEquals(List.of("meta_level"),
        history.scopes().stream().map(Entry.ScopeEntered::shown).toList());
  }

  @Test
  void aScopeThatCouldNotBePutBackKeepsWhatItReadBefore() {
    var history = History.of(List.of(look("2/scope0/0#0"), intent("2/scope0/enter/0#0"), result("2/scope0/enter/0#0"),
        new Entry.ScopeEntered(AT, Place.parse("2/scope0"), Optional.empty(), "meta_level", Map.of(), Optional.empty(),
            "", "", false),
        new Entry.ScopeLeaving(AT, Place.parse("2/scope0"), false, false),
        new Entry.ScopeLeft(AT, Place.parse("2/scope0"), "meta_level", false, false, "")));
    assertTrue(history.answer(Place.parse("2/scope0/0#0")).isPresent());
    assertTrue(history.answer(Place.parse("2/scope0/enter/0#0")).isEmpty());
  }

  @Test
  void aScopeWhoseBlockCameToItsEndIsNotEnteredAgain() {
    var history = History.of(List.of(intent("2/scope0/enter/0#0"), result("2/scope0/enter/0#0"),
        new Entry.ScopeEntered(AT, Place.parse("2/scope0"), Optional.empty(), "meta_level", Map.of(), Optional.empty(),
            "", "", false),
        new Entry.ScopeLeaving(AT, Place.parse("2/scope0"), true, false), intent("2/scope0/leave/0#0")));
    assertTrue(history.answer(Place.parse("2/scope0/enter/0#0")).isPresent());
    assertFalse(history.open().isEmpty());
  }

  @Test
  void whatIsDroppedCountsNoLonger() {
    var history = History.of(List.of(intent("1/0#0"), result("1/0#0"), intent("10/0#0"), result("10/0#0"), intent(
        "1/1#0"), new Entry.Dropped(AT, Place.parse("1"), Reason.IN_DOUBT)));
    assertTrue(history.answer(Place.parse("1/0#0")).isEmpty());
    assertTrue(history.answer(Place.parse("10/0#0")).isPresent());
    assertTrue(history.open().isEmpty());
  }

  @Test
  void aSkippedChangeCountsAsMade() {
    var history = History
        .of(List.of(intent("0#0"),
            new Entry.Skipped(AT, Place.parse("0#0"), java.util.Optional.empty(), "by ops: done by hand")));
    assertTrue(history.answer(Place.parse("0#0")).isPresent());
  }

  @Test
  void anItemWithAChangeIsStarted() {
    var history = History.of(List.of(intent("1[a]/2[x]/0#0"), look("1[b]/0#0")));
    assertTrue(history.isStarted(Place.parse("1[a]")));
    assertTrue(history.isStarted(Place.parse("1[a]/2[x]")));
    assertFalse(history.isStarted(Place.parse("1[b]")));
  }

  @Test
  void aRescueIsRemembered() {
    var history = History.of(List.of(new Entry.Rescued(AT, Place.parse("1"), "exit code 1")));
    assertEquals(Optional.of("exit code 1"), history.rescued(Place.parse("1")));
    assertFalse(history.isDone(Place.parse("1")));
  }

  private static Entry intent(String key) {
    return new Entry.Intent(AT, Place.parse(key), Optional.empty(), "change", "a.upg:1", Optional.empty(), List.of("0"),
        60_000, "ask", Optional.empty(), Optional.empty(), Optional.empty(), ChangeMeaning.UNKNOWN, Optional.empty());
  }

  private static Entry result(String key) {
    return new Entry.Result(AT, Place.parse(key), new Answer.OfCommand(0, "", "", false));
  }

  private static Entry look(String key) {
    return new Entry.Look(AT, Place.parse(key), new Answer.OfValue(Value.bool(true)), Optional.empty(),
        Optional.empty(), Optional.empty());
  }
}

package dev.upg.run.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class CompletedChangesTest {
  private static final Instant AT = Instant.EPOCH;
  private final List<Entry> entries = new ArrayList<>();

  @Test
  void whatWasDoneSinceTheLastGateThatHeldIsInDoubt() {
    changed("0#0");
    held("1");
    changed("2#0");
    changed("3/start~0/0#0");
    assertEquals("2#0 3/start~0/0#0", before("4"));
    held("4");
    assertEquals("", before("5"));
  }

  @Test
  void aGateOfANodeSaysNothingOfItsNeighbours() {
    entries.add(new Entry.Planned(AT, Place.parse("0"), List.of("a", "b")));
    changed("0[a]/0#0");
    changed("0[b]/0#0");
    held("0[a]/1");
    assertEquals("", before("0[a]/2"));
    assertEquals("0[b]/0#0", before("0[b]/1"));
    assertEquals("0[b]/0#0", before("1"));
  }

  /** A confirmed file may have been put back since: who asks for all gets all of the node's work, but not that of others. */
  @Test
  void whoWantsAllGetsTheWorkOnTheNode() {
    entries.add(new Entry.Planned(AT, Place.parse("1"), List.of("a")));
    changed("0#0");
    changed("1[a]/0#0");
    held("1[a]/1");
    assertEquals("1[a]/0#0",
        String.join(" ",
            new RunState(entries).completed().repeatable(Place.parse("1[a]/2"), Set.of()).stream().map(change -> change
                .intent().key().toString()).toList()));
  }

  @Test
  void aLoopOverOtherThingsIsPartOfTheNodesWork() {
    entries.add(new Entry.Planned(AT, Place.parse("0"), List.of("a")));
    changed("0[a]/0#0");
    changed("0[a]/1[table]/0#0");
    assertEquals("0[a]/0#0 0[a]/1[table]/0#0", before("0[a]/1[table]/1"));
  }

  @Test
  void whatScopesHaveSetIsNotInDoubt() {
    changed("0/scope0/enter/0#0");
    changed("0/body/0#0");
    changed("0/scope0/leave/0#0");
    assertEquals("0/body/0#0", before("1"));
    assertEquals("0/scope0/enter/0#0 0/body/0#0", before("0/scope0/enter/1"));
  }

  @Test
  void whatWasRescuedIsMadeAgainAsAWhole() {
    changed("0/0#0");
    entries.add(new Entry.Rescued(AT, Place.parse("0/rescue"), "it failed"));
    changed("0/rescue/0#0");
    assertEquals("0", new RunState(entries).completed().unconfirmed(Place.parse("1")).getLast().again().toString());
  }

  @Test
  void whatFailedOrWasDroppedIsNoChangeThatWasMade() {
    changed("0#0");
    entries.add(new Entry.Failed(AT, Place.parse("0#0"), "exit status 1"));
    changed("1#0");
    entries.add(new Entry.Dropped(AT, Place.parse("1"), Reason.IN_DOUBT));
    assertEquals("", before("2"));
  }

  private String before(String gate) {
    return String.join(" ",
        new RunState(entries).completed().unconfirmed(Place.parse(gate)).stream()
            .map(change -> change.intent().key().toString())
            .toList());
  }

  private void held(String gate) {
    entries.add(new Entry.Gate(AT, Place.parse(gate), "healthy(node)", CheckMeaning.HEALTHY, Entry.Gate.Verdict.HELD,
        List.of()));
  }

  private void changed(String key) {
    entries.add(
        new Entry.Intent(AT, Place.parse(key), Optional.of("a"), "./start", "a.upg:1", Optional.empty(), List.of("0"),
            1000, "ask", Optional.empty(), Optional.empty(), Optional.empty(), ChangeMeaning.UNKNOWN,
            Optional.empty()));
    entries.add(new Entry.Result(AT, Place.parse(key), new Answer.OfCommand(0, "", "", false)));
  }

  /** What came after a change that is made again has to show itself again. */
  @Test
  void whatIsMadeAgainTakesBackWhatWasSaidAfterIt() {
    entries.add(new Entry.Opened(AT, JournalFile.FORMAT, "test", Map.of(), Map.of(), Optional.empty()));
    changed("0/0#0");
    held("1");
    entries.add(new Entry.Done(AT, Place.parse("0")));
    entries.add(new Entry.Done(AT, Place.parse("1")));
    changed("2/scope0/enter/0#0");
    entries.add(new Entry.Dropped(AT, Place.parse("0/0#0"), Reason.IN_DOUBT));
    var history = History.of(entries);
    assertEquals(List.of(false, false, Optional.empty(), true),
        List.of(history.isDone(Place.parse("0")), history.isDone(Place.parse("1")), history
            .verdict(Place.parse("1")), history.answer(Place.parse("2/scope0/enter/0#0")).isPresent()));
  }

  /** The change after it may have made it false, and isn't repeated. */
  @Test
  void ofTheChecksThatALaterChangeHasActedOnOnlyTheOneThatConfirmedARepeatedChangeIsRepeated() {
    changed("0#0");
    held("1");
    held("2");
    changed("3#0");
    entries.add(new Entry.Dropped(AT, Place.parse("0#0"), Reason.IN_DOUBT));
    assertEquals(Optional.empty(), History.of(entries).verdict(Place.parse("1")));
    assertEquals(Optional.of(Entry.Gate.Verdict.HELD), History.of(entries).verdict(Place.parse("2")));
  }

  /** Nobody knows its end, and it may be at work still: that is found out first. */
  @Test
  void aChangeThatWasCutInATryThatIsUndoneStaysOpenAndDoesNotCount() {
    changed("0/0#0");
    entries.add(
        new Entry.Intent(AT, Place.parse("0/1#0"), Optional.of("a"), "./install", "a.upg:1", Optional.of("job"),
            List.of("0"), 1000, "ask", Optional.empty(), Optional.empty(), Optional.empty(), ChangeMeaning.UNKNOWN,
            Optional.empty()));
    entries.add(new Entry.Dropped(AT, Place.parse("0"), Reason.UNDONE));
    var history = History.of(entries);
    assertEquals(1, history.open().size());
    var settled = history
        .with(List.of(new Entry.Result(AT, Place.parse("0/1#0"), new Answer.OfCommand(0, "", "", false))));
    assertEquals(List.of(true, false, false),
        List.of(settled.open().isEmpty(), settled.answer(Place.parse("0/0#0")).isPresent(), settled
            .answer(Place.parse("0/1#0")).isPresent()));
  }
}

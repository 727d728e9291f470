package dev.upg.run.history;

import static dev.upg.run.event.ClusterStatus.State.DONE;
import static dev.upg.run.event.ClusterStatus.State.NOT_TOUCHED;
import static dev.upg.run.event.ClusterStatus.State.PENDING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.RunFolder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A playbook goes through the nodes {@code a} and {@code b} in one loop, then in another one. */
final class RemainingNodesTest {
  private static final Instant AT = Instant.EPOCH;

  private final List<Entry> entries = new ArrayList<>();
  private Map<String, String> facts = Map.of();

  @Test
  void aNodeThatALaterLoopHasNotReachedIsNotDone() {
    loop("0", "a", "b");
    finish("0", "a");
    finish("0", "b");
    assertEquals(List.of(DONE, DONE), states());
    loop("1", "a", "b");
    finish("1", "a");
    assertEquals(List.of(DONE, PENDING), states());
    finish("1", "b");
    assertEquals(List.of(DONE, DONE), states());
  }

  @Test
  void aLoopThatOnlyLookedStartsNothing() {
    loop("0", "a", "b");
    entries.add(new Entry.Done(AT, Place.parse("0[a]")));
    entries.add(new Entry.Node(AT, "a", Entry.Node.State.DONE, false));
    loop("1", "a", "b");
    assertEquals(List.of(NOT_TOUCHED, NOT_TOUCHED), states());
  }

  @Test
  void aLoopThatIsToComeCounts() {
    facts = Map.of(RemainingNodes.FACT + "0", "kv", RemainingNodes.FACT + "2", "kv");
    loop("0", "a", "b");
    finish("0", "a");
    assertEquals(List.of(PENDING, NOT_TOUCHED), states());
    loop("2", "b");
    assertEquals(List.of(DONE, NOT_TOUCHED), states(), "the later loop leaves it out");
  }

  @Test
  void aLoopThatWasLeftEarlyHasNothingLeft() {
    for (var end : List.of(new Entry.Done(AT, Place.parse("1/0/action~0/0")),
        new Entry.Skipped(AT, Place.parse("1"), Optional.of("foreach"), "why"),
        new Entry.Rescued(AT, Place.parse("1/rescue"), "why"))) {
      entries.clear();
      loop("0", "a", "b");
      finish("0", "a");
      finish("0", "b");
      loop("1/0/action~0/0", "a", "b");
      assertEquals(List.of(PENDING, PENDING), states());
      entries.add(end);
      assertEquals(List.of(DONE, DONE), states());
    }
  }

  @Test
  void aNodeThatIsListedTwiceIsDoneAfterItsSecondTurn() {
    loop("0", "a", "b", "a");
    finish("0", "a");
    finish("0", "b");
    assertEquals(List.of(PENDING, DONE), states());
    entries.add(new Entry.Done(AT, Place.parse("0[a#1]")));
    assertEquals(List.of(DONE, DONE), states());
  }

  @Test
  void aLoopDoesNotVouchForAServerThatWasStoppedBeforeIt() {
    entries.add(new Entry.Intent(AT, Place.parse("0#0"), Optional.of("b"), "stop", "a.upg:1", Optional.empty(),
        List.of("0"), 1000, "ask", Optional.empty(), Optional.empty(), Optional.empty(), ChangeMeaning.DISRUPTS,
        Optional.of("b")));
    loop("1", "a", "b");
    finish("1", "a");
    finish("1", "b");
    assertEquals(List.of(DONE, ClusterStatus.State.MAY_BE_DOWN), states());
    entries.add(new Moment.Up(AT, "b", Optional.empty()));
    assertEquals(List.of(DONE, DONE), states());
  }

  private void loop(String place, String... nodes) {
    entries.add(new Entry.Planned(AT, Place.parse(place), List.of(nodes)));
  }

  private void finish(String loop, String node) {
    var key = loop + "[" + node + "]/0#0";
    entries.add(
        new Entry.Intent(AT, Place.parse(key), Optional.of(node), "true", "a.upg:1", Optional.empty(), List.of("0"),
            1000, "ask", Optional.empty(), Optional.empty(), Optional.empty(), ChangeMeaning.UNKNOWN,
            Optional.empty()));
    entries.add(new Entry.Result(AT, Place.parse(key), new Answer.OfCommand(0, "", "", false)));
    entries.add(new Entry.Done(AT, Place.parse(loop + "[" + node + "]")));
    entries.add(new Entry.Node(AT, node, Entry.Node.State.DONE, false));
  }

  private List<ClusterStatus.State> states() {
    var all = new ArrayList<Entry>();
    all.add(new Entry.Opened(AT, JournalFile.FORMAT, "0.1.0", Map.of("group kv", "a b", "limit", "none"), facts,
        Optional.empty()));
    all.addAll(entries);
    return RunRecord.of(new RunFolder(Path.of("run")), all, false).nodes().stream().map(node -> node.status().state())
        .toList();
  }
}

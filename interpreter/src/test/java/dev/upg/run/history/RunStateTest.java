package dev.upg.run.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Node;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunStateTest {
  private static final Instant AT = Instant.EPOCH;

  private final List<Entry> entries = new ArrayList<>(List.of(new Entry.Opened(AT, 1, "0.1.0", Map.of("group web",
      "web-1 web-2 web-3", "limit", "none"), Map.of(), Optional.empty())));

  @Test
  void aNodeMayBeDownUntilAConditionHoldsThere() {
    begin("web-1");
    change("1[web-1]/0#0", "web-1");
    assertEquals(State.MAY_BE_DOWN, state("web-1"));
    entries.add(new Entry.Gate(AT, Place.parse("1[web-1]/1"), "healthy(node)", CheckMeaning.HEALTHY,
        Entry.Gate.Verdict.HELD, List.of()));
    assertEquals(State.UNFINISHED, state("web-1"));
    change("1[web-1]/2#0", "web-1");
    assertEquals(State.MAY_BE_DOWN, state("web-1"));
    finish("web-1");
    assertEquals(State.DONE, state("web-1"));
    assertEquals(State.NOT_TOUCHED, state("web-2"));
  }

  @Test
  void aRestoredSettingDoesNotConfirmAStartWhoseCheckFailed() {
    begin("web-1");
    change("1[web-1]/0/body/0#0", "web-1");
    entries.add(new Entry.Result(AT, Place.parse("1[web-1]/0/body/0#0"), new Answer.OfCommand(0, "", "", false)));
    entries.add(
        new Entry.Gate(AT, Place.parse("1[web-1]/0/body/1"), "healthy(node)", CheckMeaning.HEALTHY,
            Entry.Gate.Verdict.FAILED, List.of()));
    entries.add(new Entry.Gate(AT, Place.parse("1[web-1]/0/scope0/leave/1"), "level() == before", CheckMeaning.HEALTHY,
        Entry.Gate.Verdict.HELD, List.of()));
    entries.add(new Entry.Gate(AT, Place.parse("1[web-1]/0/scope0/enter/1"), "level() == steady", CheckMeaning.HEALTHY,
        Entry.Gate.Verdict.HELD, List.of()));
    assertEquals(List.of(State.MAY_BE_DOWN, 1),
        List.of(state("web-1"),
            new RunState(entries).completed().unconfirmed(Place.parse("1[web-1]/0/body/1")).size()));
    entries
        .add(new Entry.Gate(AT, Place.parse("1[web-1]/0/body/1"), "healthy(node)", CheckMeaning.HEALTHY,
            Entry.Gate.Verdict.HELD, List.of()));
    assertEquals(List.of(), new RunState(entries).completed().unconfirmed(Place.parse("1[web-1]/0/body/2")));
  }

  @Test
  void whatIsMadeElsewhereBelongsToTheNodeThatIsWorkedOn() {
    begin("web-2");
    change("1[web-2]/0[sda]/1#0", "web-1");
    assertEquals(State.NOT_TOUCHED, state("web-1"));
    assertEquals(State.MAY_BE_DOWN, state("web-2"));
  }

  @Test
  void noNodeIsDownForASettingOrForAChangeThatItNeverHeardOf() {
    begin("web-1");
    change("1[web-1]/0/enter/0#0", "web-1");
    change("1[web-1]/0/body/0#0", "web-1");
    entries.add(new Entry.Dropped(AT, Place.parse("1[web-1]/0/body/0#0"), Reason.NOT_SENT));
    assertEquals(State.NOT_TOUCHED, state("web-1"));
  }

  @Test
  void noNodeIsDownForAJobThatNeverStarted() {
    begin("web-1");
    change("1[web-1]/0#0", "web-1");
    entries.add(new Entry.Dropped(AT, Place.parse("1[web-1]/0#0"), Reason.NOT_STARTED));
    assertEquals(State.NOT_TOUCHED, state("web-1"));
  }

  @Test
  void aCommandOutsideOfLoopsLeavesItsNodeChanged() {
    change("0#0", "web-1");
    assertEquals(State.MAY_BE_DOWN, state("web-1"));
    entries.add(new Entry.Result(AT, Place.parse("0#0"), new Answer.OfCommand(0, "", "", false)));
    assertEquals(State.CHANGED, state("web-1"));
  }

  @Test
  void aNodeWaitsForItsNextLoop() {
    begin("web-1");
    change("1[web-1]/0#0", "web-1");
    finish("web-1");
    entries.add(new Entry.Planned(AT, Place.parse("2"), List.of("web-1", "web-2")));
    assertEquals(State.PENDING, state("web-1"));
    assertEquals(State.NOT_TOUCHED, state("web-2"));
  }

  @Test
  void aVersionCountsAsSeenUntilTheNextChange() {
    begin("web-1");
    entries.add(new Entry.VersionSeen(AT, "web-1", Optional.of("2.4.0"), Optional.empty()));
    change("1[web-1]/0#0", "web-1");
    assertEquals(new Node("web-1", State.MAY_BE_DOWN, Optional.of("2.4.0"), true, false), status().nodes().getFirst());
    entries.add(new Entry.VersionSeen(AT, "web-1", Optional.empty(), Optional.of("2.5.0")));
    assertEquals(new Node("web-1", State.MAY_BE_DOWN, Optional.of("2.5.0"), false, false), status().nodes().getFirst());
  }

  @Test
  void whatWasEnteredAndNotRestoredIsStillSet() {
    entries.add(
        new Entry.ScopeEntered(AT, Place.parse("1[web-1]/0"), Optional.of("web-1"), "drained(node)", Map.of("weight",
            "100"), Optional.empty(), "", "", false));
    entries.add(new Entry.ScopeEntered(AT, Place.parse("1[web-2]/0"), Optional.of("web-2"), "drained(node)", Map.of(),
        Optional.empty(), "", "", false));
    entries.add(new Entry.ScopeLeft(AT, Place.parse("1[web-2]/0"), "drained(node)", true, true, ""));
    entries.add(new Entry.ScopeLeft(AT, Place.parse("1[web-1]/0"), "drained(node)", false, false, ""));
    assertEquals(List.of("drained(node) (on web-1, weight was 100)"), status().settings());
  }

  @Test
  void onlyNodesWithinTheLimitAreTold() {
    entries.set(0,
        new Entry.Opened(AT, 1, "0.1.0", Map.of("group web", "web-1 web-2 web-3", "limit", "web-2 web-3"), Map
            .of(), Optional.empty()));
    assertEquals(List.of("web-2", "web-3"), status().nodes().stream().map(Node::name).toList());
  }

  private void begin(String node) {
    entries.add(new Entry.Planned(AT, Place.parse("1"), List.of(node)));
    entries.add(new Entry.Node(AT, node, Entry.Node.State.STARTED, false));
  }

  private void finish(String node) {
    entries.add(new Entry.Done(AT, Place.parse("1[" + node + "]")));
    entries.add(new Entry.Node(AT, node, Entry.Node.State.DONE, false));
  }

  private void change(String key, String node) {
    entries.add(new Entry.Intent(AT, Place.parse(key), Optional.of(node), "restart", "a.upg:1", Optional.empty(),
        List.of("0"), 1000, "ask", Optional.empty(), Optional.empty(), Optional.empty(), ChangeMeaning.UNKNOWN,
        Optional.empty()));
  }

  private ClusterStatus status() {
    return new RunState(entries).status(false);
  }

  private State state(String node) {
    return status().nodes().stream().filter(known -> known.name().equals(node)).findFirst().orElseThrow().state();
  }
}

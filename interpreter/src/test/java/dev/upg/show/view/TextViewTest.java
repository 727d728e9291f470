package dev.upg.show.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.run.event.RunEvent;
import dev.upg.transport.host.OutputListener.Stream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TextViewTest {
  private static final Path EXPECTED = Path.of("src/test/resources/view");

  private final StringWriter written = new StringWriter();

  @Test
  void aLogShowsOneLineForEachThing() throws IOException {
    show(Recorded.failing(), Screen.plain(true), 0);
    Golden.compare(EXPECTED.resolve("plain.txt"), written.toString());
  }

  /** An abort runs a scope's steps outside their node's loop. */
  @Test
  void anEmptyLoopIsNotShown() {
    var view = view(Screen.plain(true), 0);
    var empty = new RunEvent.LoopStarted(Recorded.at(0), "foreach tablet in copies", List.of(), List.of(), false,
        List.of(), List.of(), 0, "");
    view.on(empty);
    view.on(new RunEvent.StepStarted(Recorded.at(1), Optional.of("tablet-2"), "move leaders back", false));
    view.on(empty);
    assertEquals(1, written.toString().lines().count(), written.toString());
  }

  @Test
  void aLogShowsALongUploadAtGrowingIntervals() {
    var view = view(Screen.plain(true), 0);
    IntStream.rangeClosed(1, 150).forEach(second -> view.on(uploaded(second)));
    view.on(new RunEvent.Uploaded(Recorded.at(151), 2, "kv-1", "kv.conf", 80, 80, Duration.ZERO, true));
    assertEquals(List.of("sending kv.tgz: 100.0 MiB of 1.5 GiB at 10.0 MiB/s  10s",
        "sending kv.tgz: 200.0 MiB of 1.5 GiB at 10.0 MiB/s  20s",
        "sending kv.tgz: 400.0 MiB of 1.5 GiB at 10.0 MiB/s  40s",
        "sending kv.tgz: 800.0 MiB of 1.5 GiB at 10.0 MiB/s  1m 20s",
        "sending kv.tgz: 1.4 GiB of 1.5 GiB at 10.0 MiB/s  2m 20s",
        "sent kv.tgz: 1.5 GiB at 10.0 MiB/s  2m 30s"),
        written.toString().lines().map(line -> line.replaceFirst(".*kv-1 +", "")).toList());
  }

  @Test
  void theLiveRateOfAStalledUploadFalls() {
    var view = view(terminal(80), 0);
    view.on(new RunEvent.RunStarted(Recorded.at(0), "Upgrade", "a.upg", Optional.empty()));
    view.on(
        new RunEvent.CommandStarted(Recorded.at(0), 1, "kv-1", true, "# send kv.tgz\ncat", Optional.empty(), false));
    view.on(uploaded(10));
    assertTrue(escaped().contains("send kv.tgz  100.0 MiB of 1.5 GiB at 10.0 MiB/s"), escaped());
    view.tick(Recorded.at(20));
    assertTrue(escaped().contains("send kv.tgz  100.0 MiB of 1.5 GiB at 5.0 MiB/s"), escaped());
  }

  private static RunEvent uploaded(int second) {
    return new RunEvent.Uploaded(Recorded.at(second), 1, "kv-1", "kv.tgz", second * (10L << 20), 1500L << 20,
        Duration.ofSeconds(second), second == 150);
  }

  @Test
  void asciiDoesWhereTheLocaleHasNoMore() throws IOException {
    show(Recorded.failing(), Screen.plain(false), 0);
    assertTrue(written.toString().chars().allMatch(c -> c < 128), written.toString());
    Golden.compare(EXPECTED.resolve("ascii.txt"), written.toString());
  }

  @Test
  void theOutputOfCommandsIsShownWhenAskedForTwice() throws IOException {
    show(Recorded.failing().subList(86 + 40 * 2, Recorded.failing().size()), Screen.plain(true), 2);
    Golden.compare(EXPECTED.resolve("verbose.txt"), written.toString());
  }

  @Test
  void aWideTitleAndNodesStayAligned() throws IOException {
    show(Recorded.stopped(), Screen.plain(true), 0);
    Golden.compare(EXPECTED.resolve("wide.txt"), written.toString());
  }

  @Test
  void theLiveLinesAreRewrittenInPlace() throws IOException {
    show(Recorded.failing().subList(0, 12), terminal(80), 0);
    Golden.compare(EXPECTED.resolve("live.txt"), escaped());
  }

  @Test
  void theLiveLinesCountOnBetweenPolls() {
    var view = view(terminal(80), 0);
    Recorded.failing().subList(0, 12).forEach(view::on);
    written.getBuffer().setLength(0);
    view.tick(Recorded.at(10));
    var once = escaped();
    assertTrue(once.startsWith("\\r\\x1b[3A── 0 of 2 done "), once);
    assertTrue(once.contains(": false (3)  8s, timeout 5m"), once);
    view.tick(Recorded.at(10));
    assertEquals(once, escaped());
  }

  /** A terminal has broken the lines that it has no room for any more. */
  @Test
  void aNarrowedWindowIsErasedWhole() {
    int[] width = {80};
    var view = view(new Screen(true, false, true, () -> width[0], () -> 24), 0);
    Recorded.failing().subList(0, 12).forEach(view::on);
    written.getBuffer().setLength(0);
    width[0] = 50;
    view.tick(Recorded.at(10));
    // Of the four lines three were longer than 50 cells.
    assertTrue(escaped().startsWith("\\r\\x1b[6A"), escaped());
  }

  @Test
  void aKeyShowsTheOutputOfWhatRunsAndWhatComes() throws IOException {
    var view = view(terminal(80), 0);
    view.keys(new TextView.Keys(true, false, false, false), Recorded.at(0));
    var events = Recorded.failing();
    int started = 0;
    while (!(events.get(started) instanceof RunEvent.CommandStarted command && command.id() == 7)) {
      started++;
    }
    events.subList(0, started + 2).forEach(view::on);
    written.getBuffer().setLength(0);
    var now = events.get(started + 1).at();
    view.keys(new TextView.Keys(true, true, false, false), now);
    view.keys(new TextView.Keys(true, false, false, false), now);
    view.keys(new TextView.Keys(true, false, true, false), now);
    view.keys(new TextView.Keys(true, false, true, true), now);
    Golden.compare(EXPECTED.resolve("keys.txt"), escaped().replace("\\r", "\n\\r"));
  }

  @Test
  void aTerminalThatBelongsToAShellIsLeftAlone() {
    var view = view(terminal(80), 0);
    Recorded.failing().subList(0, 12).forEach(view::on);
    written.getBuffer().setLength(0);
    view.stayAway();
    view.tick(Recorded.at(20));
    assertEquals("\\r\\x1b[3A\\x1b[J", escaped());
    view.comeBack(Recorded.at(20));
    assertTrue(escaped().contains("0 of 2 done"), escaped());
  }

  @Test
  void aLongLineContinuesBelowAndKeepsACommandWhole() {
    show(List.of(new RunEvent.Said(Recorded.at(0), Optional.empty(), "the balancer is still off: run `upg abort -v`")),
        terminal(40), 0);
    assertTrue(escaped().contains("the balancer is still off:\n            run `upg abort -v`\n"), escaped());
  }

  @Test
  void aTableIsCutToTheTerminal() throws IOException {
    show(Recorded.failing(), terminal(40), 0);
    var lines = written.toString().lines().toList();
    Golden.compare(EXPECTED.resolve("narrow-summary.txt"),
        String.join("\n", lines.subList(lines.indexOf("Failed after 1m 35s."), lines.size())));
  }

  @Test
  void colourOnlyAddsToTheText() {
    show(Recorded.stopped(), Screen.plain(true), 0);
    var plain = written.toString();
    written.getBuffer().setLength(0);
    show(Recorded.stopped(), new Screen(false, true, true, () -> 80, () -> 24), 0);
    assertFalse(written.toString().equals(plain));
    assertEquals(plain.replaceAll(" +\n", "\n"),
        written.toString().replaceAll("\u001b\\[\\d*m", "").replaceAll(" +\n", "\n"));
  }

  @Test
  void aQuestionIsNotOverwritten() {
    var view = view(terminal(80), 0);
    Recorded.failing().subList(0, 10).forEach(view::on);
    written.getBuffer().setLength(0);
    view.ask("go on? ");
    view.tick(Recorded.at(20));
    assertEquals("\\r\\x1b[3A\\x1b[Jgo on? ", escaped());
  }

  @Test
  void aQuestionMayHaveLines() {
    view(terminal(80), 0).ask("Nobody knows.\n\u001b[2JAgain? [y/N] ");
    assertEquals("Nobody knows.\n\\x1b[2JAgain? [y/N] ", escaped());
  }

  @Test
  void remoteOutputCannotCommandTheTerminal() {
    var hostile = "\u001b]0;owned\u0007\u001b[2J\r";
    show(List.of(new RunEvent.RunStarted(Recorded.at(0), hostile, hostile, Optional.of(hostile)),
        new RunEvent.Said(Recorded.at(1), Optional.of(hostile), hostile),
        new RunEvent.StepStarted(Recorded.at(1), Optional.of(hostile), hostile, false),
        new RunEvent.CommandStarted(Recorded.at(1), 1, hostile, true, hostile, Optional.of(hostile), false),
        new RunEvent.CommandOutput(Recorded.at(1), 1, hostile, Stream.STDOUT, hostile),
        new RunEvent.WaitStarted(Recorded.at(1), 1, Optional.of(hostile), hostile, Duration.ZERO, "", false),
        new RunEvent.WaitPolled(Recorded.at(1), 1, Optional.of(hostile), hostile, Map.of(hostile, hostile),
            Duration.ZERO, Duration.ZERO, ""),
        new RunEvent.VersionSeen(Recorded.at(1), hostile, Optional.of(hostile), Optional.of("2")),
        new RunEvent.LoopStarted(Recorded.at(1), hostile, List.of(hostile), List.of(hostile), false, List.of(),
            List.of(), 0, ""),
        new RunEvent.ScopeEntered(Recorded.at(1), Optional.empty(), hostile, "", false, false),
        new RunEvent.StopAsked(Recorded.at(1), hostile),
        new RunEvent.RunEnded(Recorded.at(1), RunEvent.Outcome.STOPPED, Duration.ZERO, Optional.empty(), List.of(),
            false, Optional.empty())),
        Screen.plain(true), 2);
    assertTrue(written.toString().chars().noneMatch(c -> c != '\n' && Character.isISOControl(c)), escaped());
  }

  @Test
  void aRunWithAClockOfItsOwnTellsTheTimeHereToo() {
    var view = view(Screen.plain(true), 0);
    var here = List.of(Recorded.at(0), Recorded.at(31)).iterator();
    view.alsoTimedBy(here::next);
    view.on(new RunEvent.RunStarted(Recorded.at(0), "Title", "a.upg", Optional.of("practice")));
    view.on(
        new RunEvent.RunEnded(Recorded.at(463), RunEvent.Outcome.SUCCEEDED, Duration.ofSeconds(463), Optional.empty(),
            List.of(), false, Optional.empty()));
    assertTrue(written.toString().contains("Succeeded in 7m 43s of simulated time (31s real time)."),
        written.toString());
  }

  @Test
  void ofThousandsOfNodesTheFirstAreNamed() {
    var nodes = IntStream.rangeClosed(1, 2_000).mapToObj(i -> "node-" + i).toList();
    show(List.of(new RunEvent.LoopStarted(Recorded.at(0), "foreach node in db", nodes, nodes.subList(0, 11), false,
        List.of(), List.of(), 0, "")), Screen
            .plain(true),
        0);
    assertTrue(written.toString().contains(
        "to do: node-1, node-2, node-3 and 1,997 more; skipped: node-1, node-2, node-3 and 8 more\n"),
        written
            .toString());
  }

  private void show(List<RunEvent> events, Screen screen, int verbosity) {
    events.forEach(view(screen, verbosity)::on);
  }

  private TextView view(Screen screen, int verbosity) {
    return new TextView(new PrintWriter(written), screen, ZoneOffset.UTC, verbosity);
  }

  private static Screen terminal(int width) {
    return new Screen(true, false, true, () -> width, () -> 24);
  }

  private String escaped() {
    return written.toString().replace("\r", "\\r").replace("\u001b", "\\x1b");
  }
}

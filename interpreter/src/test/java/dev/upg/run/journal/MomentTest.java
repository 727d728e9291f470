package dev.upg.run.journal;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

final class MomentTest {
  private static final Instant AT = Instant.parse("2026-11-21T02:00:00Z");
  private static final Duration TIME = Duration.ofMillis(1500);
  private static final Map<String, Moment> RELEASED = Map.ofEntries(
      entry(line("question", "Go?\nSure?"), new Moment.PromptOpened(AT, "Go?\nSure?")),
      entry(line("answer", "Go?"), new Moment.PromptClosed(AT, "Go?")),
      entry(line("answered", "yes ops@c asked Go now?"), new Moment.GivenAnswer(AT, true, "ops@c", false, "Go now?")),
      entry(line("answered", "no ops@c beforehand "), new Moment.GivenAnswer(AT, false, "ops@c", true, "")),
      entry(line("went-on", "a"), new Moment.PauseEnded(AT, "a")),
      entry(line("stopping", "Ctrl-C"), new Moment.Stopping(AT, "Ctrl-C")),
      entry(line("up", "a"), new Moment.Up(AT, "a", Optional.empty())),
      entry(line("all-up", ""), new Moment.AllUp(AT)),
      entry(line("excluded", "a\nb"), new Moment.Excluded(AT, List.of("a", "b"))),
      entry(line("healthy", "ok()"), new Moment.Health(AT, Moment.Health.Kind.HEALTHY, "ok()")),
      entry(line("unhealthy", "ok()"), new Moment.Health(AT, Moment.Health.Kind.UNHEALTHY, "ok()")),
      entry(line("health-unknown", "ok()"), new Moment.Health(AT, Moment.Health.Kind.HEALTH_UNKNOWN, "ok()")),
      entry(line("machine", "a\nhost:22\nkey\n"), new Moment.MachineSeen(AT, "a", "host:22", "key", "")),
      entry(line("closed", ""), new Moment.Closed(AT)),
      entry(line("window", "22:00-05:00 UTC"), new Moment.Window(AT, "22:00-05:00 UTC")),
      entry(line("node-time", "1500ms"), new Moment.NodeTime(AT, TIME)),
      entry(line("took", "PT1.5S a + b"), new Moment.Took(AT, "a + b", TIME)),
      entry(line("noted", "role of\na\nalways\tleader"), new Moment.Noted(AT, "role of\na", "always\tleader")),
      entry(line("noted", "rollback\ta\timage\nkv:1"), new Moment.RollbackParameter(AT, "a", "image", "kv:1")),
      entry(line("noted", "rollback\ta\tconfig\n"), new Moment.RollbackParameter(AT, "a", "config", "")),
      entry(line("noted", "rollback\ta\t\nnew format"), new Moment.NoRollback(AT, "a", "new format")),
      entry(line("noted", "finalizing\nbegun"), new Moment.Finalizing(AT)),
      entry(line("noted", "accepted\tlag\ta\tlags\nok"),
          new Moment.Accepted(AT, "lag", Optional.of("a"), "lags", "ok")),
      entry(line("noted", "accepted\tlag\t\tlags\nok"), new Moment.Accepted(AT, "lag", Optional.empty(), "lags", "ok")),
      entry(line("noted", "remark\nto do\ndisarm\n"), new Moment.Remark(AT, "to do", "disarm")),
      entry(line("noted", "longest\npause\na\nPT1.5S\n"), new Moment.Measured(AT, "pause", "a", TIME)));

  @Test
  void theMomentsOfReleasesAreRead() {
    RELEASED.forEach((line, moment) -> assertEquals(moment, EntryCodec.read(line)));
  }

  @Test
  void releasesFindTheirOwnFormInNewLines() throws IOException {
    for (var released : RELEASED.entrySet()) {
      assertEquals(released.getKey(), asReleasesRead(released.getValue()));
      assertEquals(released.getValue(), EntryCodec.read(EntryCodec.write(released.getValue())));
    }
  }

  @Test
  void aKindThatTheReaderLacksIsAnEmptyNote() throws IOException {
    var moment = new Moment.LastCheck(AT, List.of("a"));
    assertEquals(line("noted", "\n"), asReleasesRead(moment));
    assertEquals(new Moment.Noted(AT, "", ""),
        EntryCodec.read(EntryCodec.write(moment).replace("last-check", "later")));
  }

  @Test
  void noTextIsTakenForASeparatorOrAKind() {
    for (var text : List.of("", " a\tb\nc\r\n", "finalizing", "remark", "rollback\ta\t")) {
      var group = new Entry.Group(AT, List.of(new Moment.Noted(AT, text, text),
          new Moment.RollbackParameter(AT, text, text, text), new Moment.NoRollback(AT, text, text),
          new Moment.GivenAnswer(AT, true, text, false, text), new Moment.Excluded(AT, List.of(text, text)),
          new Moment.MachineSeen(AT, text, text, text, text), new Moment.Remark(AT, text, text),
          new Moment.Accepted(AT, text, Optional.of(text), text, text), new Moment.Measured(AT, text, text, TIME)));
      assertEquals(group, EntryCodec.read(EntryCodec.write(group)));
    }
  }

  @Test
  void aMalformedOlderMomentIsRefused() {
    for (var line : List.of(line("other", ""), line("machine", "a"), line("took", "long a"), line("node-time", "x"),
        line("noted", "rollback\ta"))) {
      assertThrows(IllegalArgumentException.class, () -> EntryCodec.read(line), line);
    }
  }

  private static String line(String what, String text) {
    return EntryCodec.MAPPER.createObjectNode().put("entry", "moment").put("at", AT.toString()).put("what", what)
        .put("text", text).toString();
  }

  private static String asReleasesRead(Moment moment) throws IOException {
    return EntryCodec.MAPPER.readValue(EntryCodec.write(moment), ObjectNode.class).retain("entry", "at", "what", "text")
        .toString();
  }
}

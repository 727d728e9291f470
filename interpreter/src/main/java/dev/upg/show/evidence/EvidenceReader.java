package dev.upg.show.evidence;

import dev.upg.language.diagnostic.Label;
import dev.upg.language.diagnostic.Note;
import dev.upg.run.event.Cause;
import dev.upg.run.event.JsonEvents;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.json.RecordCodec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Reads a run's evidence, as far as it can be read. */
public final class EvidenceReader {
  private static final RecordCodec CODEC = JsonEvents.CODEC;
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Map<String, Class<? extends RunEvent>> EVENTS = RecordCodec.kinds(RunEvent.class);
  private static final Map<String, Class<? extends EvidenceLine>> LINES = RecordCodec.kinds(EvidenceLine.class);

  private final Intervals intervals = new Intervals();
  private final List<Evidence.Process> processes = new ArrayList<>();
  private final Map<String, RunEvent.VersionSeen> versions = new LinkedHashMap<>();
  private final List<Evidence.Problem> problems = new ArrayList<>();
  private final List<RunEvent.Decided> decisions = new ArrayList<>();
  private final List<Evidence.Remark> remarks = new ArrayList<>();
  private final Map<String, RunEvent.Measured> measurements = new LinkedHashMap<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();
  private Optional<String> practice = Optional.empty();
  private long unreadable;
  private long lost;

  private EvidenceReader() {}

  /**
   * What a file holds; empty evidence when there is none.
   *
   * @throws IOException when it can't be read at all, or has a format that this upg doesn't know
   */
  public static Evidence read(RunFiles run) throws IOException {
    var reader = new EvidenceReader();
    if (run.exists(RunFiles.EVIDENCE)) {
      // Bytes that are no UTF-8 are damage like any other: they become signs, and their line isn't read.
      try (var in = new BufferedReader(new InputStreamReader(run.open(RunFiles.EVIDENCE), StandardCharsets.UTF_8))) {
        for (var line = in.readLine(); line != null; line = in.readLine()) {
          try {
            reader.on(MAPPER.readTree(line), run);
          } catch (JacksonException | IllegalArgumentException | DateTimeException e) {
            reader.unreadable += line.isBlank() ? 0 : 1;
          }
        }
      }
    }
    return reader.evidence();
  }

  /** @throws IllegalArgumentException, DateTimeException when the line isn't as it is written */
  private void on(JsonNode event, RunFiles run) throws IOException {
    var name = text(event, JsonEvents.EVENT);
    Class<?> kind = LINES.containsKey(name) ? LINES.get(name) : EVENTS.get(name);
    if (kind == EvidenceLine.EventsLost.class) {
      lost += CODEC.read(event, EvidenceLine.EventsLost.class).count();
      return;
    }
    boolean began = kind == EvidenceLine.ProcessBegan.class;
    if (began && event.path("format").asInt() != EvidenceFile.FORMAT) {
      throw new IOException(
          run.describe(RunFiles.EVIDENCE) + " has unsupported format " + event.path("format").asString()
              + " (supported: " + EvidenceFile.FORMAT + "): use the version of upg that wrote it");
    }
    var at = Instant.parse(text(event, "at"));
    if (began || processes.isEmpty()) {
      var facts = began ? Optional.of(CODEC.read(event, ProcessFacts.class)) : Optional.<ProcessFacts>empty();
      processes.add(new Evidence.Process(facts, at, at, Optional.empty()));
      intervals.process(processes.size() - 1);
    }
    var before = processes.getLast();
    var last = at.isAfter(before.last()) ? at : before.last();
    var end = kind == RunEvent.RunEnded.class ? Optional.of(CODEC.read(event, RunEvent.RunEnded.class)) : before.end();
    processes.set(processes.size() - 1, new Evidence.Process(before.facts(), before.began(), last, end));
    // An event of no known kind is from a later upg.
    if (kind == RunEvent.Failed.class || kind == RunEvent.Asked.class) {
      problems.add(problem(event, at, kind == RunEvent.Asked.class));
    } else if (kind != null) {
      add(CODEC.read(event, kind), name, at);
    }
  }

  private void add(Object line, String name, Instant at) {
    switch (line) {
      case RunEvent.RunStarted e -> practice = e.practice().or(() -> practice);
      // A loop that only checks doesn't hide why the real work left a node out.
      case RunEvent.LoopStarted e ->
        e.skipped().forEach(node -> leftOut.merge(node, e.upToDate().contains(node) ? "up to date" : e.loop(),
            (old, now) -> e.auxiliary() ? old : now));
      // What an earlier process saw before stays: a node that was cut half-way is another one already.
      case RunEvent.VersionSeen e -> versions.merge(e.node(), e, (known, seen) -> new RunEvent.VersionSeen(at,
          e.node(), known.before().or(seen::before), seen.after().or(known::after)));
      case RunEvent.Decided e -> decisions.add(e);
      case RunEvent.Said e -> remarks.add(new Evidence.Remark(at, e.node(), name, e.text()));
      case RunEvent.GivenUp e -> remarks.add(new Evidence.Remark(at, Optional.of(e.node()), name, e.text()));
      case RunEvent.Edited e -> remarks.add(new Evidence.Remark(at, Optional.empty(), name, e.text()));
      case RunEvent.Drifted e -> remarks.add(new Evidence.Remark(at, Optional.empty(), name, e.text()));
      case RunEvent.StopAsked e -> remarks.add(new Evidence.Remark(at, Optional.empty(), name, e.by()));
      // A later process has the figure for the whole run.
      case RunEvent.Measured e -> measurements.put(e.name(), e);
      default -> intervals.on(line, at);
    }
  }

  private Evidence evidence() {
    return new Evidence(List.copyOf(processes), practice, intervals.visits.all, intervals.steps.all,
        intervals.commands.all, intervals.waits.all, intervals.scopes.all, intervals.guards.all, versions, problems,
        decisions, remarks, List.copyOf(measurements.values()), leftOut, unreadable, lost, false);
  }

  private Evidence.Problem problem(JsonNode event, Instant at, boolean asked) {
    var diagnostic = event.path("diagnostic");
    var label = diagnostic.path("label").asString();
    var notes = diagnostic.path("notes").valueStream().map(note -> CODEC.read(note, Note.class)).toList();
    var related = diagnostic.path("related");
    var calls = IntStream.range(0, label.equals(Label.IN_THIS_CALL) ? related.size() : 0)
        .filter(i -> i == 0 || related.path(i).path("label").asString().equals(Label.CALLED_FROM_HERE))
        .mapToObj(i -> place(related.path(i))).flatMap(Optional::stream);
    return new Evidence.Problem(processes.size() - 1, at, optional(event, "node"), text(diagnostic, "code"),
        text(diagnostic, "title"), place(diagnostic).map(outer -> Cause.at(calls, outer)),
        label, label.equals(Label.IN_THIS_CALL) ? related.path(0).path("label").asString() : label,
        notes, asked);
  }

  private static Optional<String> place(JsonNode label) {
    return optional(label, "file")
        .map(file -> file + ":" + label.path("line").asInt() + ":" + label.path("column").asInt());
  }

  private static String text(JsonNode event, String name) {
    return optional(event, name).orElseThrow(() -> new IllegalArgumentException("no `" + name + "`"));
  }

  private static Optional<String> optional(JsonNode event, String name) {
    return event.has(name) ? Optional.of(event.get(name).asString()) : Optional.empty();
  }
}

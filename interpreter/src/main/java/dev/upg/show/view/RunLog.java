package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.RunFiles;
import dev.upg.transport.host.OutputListener.Stream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The file of everything that happened in a run: every command with its output, every poll of every wait. Each line is
 * on the disk before the next thing happens, unless it {@linkplain RepeatedOutput repeats a probe's last output}. A log that gets very long leaves out some of what looks at nodes and of what is printed: see
 * {@link LogDetails}.
 */
public final class RunLog implements EventListener, AutoCloseable {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");
  private static final int MOST_SCRIPTS = 2000;

  private final Writer writer;
  private final ZoneId zone;
  private final LogDetails details;
  private final UploadLines uploads = new UploadLines();
  private final RepeatedOutput outputs = new RepeatedOutput(this::printed, this::repeated);
  /** Commands that change nothing, while they run. */
  private final Set<Long> looking = new HashSet<>();
  /** The first probe with each script. */
  private final Map<String, Long> scripts = new HashMap<>();
  private Optional<IOException> failure = Optional.empty();

  RunLog(RunFiles run, ZoneId zone, LogDetails.Limits limits) throws IOException {
    this.details = new LogDetails(limits, this::write);
    this.writer = new BufferedWriter(new OutputStreamWriter(run.append(RunFiles.LOG), StandardCharsets.UTF_8));
    this.zone = zone;
  }

  /** Appends to the run's log. */
  public static RunLog open(RunFiles run, ZoneId zone) throws IOException {
    return new RunLog(run, zone, LogDetails.Limits.USUAL);
  }

  /** Why the log isn't complete; empty when it is. A full disk doesn't end a run half-way. */
  public synchronized Optional<IOException> failure() {
    return failure;
  }

  /** What the run is, before its first event; no secrets. */
  public synchronized void begin(Instant at, List<String> lines) {
    lines.forEach(text -> write(laidOut(at, Optional.empty(), text)));
  }

  @Override
  public synchronized void on(RunEvent event) {
    outputs.on(event);
    switch (event) {
      case RunEvent.RunStarted e -> {
        line(e, "run started: " + e.title() + " (" + e.file() + ")");
        e.practice().ifPresent(text -> line(e, text));
      }
      case RunEvent.RunResumed e -> line(e, (e.aborting() ? "aborting" : "resuming")
          + "; already done: " + Names.of(e.done()) + "; in progress: " + Names.of(e.begun()));
      case RunEvent.GivenUp e -> line(e, e.text());
      case RunEvent.Accepted e -> line(e, "accepted: " + e.line());
      case RunEvent.Edited e -> line(e, e.text());
      case RunEvent.Remarked e -> line(e, e.title() + ": " + e.text());
      case RunEvent.Drifted e -> line(e, "drift: " + e.text());
      case RunEvent.LoopStarted e ->
        line(e, "loop " + e.loop() + ": " + Names.of(e.nodes()) + "; skipped: " + Names.of(e.skipped()));
      case RunEvent.NodeStarted e -> line(e, Optional.of(e.node()), "node started, " + e.index() + " of " + e.total());
      case RunEvent.NodeEnded e ->
        line(e, Optional.of(e.node()),
            "node " + (e.isDone() ? "succeeded" : e.word()) + " after " + TimeText.of(e.took()));
      case RunEvent.StepStarted e -> line(e, e.node(), "step started: " + e.title());
      case RunEvent.StepEnded e ->
        line(e, e.node(), "step " + (e.waiting() ? "waiting" : ended(e.succeeded())) + " after " + TimeText.of(e.took())
            + ": " + e.title());
      case RunEvent.CommandStarted e -> started(e);
      case RunEvent.CommandOutput e -> {
        // `outputs` has passed it on, or holds it back.
      }
      case RunEvent.Uploaded e -> {
        if (uploads.isWorthALine(e)) {
          line(e, Optional.of(e.node()), "command " + e.id() + " " + UploadLines.text(e));
        }
      }
      case RunEvent.CommandEnded e -> ended(e);
      case RunEvent.WaitStarted e ->
        line(e, e.node(), "wait " + e.id() + " started, timeout " + TimeText.of(e.timeout()) + ": " + e.condition());
      case RunEvent.WaitPolled e -> detail(e, e.node(),
          "wait " + e.id() + " polled: " + e.values() + " after " + TimeText.of(e.elapsed()) + ", "
              + TimeText.of(e.left()) + " left" + text(e.text()));
      case RunEvent.WaitEnded e -> line(e, e.node(), "wait " + e.id() + " " + Words.outcome(e)
          + " after " + TimeText.of(e.took()) + ", " + e.polls() + " polls: " + e.condition());
      case RunEvent.Sleeping e -> line(e, e.node(), "pause " + TimeText.of(e.duration()));
      case RunEvent.ScopeEntered e -> line(e, e.node(), "scope entered: " + e.scope() + text(e.text()));
      case RunEvent.ScopeLeft e ->
        line(e, e.node(), "scope left, " + ended(e.succeeded()) + ": " + e.scope() + text(e.text()));
      case RunEvent.GuardEntered e -> line(e, e.node(),
          "guard " + e.id() + " started, checked every " + TimeText.of(e.every()) + ": " + e.condition());
      case RunEvent.GuardBroken e ->
        line(e, e.node(), "guard " + e.id() + " failed: " + e.why() + ": " + e.values() + ": " + e.condition());
      case RunEvent.GuardLeft e -> line(e, e.node(), "guard " + e.id() + " passed: " + e.condition());
      case RunEvent.Said e -> line(e, e.node(), "message: " + e.text());
      case RunEvent.Hosts e ->
        HostTable.lines(e.hosts(), Screen.plain(true)).forEach(text -> line(e, Optional.empty(), text));
      case RunEvent.Finding e -> line(e, e.node(), "finding " + e.code() + ": " + e.text());
      case RunEvent.VersionSeen e ->
        line(e, Optional.of(e.node()), "version before " + e.before().orElse("?") + ", after " + e.after().orElse("?"));
      case RunEvent.Failed e -> line(e, e.node(), new Renderer(false).render(e.cause(), e.word()));
      case RunEvent.Restoring e -> line(e, e.node(), "restoring after a failure: " + e.reason());
      case RunEvent.Asked e ->
        line(e, e.node(), (e.person() ? "asking the operator about\n" : "failed, handled by --on-failure:\n")
            + new Renderer(false).render(e.diagnostic()));
      case RunEvent.Decided e -> line(e, e.node(), "decided: " + e.decision() + (e.reason().isEmpty()
          ? ""
          : " (" + e.reason() + ")") + ": " + e.statement());
      case RunEvent.Answered e -> line(e, e.node(), "answered " + (e.yes() ? "yes" : "no") + " by " + e.by() + (e
          .beforehand() ? " (in advance)" : "") + ": " + e.question());
      case RunEvent.Paused e -> line(e, "paused before " + e.node());
      case RunEvent.WentOn e -> line(e, "continuing with " + e.node() + " after " + TimeText.of(e
          .waited()));
      case RunEvent.CheckFailing e -> line(e, Optional.of(e.node()), "failing now: " + e.text());
      case RunEvent.Observed e ->
        StatusBlock.lines(e, Screen.plain(true), zone).forEach(text -> line(e, text));
      case RunEvent.StopAsked e -> line(e, "stop requested: " + e.by());
      case RunEvent.Measured e ->
        line(e, "measured: " + e.title() + ": " + TimeText.of(e.total()) + parts(e));
      case RunEvent.RunEnded e -> {
        line(e, "run finished: " + e.word().toUpperCase(Locale.ROOT) + " after " + TimeText.of(e.took()));
        e.status().ifPresent(status -> line(e, String.join("\n", StatusBlock.plain(status, zone))));
      }
    }
  }

  private static String text(String caption) {
    return caption.isEmpty() ? "" : " [" + caption + "]";
  }

  private synchronized void started(RunEvent.CommandStarted event) {
    if (event.changes()) {
      line(event, Optional.of(event.node()), "command " + event.id() + " (change): " + event.text());
    } else {
      looking.add(event.id());
      detail(event, Optional.of(event.node()), "command " + event.id() + " (probe): " + script(event));
      if (details.isSparing()) {
        scripts.remove(event.text(), event.id());
      }
    }
    event.input().ifPresent(input -> input.lines()
        .forEach(typed -> detail(event, Optional.of(event.node()), event.id() + "< " + typed)));
  }

  /** A script of several lines is written once. Later probes have its first line. */
  private String script(RunEvent.CommandStarted probe) {
    var text = probe.text();
    int end = text.stripTrailing().indexOf('\n');
    if (end < 0) {
      return text;
    }
    var earlier = scripts.get(text);
    if (earlier != null) {
      return text.substring(0, end) + " (the script of command " + earlier + ")";
    }
    if (scripts.size() < MOST_SCRIPTS) {
      scripts.put(text, probe.id());
    }
    return text;
  }

  private void printed(RunEvent.CommandOutput output) {
    detail(output, Optional.of(output.node()),
        output.id() + (output.stream() == Stream.STDOUT ? "| " : "! ") + output.line());
  }

  private void repeated(RunEvent.CommandEnded end, long earlier) {
    detail(end, Optional.of(end.node()), "command " + end.id() + " printed the same as command " + earlier);
  }

  private synchronized void ended(RunEvent.CommandEnded event) {
    var text = "command " + event.id() + " finished: "
        + event.code().map(code -> "exit " + code).orElse("no exit status") + " after " + TimeText.of(event.took());
    if (looking.remove(event.id())) {
      detail(event, Optional.of(event.node()), text);
    } else {
      line(event, Optional.of(event.node()), text);
    }
  }

  private static String parts(RunEvent.Measured event) {
    return event.parts().entrySet().stream().map(part -> ", " + part.getKey() + " " + TimeText.of(part.getValue()))
        .collect(Collectors.joining());
  }

  @Override
  public synchronized void close() {
    details.end();
    try {
      writer.close();
    } catch (IOException e) {
      failure = failure.or(() -> Optional.of(e));
    }
  }

  private void line(RunEvent event, String text) {
    line(event, Optional.empty(), text);
  }

  private synchronized void line(RunEvent event, Optional<String> node, String text) {
    details.end();
    write(laidOut(event.at(), node, text));
  }

  /** What there may be any number of. */
  private synchronized void detail(RunEvent event, Optional<String> node, String text) {
    details.add(event.at(), laidOut(event.at(), node, text));
  }

  /** Further lines of a text of several lines are set off below the first. */
  private String laidOut(Instant at, Optional<String> node, String text) {
    var lead = STAMP.format(at.atZone(zone)) + "  " + node.map(name -> Cells.visible(name) + "  ").orElse("");
    var lines = text.lines().map(Cells::visible).toList();
    return lead + String.join("\n" + " ".repeat(Cells.width(lead)), lines);
  }

  private void write(String text) {
    try {
      writer.write(text + "\n");
      writer.flush();
    } catch (IOException e) {
      failure = failure.or(() -> Optional.of(e));
    }
  }

  private static String ended(boolean succeeded) {
    return succeeded ? "succeeded" : "failed";
  }
}

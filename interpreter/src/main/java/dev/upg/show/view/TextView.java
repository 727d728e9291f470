package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.Cause;
import dev.upg.run.event.DownNow;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.RunEvent;
import dev.upg.show.view.Screen.Mark;
import dev.upg.show.view.Screen.Style;
import dev.upg.transport.host.OutputListener.Stream;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A run as a person at a terminal, or the reader of a CI log, sees it: one line for each thing that happened, and on a
 * terminal one more that says what goes on right now. Thread-safe: {@link #tick} comes from a thread of its own.
 *
 * <p>Probes are left out unless {@code verbosity} is 1; with 2 the output of commands is shown, too.
 */
public final class TextView implements EventListener {
  /** The verbosity at which the output of commands is shown. */
  private static final int DETAILS = 2;

  /** The failure prompt takes at most these. */
  private static final int PROMPT_ROWS = 11;

  /**
   * What the person at the keys has asked for.
   *
   * @param keys whether keys are read
   * @param details whether the output of commands is shown as it comes
   * @param pausing whether it pauses before the next node
   * @param stopping whether one more key stops it
   */
  public record Keys(boolean keys, boolean details, boolean pausing, boolean stopping) {
    static final Keys NONE = new Keys(false, false, false, false);
  }

  private final PrintWriter out;
  private final Screen screen;
  private final ZoneId zone;
  private final LiveRun live = new LiveRun();
  private final LivePanel panel;
  private final WaitLines waits = new WaitLines();
  private final UploadLines uploads = new UploadLines();
  private final Folding folding;
  private final Roles roles = new Roles();
  private final Summary summary;
  private final Transcript lines;
  private Supplier<DownNow> down = () -> DownNow.NONE;
  private final ShownCauses causes = new ShownCauses();
  /** The nodes whose last step has failed. A scope that is entered then has rescued that failure. */
  private final Set<Optional<String>> afterFailedStep = new HashSet<>();
  private boolean away;
  private int stops;
  private boolean isUnchanged;
  private boolean isPractice;
  private String playbook = "";
  /** The nodes on which a person left something out. */
  private final Set<String> skipped = new HashSet<>();
  private int verbosity;
  private Keys keys = Keys.NONE;
  private List<String> limit = List.of();
  private Optional<Supplier<Instant>> wall = Optional.empty();
  private Optional<Instant> begun = Optional.empty();

  public TextView(PrintWriter out, Screen screen, ZoneId zone, int verbosity) {
    this.out = out;
    this.screen = screen;
    this.zone = zone;
    this.verbosity = verbosity;
    this.folding = new Folding(screen.live());
    this.summary = new Summary(roles, screen);
    this.panel = new LivePanel(screen);
    this.lines = new Transcript(out, screen, zone, roles);
  }

  /** Nodes and groups that loops are limited to; before the first event. */
  public synchronized void limitedTo(List<String> names) {
    limit = List.copyOf(names);
  }

  /** A run whose own clock is faster than {@code clock} tells at its end how long it took by this one, too. */
  public synchronized void alsoTimedBy(Supplier<Instant> clock) {
    wall = Optional.of(clock);
  }

  /** Lets the live lines name the servers that are down. */
  public synchronized void watch(Supplier<DownNow> servers) {
    down = servers;
  }

  @Override
  public synchronized void on(RunEvent event) {
    roles.begin(event);
    summary.on(event);
    show(event);
    live.on(event);
    roles.end(event);
    tick(event.at());
  }

  /** Brings the live lines up to date; {@code now} is the run's clock. */
  public synchronized void tick(Instant now) {
    if (screen.live() && !lines.isAsking() && !away) {
      lines.draw(panel.lines(live, down.get(), keys, now));
    }
    out.flush();
  }

  /** Puts a question at the end of what is shown; the live lines stay away until {@link #answered}. */
  public synchronized void ask(String prompt) {
    causes.questionAsked();
    lines.ask(prompt);
    out.flush();
  }

  public synchronized void answered() {
    lines.answered();
  }

  /** Shows what the keys have asked for. Details also include what the running commands have printed so far. */
  public synchronized void keys(Keys asked, Instant now) {
    if (asked.equals(keys)) {
      return;
    }
    if (asked.details() != (verbosity >= DETAILS)) {
      verbosity = asked.details() ? DETAILS : 0;
      for (var command : live.commands()) {
        showStarted(command.started());
        command.tail().forEach(this::showOutput);
      }
    }
    keys = asked;
    tick(now);
  }

  /** The terminal is somebody else's, as a shell's: the live lines stay away until {@link #comeBack}. */
  public synchronized void stayAway() {
    lines.erase();
    away = true;
    out.flush();
  }

  public synchronized void comeBack(Instant now) {
    away = false;
    tick(now);
  }

  /** A line that isn't an event. */
  public synchronized void note(String text) {
    lines.prose(Style.PLAIN, Cells.visible(text));
    out.flush();
  }

  /** The same, wrapped beside a label. */
  public synchronized void note(String label, String text) {
    new Wrap(Cells.width(label), screen.lineWidth()).beside(label, Cells.visible(text), true).forEach(lines::print);
    out.flush();
  }

  /** The last lines, below the summary. */
  public synchronized void finish(Optional<String> log) {
    log.ifPresent(file -> lines.print("Log: " + Cells.visible(file)));
    if (isUnchanged) {
      lines.print("Nothing was changed.");
    }
    out.flush();
  }

  private void show(RunEvent event) {
    boolean isHidden = folding.hides(event, live, lines.lastLine()) && verbosity == 0;
    causes.outlivedBy(event).forEach(this::restoring);
    if (event instanceof RunEvent.StepEnded step && !step.succeeded()) {
      afterFailedStep.add(step.node());
    } else if (event instanceof RunEvent.StepStarted step) {
      afterFailedStep.remove(step.node());
    }
    switch (event) {
      case RunEvent.WaitEnded e when isHidden -> waits.ended(e.id());
      case RunEvent e when isHidden -> {
      }
      case RunEvent.RunStarted e -> title(e);
      case RunEvent.RunResumed e -> resumed(e);
      case RunEvent.Drifted e -> lines.prose(Style.YELLOW, Cells.oneLine(e.text()));
      case RunEvent.LoopStarted e -> loop(e);
      case RunEvent.NodeStarted e -> {
        lines.blank();
        lines.line(e.at(), Optional.of(e.node()), Mark.BEGINS, Style.BOLD, e.index() + " of " + e.total());
      }
      case RunEvent.NodeEnded e when e.waiting() -> attention(e, Optional.of(e.node()), e.word());
      case RunEvent.StepEnded e when e.waiting() -> attention(e, e.node(), Cells.oneLine(e.title()) + ": waiting");
      case RunEvent.NodeEnded e -> lines.line(e.at(), Optional.of(e.node()), e.succeeded(),
          !e.succeeded() && stops > 0
              ? "unfinished"
              : e.word() + (e.succeeded() && skipped.remove(e.node()) ? ", partly skipped" : ""),
          TimeText.of(e.took()));

      case RunEvent.StepStarted e -> lines.line(e.at(), e.node(), Mark.BEGINS, Style.PLAIN, Cells.oneLine(e.title()));
      case RunEvent.StepEnded e ->
        lines.line(e.at(), e.node(), e.succeeded(), Cells.oneLine(e.title()), TimeText.of(e.took()));
      case RunEvent.CommandStarted e -> showStarted(e);
      case RunEvent.CommandOutput e -> showOutput(e);
      case RunEvent.Uploaded e -> uploaded(e);
      case RunEvent.CommandEnded e -> ended(e);
      case RunEvent.WaitStarted e -> waits.started(e, e.detail() && verbosity == 0);
      case RunEvent.WaitPolled e -> polled(e);
      case RunEvent.WaitEnded e -> {
        waits.ended(e.id());
        if (e.endedBy().equals(Optional.of(RunEvent.WaitEnded.EndedBy.RETURN))) {
          lines.line(e.at(), e.node(), Mark.WAITS, Style.PLAIN, textOr(e.text(), e.condition()),
              Words.outcome(e) + " after " + TimeText.of(e.took()));
        } else if (!e.held() || e.polls() > 1 || verbosity > 0) {
          // One that holds at once held nothing up.
          lines.line(e.at(), e.node(), e.held(),
              textOr(e.held() ? Words.title(e.text()) : e.text(), e.condition()),
              TimeText.of(e.took()));
        }
      }
      case RunEvent.Sleeping e ->
        lines.line(e.at(), e.node(), Mark.WAITS, Style.PLAIN, "pausing for " + TimeText.of(e.duration()));
      case RunEvent.ScopeEntered e when e.inSteps() && afterFailedStep.contains(e.node()) ->
        attention(e, e.node(), "with " + textOr(e.text(), e.scope()) + ", although that has failed");
      case RunEvent.ScopeEntered e ->
        lines.line(e.at(), e.node(), Mark.DONE, Style.GREEN, "with " + textOr(e.text(), e.scope()));
      case RunEvent.ScopeLeft e -> lines.line(e.at(), e.node(), e.succeeded(),
          Words.restored(e) + textOr(e.text(), e.scope()), "");
      // In a node's turn, it would repeat the same source for every node.
      case RunEvent.GuardEntered e when e.node().isEmpty() || verbosity > 0 ->
        lines.line(e.at(), e.node(), Mark.DONE, Style.GREEN, "guard " + Cells.oneLine(e.condition()));
      case RunEvent.GuardBroken e -> broken(e);
      case RunEvent.Said e -> said(e);
      case RunEvent.Hosts e -> {
        HostTable.lines(e.hosts(), screen).forEach(lines::print);
        lines.blank();
      }
      case RunEvent.Restoring e when screen.live() && verbosity == 0 -> causes.holdBack(e);
      case RunEvent.Restoring e -> restoring(e);
      // The summary ends with the failure that ends the run.
      case RunEvent.Failed e when e.node().isPresent() || verbosity > 0 -> {
        failure(e, 0, 1);
        lines.blank();
      }
      case RunEvent.Asked e -> asked(e);
      case RunEvent.Decided e -> decided(e);
      // A person sees what was typed.
      case RunEvent.Answered e when e.beforehand() ->
        lines.line(e.at(), e.node(), Mark.DONE, Style.GREEN, Cells.oneLine(e.question()) + " yes (in advance)");
      case RunEvent.StopAsked e -> stopping(e);
      case RunEvent.Paused e -> attention(e, Optional.empty(),
          "paused before " + Cells.visible(e.node()) + "; temporary settings stay in place");
      case RunEvent.WentOn e ->
        lines.line(e.at(), Optional.empty(), Mark.BEGINS, Style.PLAIN, "continuing", TimeText.of(e.waited()));
      case RunEvent.RunEnded e -> {
        isUnchanged = e.unchanged();
        lines.blank();
        summary.lines(e, begun.map(at -> Duration.between(at, wall.orElseThrow().get())), zone, this::rowsSince)
            .forEach(lines::print);
      }
      // The rest is for the summary.
      default -> {
      }
    }
  }

  /** The source is shown where there is no text, and beside it on request. */
  private String textOr(String text, String source) {
    return Words.textOr(verbosity == 0 || text.isEmpty() ? text : text + " [" + source + "]", source);
  }

  /** The state of the cluster comes first, then the cause. The prompt adds what can be typed. */
  private void asked(RunEvent.Asked e) {
    var state = e.status().map(status -> StatusBlock.beforePrompt(status, screen, zone)).orElse(List.of());
    lines.blank();
    state.forEach(lines::print);
    lines.blank();
    causes.prompted(e, lines.rows());
    failure(new RunEvent.Failed(e.at(), e.node(), e.diagnostic()), state.size() + 1, e.person() ? PROMPT_ROWS : 1);
  }

  private OptionalInt rowsSince(Cause cause) {
    return screen.live() ? causes.rowsSince(cause, lines.rows()) : OptionalInt.empty();
  }

  private void failure(RunEvent.Failed e, int above, int below) {
    lines.blank();
    if (verbosity > 0) {
      lines.print(new Renderer(screen.colour()).render(e.cause(), e.word()));
    } else {
      var cause = Cause.of(e.cause()).inPlaybook(playbook);
      new CauseText(e.word(), isPractice ? cause.startingOver() : cause, screen).between(above, below)
          .forEach(lines::print);
    }
  }

  private void title(RunEvent.RunStarted e) {
    begun = wall.map(Supplier::get);
    isPractice = e.practice().isPresent();
    playbook = e.file();
    lines.print(screen.paint(Style.BOLD, Cells.oneLine(e.title())));
    e.practice().ifPresent(text -> lines.prose(Style.YELLOW, Cells.oneLine(text)));
    if (!limit.isEmpty()) {
      lines.print(screen.paint(Style.YELLOW, "Loops are limited to " + Cells.oneLine(Names.of(limit))
          + "; commands outside loops still run."));
    }
    lines.blank();
  }

  private void resumed(RunEvent.RunResumed e) {
    lines.print((e.aborting() ? "Aborting: restoring settings" : "Resuming")
        + (e.done().isEmpty() ? "" : "; already done: " + Cells.oneLine(Names.of(e.done())))
        + (e.begun().isEmpty()
            ? ""
            : "; " + Cells.oneLine(Names.of(e.begun())) + (e.begun().size() == 1 ? " was" : " were") + " in progress"));
  }

  private void loop(RunEvent.LoopStarted e) {
    lines.makeRoomFor(Roles.labels(e.nodes(), e.role()));
    var parts = new ArrayList<String>();
    if (!e.nodes().isEmpty()) {
      // Scripts that read the plain log rely on its prefix.
      parts.add((screen.live() ? "pending: " : "to do: ") + Names.of(Roles.labels(e.nodes(), e.role())));
    }
    if (!e.upToDate().isEmpty()) {
      parts.add("up to date: " + Names.of(Roles.labels(e.upToDate(), e.role())));
    }
    var skipped = e.skipped().stream().filter(node -> !e.upToDate().contains(node)).toList();
    if (!skipped.isEmpty()) {
      parts.add("skipped: " + Names.of(Roles.labels(skipped, e.role())));
    }
    if (!parts.isEmpty() && !e.auxiliary()) {
      lines.blank();
      lines.line(e.at(), Optional.empty(), Mark.NONE, Style.PLAIN, Cells.oneLine(String.join("; ", parts)));
    }
  }

  private void showStarted(RunEvent.CommandStarted e) {
    if (verbosity >= DETAILS) {
      lines.excerpt(e.at(), Optional.of(e.node()), Mark.of(e), Style.PLAIN, Words.command(e.text(), e.input(), screen),
          "");
    }
  }

  private void showOutput(RunEvent.CommandOutput e) {
    if (verbosity >= DETAILS) {
      lines.excerpt(e.at(), Optional.of(e.node()), e.stream() == Stream.STDERR ? Mark.ATTENTION : Mark.OUTPUT,
          Style.DIM,
          Cells.visible(e.line()), "");
    }
  }

  /** A terminal has the progress in its live lines. A small file is a detail. */
  private void uploaded(RunEvent.Uploaded e) {
    if (uploads.isWorthALine(e) && (e.complete() ? e.bytes() >= UploadLines.MIB || verbosity > 0 : !screen.live())) {
      lines.line(e.at(), Optional.of(e.node()), Mark.CHANGES, Style.PLAIN, UploadLines.text(e),
          TimeText.of(e.elapsed()));
    }
  }

  private void ended(RunEvent.CommandEnded e) {
    var command = live.startOf(e);
    if (command.isEmpty() || !command.get().changes() && verbosity == 0) {
      return;
    }
    var text = Words.command(command.get().text(), command.get().input(), screen);
    var code = e.code().map(c -> c == 0 ? "" : "exit " + c + ", ").orElse("no exit status, ");
    lines.excerpt(e.at(), Optional.of(e.node()), e.code().isEmpty() ? Mark.FAILED : Mark.of(command.get()),
        e.code().isEmpty() ? Style.RED : Style.PLAIN, text, code + TimeText.of(e.took()));
  }

  private void polled(RunEvent.WaitPolled e) {
    boolean isBrief = !e.text().isEmpty() && verbosity == 0;
    if (!screen.live() && waits.isWorthALine(e, isBrief)) {
      lines.line(e.at(), e.node(), Mark.WAITS, Style.PLAIN,
          isBrief ? Words.progress(e) : textOr(e.text(), e.condition() + ": " + ShownValues.of(e)),
          "timeout in " + TimeText.whole(e.left()));
    }
  }

  private void broken(RunEvent.GuardBroken e) {
    var source = e.detail() && verbosity == 0
        ? "failed"
        : Cells.oneLine(e.condition()) + ": " + ShownValues.of(e.condition(), false, e.values());
    lines.line(e.at(), e.node(), Mark.FAILED, Style.RED, "guard " + source + ": " + Cells.oneLine(e.why()));
  }

  private void restoring(RunEvent.Restoring e) {
    var reason = e.reason().lines().map(Cells::visible).toList();
    reason.stream().limit(1).forEach(text -> lines.line(e.at(), e.node(), Mark.FAILED, Style.RED, text));
    reason.stream().skip(1).forEach(text -> lines.line(e.at(), e.node(), Mark.NONE, Style.PLAIN, text));
  }

  private void stopping(RunEvent.StopAsked e) {
    stops++;
    var stopped = Optional.of(down.get()).filter(DownNow::staysDown).map(DownNow::stopped).orElse(List.of());
    attention(e, Optional.empty(),
        (stops == 1 ? "stopping (" : "stopping now (") + Cells.oneLine(e.by()) + "): "
            + (e.by().startsWith(RunEvent.StopAsked.LEASE_LOST) ? "leaving the cluster as it is" : "restoring settings")
            + (stopped.isEmpty() ? "" : "; not starting " + Cells.oneLine(Names.of(stopped)))
            + (stops == 1 ? "; press Ctrl-C again to kill running commands" : ""));
  }

  private void decided(RunEvent.Decided e) {
    var statement = Cells.oneLine(e.statement());
    var reason = " (" + Cells.oneLine(e.reason()) + ")";
    if (e.decision() == RunEvent.Decision.SKIP) {
      e.node().ifPresent(skipped::add);
    }
    attention(e, e.node(), switch (e.decision()) {
      case RETRY -> "retrying" + (e.reason().isEmpty() ? "" : reason) + (verbosity > 0 ? ": " + statement : "");
      case SKIP -> "skipped" + reason + ": " + statement;
      case STOP -> "stopping";
    });
  }

  private void attention(RunEvent event, Optional<String> node, String text) {
    lines.line(event.at(), node, Mark.ATTENTION, Style.YELLOW, text);
  }

  private void said(RunEvent.Said e) {
    e.text().lines().forEach(text -> lines.line(e.at(), e.node(), Mark.NONE, Style.PLAIN, Cells.visible(text)));
  }
}

package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.clock.TimeText;
import dev.upg.run.event.Cause;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.Caveats;
import dev.upg.show.view.Screen.Style;
import dev.upg.show.view.Table.Cell;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a run has come to: a row for each node met in a loop, what was put back, and how it ended. */
final class Summary {
  /** So many parts of a measurement, or texts of a scope, are named. */
  private static final int LONGEST = 3;

  private final Map<String, Row> rows = new LinkedHashMap<>();
  /** Each time that a scope was left, by its source. The texts may differ from node to node. */
  private final Map<String, List<RunEvent.ScopeLeft>> scopes = new LinkedHashMap<>();
  private final Table measured = new Table("measured");
  /** Servers that died after their own check, which the playbook itself needn't notice. */
  private final Table failing = new Table("failing now");
  /** What a person left out: nobody is to take the run for one that did everything. */
  private final Table skipped = new Table("skipped manually");
  private final Caveats caveats = new Caveats();
  private final Roles roles;
  private final Screen screen;
  private boolean practice;
  private Optional<Cause> cause = Optional.empty();
  private Optional<RunEvent.Observed> observed = Optional.empty();

  Summary(Roles roles, Screen screen) {
    this.roles = roles;
    this.screen = screen;
  }

  private static final class Row {
    /** Whether the last loop that wanted to work on it left it out. */
    private boolean isExcluded;
    /** Whether each loop that left it out has found that it needs nothing. */
    private boolean isUpToDate = true;
    private Duration took = Duration.ZERO;
    private Optional<String> before = Optional.empty();
    private Optional<String> after = Optional.empty();
    private final List<String> steps = new ArrayList<>();
    /** The role of the latest steps, and the index of the first. */
    private String role = "";
    private int first;

    /** Whether something was left out, in the step that is at work or in none. */
    private boolean skipped;

    /** Outside of a step. */
    private void leftSomethingOut() {
      if (skipped && !steps.contains("partly skipped")) {
        steps.add("partly skipped");
      }
      skipped = false;
    }
  }

  void on(RunEvent event) {
    caveats.on(event);
    switch (event) {
      case RunEvent.RunStarted e -> practice = e.practice().isPresent();
      case RunEvent.RunResumed e -> Stream.concat(e.done().stream(), e.begun().stream()).forEach(this::row);
      case RunEvent.GivenUp e -> row(e.node());
      case RunEvent.LoopStarted e when !e.auxiliary() -> {
        e.nodes().forEach(node -> row(node).isExcluded = false);
        e.skipped().forEach(node -> {
          row(node).isExcluded = true;
          row(node).isUpToDate &= e.upToDate().contains(node);
        });
      }
      case RunEvent.NodeEnded e -> row(e.node()).took = row(e.node()).took.plus(e.took());
      case RunEvent.StepEnded e when !e.replayed() && !e.waiting() -> e.node().ifPresent(node -> step(node, e));
      case RunEvent.VersionSeen e -> {
        var row = row(e.node());
        row.before = e.before().or(() -> row.before);
        row.after = e.after().or(() -> row.after);
      }
      case RunEvent.ScopeLeft e -> left(e);
      case RunEvent.StepStarted e -> e.node().ifPresent(node -> row(node).leftSomethingOut());
      case RunEvent.Decided e when e.decision() == RunEvent.Decision.SKIP -> {
        skipped.row(Cell.of(e.node().map(Cells::visible).orElse("")), Cell.of(Cells.oneLine(e.statement())),
            new Cell(Cells.oneLine(e.reason()), Style.YELLOW));
        e.node().ifPresent(node -> row(node).skipped = true);
      }
      case RunEvent.Failed e when e.node().isEmpty() -> cause = Optional.of(Cause.of(e.cause()));
      case RunEvent.CheckFailing e ->
        failing.row(new Cell(Cells.visible(e.node()), Style.RED), Cell.of(Cells.oneLine(e.text())));
      case RunEvent.Observed e -> observed = Optional.of(e);
      case RunEvent.Measured e ->
        measured.row(Cell.of(TimeText.of(e.total())), Cell.of(Cells.oneLine(e.title())), Cell.of(where(e)));
      default -> {
      }
    }
  }

  /**
   * Of a run that didn't succeed, the {@link Ending} says all there is to say of nodes and settings.
   *
   * @param here what the run took on this machine, where its own clock is another one
   * @param rowsSince how far up the screen has a cause already, if it has
   */
  List<String> lines(RunEvent.RunEnded end, Optional<Duration> here, ZoneId zone,
      Function<Cause, OptionalInt> rowsSince) {
    var lines = new ArrayList<String>();
    if (end.status().isEmpty()) {
      // The transcript has the steps that are cut off here.
      addSection(nodes(end.nodes()).lines(screen, screen.lineWidth()), lines);
      addSection(scopes().wrapped(screen), lines);
    }
    Stream.of(skipped, failing, measured).forEach(table -> addSection(table.wrapped(screen), lines));
    addSection(StatusBlock.lines(caveats, screen), lines);
    observed.ifPresent(found -> addSection(StatusBlock.lines(found, screen, zone), lines));
    // Only the work that precedes a rollback stops without a status, and nothing has stopped for the operator.
    boolean isPreliminary = end.outcome() == RunEvent.Outcome.STOPPED && end.status().isEmpty();
    var state = new ArrayList<>(isPreliminary ? List.of() : List.of(outcome(end, here)));
    if (practice) {
      state.add("This was a practice run on a temporary cluster.");
    }
    end.status().filter(status -> !isRefusal(end, status)).ifPresent(status -> {
      state.add("");
      state.addAll(StatusBlock.lines(status, "still set", status.briefSettings(), screen, zone));
    });
    var commands = end.status().map(ClusterStatus::commands).orElse(List.of());
    var ending = new Ending(cause, end.waitingFor().isPresent(), commands, screen);
    // The view adds the log's name, and whether nothing was changed.
    int above = Wrap.height(lines, screen.lineWidth());
    var since = cause.stream().flatMapToInt(known -> rowsSince.apply(known).stream()).map(rows -> rows + above);
    lines.addAll(ending.lines(state, List.of(), end.unchanged() ? 2 : 1, since.findFirst()));
    return lines;
  }

  /** Whether the library ended the run before any change, and the state adds nothing to its reason. */
  private boolean isRefusal(RunEvent.RunEnded end, ClusterStatus status) {
    return end.unchanged() && end.waitingFor().isEmpty() && cause.filter(Cause::isOfLibrary).isPresent()
        && status.settings().isEmpty() && status.health().flatMap(ClusterStatus.Health::passes).orElse(true)
        && status.serving().map(found -> found.silent().isEmpty()).orElse(true)
        && status.nodes().stream().allMatch(node -> node.state() == ClusterStatus.State.NOT_TOUCHED);
  }

  /** A retry that restores a setting replaces the attempt that failed. */
  private void left(RunEvent.ScopeLeft exit) {
    var exits = scopes.computeIfAbsent(Cells.oneLine(exit.scope()), any -> new ArrayList<>());
    exits.removeIf(earlier -> !earlier.succeeded() && earlier.node().equals(exit.node())
        && earlier.text().equals(exit.text()));
    boolean isAmongSteps = exit.succeeded() && exit.inSteps() && screen.live();
    if (!exit.isSilent() && !isAmongSteps) {
      exits.add(exit);
    }
    scopes.values().removeIf(List::isEmpty);
  }

  private static void addSection(List<String> section, List<String> lines) {
    if (!section.isEmpty()) {
      lines.addAll(section);
      lines.add("");
    }
  }

  private Table nodes(List<ClusterStatus.Node> nodes) {
    var states = nodes.stream().collect(Collectors.toMap(ClusterStatus.Node::name, node -> node));
    rows.values().forEach(Row::leftSomethingOut);
    boolean hasVersions = rows.values().stream().anyMatch(row -> row.before.isPresent() || row.after.isPresent());
    var table = new Table("node", "result", hasVersions ? "version" : "", "time", "steps");
    rows.forEach((name, row) -> {
      var node = states.getOrDefault(name,
          new ClusterStatus.Node(name, ClusterStatus.State.NOT_TOUCHED, Optional.empty(), false, false));
      boolean isExcluded = row.isExcluded && (node.unchanged() || node.state() == ClusterStatus.State.NOT_TOUCHED);
      table.row(Cell.of(Cells.visible(name)),
          isExcluded
              ? new Cell(row.isUpToDate ? "up to date" : "skipped", Style.DIM)
              : new Cell(Cells.oneLine(node.labelByServer()), StatusBlock.style(node)),
          Cell.of(row.before.isPresent() || row.after.isPresent() || (hasVersions && !isExcluded)
              ? version(row, node)
              : ""),
          Cell.of(row.took.isZero() ? "" : TimeText.whole(row.took)),
          Cell.of(isExcluded && !row.isUpToDate ? "excluded by `where`" : String.join(", ", row.steps)));
    });
    return table;
  }

  private Table scopes() {
    var table = new Table("settings");
    scopes.values().forEach(exits -> {
      long notRestored = exits.stream().filter(exit -> !exit.succeeded()).count();
      boolean all = notRestored == 0;
      int count = exits.size();
      var texts = exits.stream().filter(exit -> all || !exit.succeeded())
          .map(exit -> Words.textOr(exit.text(), exit.scope())).distinct().toList();
      var times = count == 1
          ? ""
          : all ? " (" + count + (screen.unicode() ? "×)" : "x)") : " (" + notRestored + " of " + count + ")";
      table.row(new Cell((all ? "restored" : "NOT restored") + times, all ? Style.GREEN : Style.RED),
          Cell.of(Names.of(texts, LONGEST)));
    });
    return table;
  }

  /** The parts with the longest times first. */
  private static String where(RunEvent.Measured event) {
    var longest = event.parts().entrySet().stream().sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
        .limit(LONGEST).map(part -> Cells.oneLine(part.getKey())
            + (event.parts().equals(Map.of(part.getKey(), event.total())) ? "" : " " + TimeText.of(part.getValue())))
        .collect(Collectors.joining(", "));
    var rest = event.parts().size() - LONGEST;
    return rest > 0 ? longest + Names.more(rest) : longest;
  }

  private String outcome(RunEvent.RunEnded end, Optional<Duration> here) {
    var took = " " + Words.took(end, here.isPresent())
        + here.map(time -> " (" + TimeText.whole(time) + " real time)").orElse("");
    return switch (end.outcome()) {
      case SUCCEEDED -> screen.paint(Style.GREEN, "Succeeded") + took + ".";
      case FAILED -> (end.waitingFor().isPresent()
          ? screen.paint(Style.YELLOW, "Waiting") + " for an answer"
          : screen.paint(Style.RED, "Failed")) + took + ".";
      case STOPPED -> screen.paint(Style.YELLOW, "Stopped") + took + ".";
      case ABORTED -> screen.paint(Style.GREEN, "Aborted") + took
          + ". Unfinished nodes were left as they are; run `upg show` for details.";
    };
  }

  private void step(String node, RunEvent.StepEnded step) {
    var row = row(node);
    var text = Cells.oneLine(step.title()) + (step.succeeded() ? row.skipped ? " (partly skipped)" : "" : " (failed)");
    row.skipped = false;
    var steps = row.steps;
    if (!roles.of(node).equals(row.role)) {
      row.role = roles.of(node);
      row.first = steps.size();
      steps.add(row.role.isEmpty() ? text : row.role + ": " + text);
    } else if (!steps.subList(row.first, steps.size()).contains(text)) {
      steps.add(text);
    }
  }

  private String version(Row row, ClusterStatus.Node node) {
    var ofServers = node.differingVersions().stream()
        .map(server -> server.name() + " " + version(server.before(), server.version(), server.changedSince()))
        .toList();
    if (!ofServers.isEmpty()) {
      return Cells.oneLine(String.join(", ", ofServers));
    }
    var before = row.before.map(Cells::oneLine);
    var after = row.after.map(Cells::oneLine);
    var running = observed.map(end -> end.versions().get(node.name())).map(Cells::oneLine).orElse("");
    if (!running.isEmpty() && !isReleaseOf(after.orElse(""), running)) {
      after = Optional.of(running);
    }
    return version(before, after, running.isEmpty() && node.changedSince());
  }

  private String version(Optional<String> before, Optional<String> after, boolean isStale) {
    if (before.isPresent() && after.isPresent() && !before.equals(after)) {
      return before.get() + " " + screen.arrow() + " " + after.get();
    }
    return after.or(() -> before).map(last -> isStale ? "was " + last : last).orElse("");
  }

  /** Whether a reported version is the running one, perhaps with the epoch and revision of its package. */
  private static boolean isReleaseOf(String reported, String running) {
    return reported.matches("(\\d+:)?" + Pattern.quote(running) + "([-+~].*)?");
  }

  private Row row(String node) {
    return rows.computeIfAbsent(node, n -> new Row());
  }
}

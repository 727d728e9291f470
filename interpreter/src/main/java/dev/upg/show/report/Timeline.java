package dev.upg.show.report;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.clock.TimeText;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The run as a picture, with a lane for the run as a whole and one for each node at which something happened. Places from left to right are
 * percents, so that it is as wide as the page; texts keep their size. Names of lanes are beside it, as text.
 */
final class Timeline {
  private static final int HEAD = 26;
  private static final int ROOMY = 30;
  private static final int TIGHT = 20;
  /** With more lanes than this they are lower. */
  private static final int FEW = 30;
  /** With more bars than this, commands aren't drawn. */
  private static final int BARS = 8_000;
  /** So many characters of a label fit into one percent of the picture. A bar with less room than {@link #READABLE} has none. */
  private static final double CHARACTERS = 1.3;
  private static final int READABLE = 8;
  private static final int BAND = 16;
  private static final int BANDS = 8;
  private static final int ROWS = 1_000;

  /** @param y from the top of a roomy lane; a tight one is scaled down */
  private record Bar(String kind, int y, int height, Span span) {}

  private final RunReport report;
  private final Evidence evidence;
  private final Times times;
  private final Html html;
  private final Axis axis;
  private final Map<Optional<String>, List<Bar>> lanes = new LinkedHashMap<>();
  private final boolean drawsCommands;
  private final int lane;
  /** The settings of the run as a whole. The first ones are each a band with its title. */
  private final List<Span> settings;

  Timeline(RunReport report, Times times, Html html) {
    this.report = report;
    this.evidence = report.evidence();
    this.times = times;
    this.html = html;
    this.axis = new Axis(evidence.processes());
    this.settings = evidence.scopes().stream().filter(scope -> scope.node().isEmpty()).toList();
    lanes.put(Optional.empty(), new ArrayList<>());
    add("visit", 2, 26, evidence.visits().stream());
    add("scope", 2, 2, evidence.scopes().stream().filter(scope -> scope.node().isPresent()));
    add("step", 6, 11, evidence.steps().stream());
    add("wait", 23, 4, evidence.waits().stream().filter(Evidence.Wait::heldUp).map(Evidence.Wait::span));
    var changes = evidence.commands().stream().filter(Evidence.Command::changes).toList();
    this.drawsCommands = lanes.values().stream().mapToInt(List::size).sum() + changes.size() <= BARS;
    if (drawsCommands) {
      add("cmd", 19, 3, changes.stream().map(CommandLists::span));
    }
    lanes.values().removeIf(List::isEmpty);
    this.lane = lanes.size() > FEW ? TIGHT : ROOMY;
  }

  private void add(String kind, int y, int height, Stream<Span> spans) {
    spans.forEach(span -> lanes.computeIfAbsent(span.node(), any -> new ArrayList<>())
        .add(new Bar(kind, y, height, span)));
  }

  void write() {
    if (evidence.isEmpty()) {
      return;
    }
    html.section("timeline", "Timeline");
    legend();
    html.open("div", "class", "timeline", "tabindex", "0", "role", "region", "aria-label",
        "Timeline, scrolls sideways");
    html.open("ol", "class", lane == TIGHT ? "lanes tight" : "lanes", "style", "padding-top:" + top() + "px");
    lanes.keySet()
        .forEach(node -> html.text("li", name(node), "title", name(node), "class", failed(node) ? "bad" : ""));
    html.close();
    picture();
    html.close();
    remarks();
    table();
    html.close();
  }

  private int top() {
    return HEAD + Math.min(BANDS, settings.size()) * BAND;
  }

  private void legend() {
    html.open("p", "class", "legend");
    key("step ok", "step done");
    if (evidence.isRunning()) {
      key("step live", "in progress");
    }
    key("step bad", "failed");
    key("step cut", "interrupted");
    key("wait", "wait");
    key("cmd", "change");
    key("scope", "temporary setting");
    html.close();
  }

  private void key(String style, String meaning) {
    html.open("span").open("i", "class", "key " + style).close().write(meaning).close();
  }

  private void picture() {
    int height = top() + lanes.size() * lane + 4;
    html.open("svg", "class", "chart", "width", "100%", "height", height, "role", "img", "aria-label", description());
    double last = -100;
    for (var tick : axis.ticks()) {
      html.empty("line", "class", "tick", "x1", percent(tick.at()), "x2", percent(tick.at()), "y1", HEAD - 6, "y2",
          height);
      if (tick.at() - last > 8 && tick.at() > 4 && tick.at() < 96) {
        html.text("text", times.clock(tick.time()), "class", "hour", "x", percent(tick.at()), "y", 13);
        last = tick.at();
      }
    }
    int y = HEAD;
    for (var setting : settings.stream().limit(BANDS).toList()) {
      draw("shade", setting, y, height - y, false);
      draw("scope", setting, y + 1, BAND - 3, true);
      y += BAND;
    }
    for (var bars : lanes.values()) {
      for (var bar : bars) {
        draw(bar.kind(), bar.span(), y + bar.y() * lane / ROOMY, Math.ceilDiv(bar.height() * lane, ROOMY),
            lane == ROOMY && bar.kind().equals("step"));
      }
      y += lane;
      html.empty("line", "class", "rule", "x1", 0, "x2", "100%", "y1", y, "y2", y);
    }
    for (var pause : axis.breaks()) {
      html.open("g", "class", "break").empty("rect", "x", percent(pause.at() - 1.2), "width", "2.4%", "y", HEAD - 6,
          "height", height);
      html.text("title", "idle for " + TimeText.of(pause.took())).close();
    }
    html.close();
  }

  private void draw(String kind, Span span, int y, int height, boolean isLabeled) {
    var time = span.time();
    var x = axis.at(time.process(), time.start());
    var width = axis.at(time.process(), evidence.end(time)) - x;
    var style = style(span, evidence);
    html.open("rect", "class", kind + " " + style, "x", percent(x), "width", percent(width), "y", y, "height", height);
    html.text("title", span.title() + ": " + times.clock(time.start()) + " for " + TimeText.of(evidence.took(time))
        + ", " + evidence.outcome(span)).close();
    int room = (int) (width * CHARACTERS);
    if (isLabeled && room >= READABLE) {
      // In a narrow window, a picture within the picture cuts its text off at its edge.
      html.open("svg", "x", percent(x), "width", percent(width), "y", y, "height", height);
      html.text("text", Cells.cut(span.title(), room, "…"), "class", "label " + style, "x", 4, "y", height - 2).close();
    }
  }

  private void remarks() {
    if (!drawsCommands) {
      html.note("Individual commands are not shown: there are too many.");
    }
    html.more(settings.size() - BANDS, "setting");
    axis.breaks().forEach(pause -> html.note("The run was idle for " + TimeText.of(pause.took())
        + " between two processes; the gap is not drawn to scale."));
  }

  /** The steps and settings for those who don't see the picture. */
  private void table() {
    var rows = Stream.concat(evidence.scopes().stream(), evidence.steps().stream())
        .sorted(Comparator.comparing(span -> span.time().start())).toList();
    html.open("details").text("summary", "Steps and settings as a table")
        .table(List.of("started", "duration", "node", "what", "result"),
            () -> rows.stream().limit(ROWS).forEach(span -> html.row(times.clock(span.time().start()),
                TimeText.of(evidence.took(span.time())), span.node().orElse(""), span.title(),
                evidence.outcome(span))))
        .more(rows.size() - ROWS, "row").close();
  }

  private String description() {
    var failed = lanes.keySet().stream().filter(this::failed).map(Timeline::name).toList();
    return RunReport.count(lanes.size(), "lane") + " from " + report.began().map(times::withZone).orElse("?")
        + " to " + report.last().map(times::withZone).orElse("?") + ", "
        + RunReport.count(evidence.steps().size(), "step")
        + (failed.isEmpty() ? ", none failed" : ", failed at " + Names.of(failed))
        + ". The table below has the same data.";
  }

  private static String name(Optional<String> node) {
    return node.orElse("whole run");
  }

  /** A wait or a command that fails may be handled. */
  private boolean failed(Optional<String> node) {
    return lanes.get(node).stream()
        .anyMatch(bar -> List.of("visit", "step").contains(bar.kind()) && bar.span().result() == Span.Result.FAILED);
  }

  /** The CSS class of its result. */
  static String style(Span span, Evidence evidence) {
    if (evidence.isInProgress(span.time())) {
      return "live";
    }
    return switch (span.result()) {
      case OK -> "ok";
      case FAILED -> "bad";
      case EARLY -> "early";
      case WAITING, INTERRUPTED -> "cut";
    };
  }

  private static String percent(double at) {
    return String.format(Locale.ROOT, "%.2f%%", at);
  }
}

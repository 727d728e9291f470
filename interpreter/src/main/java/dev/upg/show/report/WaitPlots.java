package dev.upg.show.report;

import dev.upg.run.clock.TimeText;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Evidence.Wait;
import dev.upg.show.evidence.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A chart for each kind of wait that held the run up, with a bar for each wait. Those that failed come first, then the longest. */
record WaitPlots(Evidence evidence, Times times, Html html) {
  private static final int CHARTS = 60;
  /** Of one chart. */
  private static final int BARS = 20;
  private static final int ROWS = 500;
  /** The number in {@code 6 left}, {@code false (6)} or {@code false (lag(a) = 6)}, but not a part of a version or an address. */
  private static final Pattern NUMBER = Pattern
      .compile("(?:^|^(?:true|false) \\(| = )(\\d{1,18}(?:\\.\\d+)?)(?![.:-]?\\d)");

  void write() {
    var all = evidence.waits();
    if (all.isEmpty()) {
      return;
    }
    var harmless = Set.of(Span.Result.OK, Span.Result.EARLY);
    var order = Comparator.comparing((Wait wait) -> harmless.contains(wait.span().result()));
    var waits = all.stream().filter(Wait::heldUp).sorted(order.thenComparing(this::took, Comparator.reverseOrder()))
        .toList();
    html.section("waits", "Waits").text("p",
        RunReport.count(all.size(), "wait") + ", " + TimeText.of(evidence.took(all.stream().map(Wait::span).toList()))
            + " when added up; " + (all.size() - waits.size()) + " passed on the first check."
            + (waits.isEmpty() ? "" : " A bar is the duration of a wait, and its line the first number beside it."));
    var kinds = WaitKind.of(waits);
    kinds.stream().limit(CHARTS).forEach(this::chart);
    html.more(kinds.size() - CHARTS, "kind");
    html.open("details").text("summary", "All waits as a table")
        .table(List.of("started", "node", "duration", "timeout", "checks", "result", "what"),
            () -> all.stream().limit(ROWS).forEach(this::row))
        .more(all.size() - ROWS, "wait").close().close();
  }

  private Duration took(Wait wait) {
    return evidence.took(wait.span().time());
  }

  private void row(Wait wait) {
    var span = wait.span();
    html.row(times.clock(span.time().start()), span.node().orElse(""), TimeText.of(took(wait)),
        TimeText.of(wait.timeout()), Integer.toString(wait.checks()), evidence.outcome(span), span.title());
  }

  /** All bars of a chart have one scale, and so have all lines. */
  private void chart(WaitKind kind) {
    var heading = kind.heading();
    var waits = kind.waits().stream().limit(BARS).sorted(Comparator.comparing(wait -> wait.span().time().start()))
        .toList();
    double longest = Math.max(1, waits.stream().mapToLong(wait -> took(wait).toMillis()).max().orElseThrow());
    double highest = waits.stream().flatMap(wait -> wait.polls().stream().flatMap(poll -> number(wait, poll).stream()))
        .reduce(Double.MIN_NORMAL, Math::max);
    html.open("figure", "class", "plot").open("figcaption").label("b", heading).close();
    html.open("div", "class", "wide").open("table");
    for (var wait : waits) {
      var span = wait.span();
      html.open("tr", "class", Timeline.style(span, evidence)).label("td", span.node().orElse("whole run"))
          .label("td", times.clock(span.time().start())).open("td");
      bar(wait, longest, highest);
      html.close().label("td", TimeText.of(took(wait))).label("td", evidence.outcome(span))
          .label("td", progress(wait, heading)).close();
    }
    html.close().close().more(kind.waits().size() - BARS, "wait").close();
  }

  private void bar(Wait wait, double longest, double highest) {
    html.open("svg", "viewBox", "0 0 100 20", "preserveAspectRatio", "none", "aria-hidden", "true");
    html.empty("rect", "width", Math.max(1, Math.round(100 * took(wait).toMillis() / longest)), "height", 20);
    // At most one point for each percent of the width. A value is taken to stay until another one is seen.
    var points = new TreeMap<Long, Long>();
    for (var poll : wait.polls()) {
      long x = Math.round(100 * Duration.between(wait.span().time().start(), poll.at()).toMillis() / longest);
      number(wait, poll).ifPresent(number -> points.put(x, Math.round(18 - 16 * number / highest)));
    }
    var path = new StringBuilder();
    points.forEach((x, y) -> path.append(path.isEmpty() ? "M" + x + " " + y : "H" + x + "V" + y));
    html.empty("path", "d", path).close();
  }

  private static Optional<Double> number(Wait wait, Evidence.Poll poll) {
    return NUMBER.matcher(wait.values(poll)).results().findFirst().map(match -> Double.valueOf(match.group(1)));
  }

  /** How a wait moved: {@code 6 left → 0 left}. Its title comes first, unless its row or the heading has all of it. */
  private static String progress(Wait wait, String heading) {
    var texts = new ArrayList<String>();
    for (var poll : wait.polls()) {
      var text = wait.values(poll);
      if (!text.isEmpty() && (texts.isEmpty() || !texts.getLast().equals(text))) {
        texts.add(text);
      }
    }
    if (texts.size() > 6) {
      texts.subList(3, texts.size() - 3).clear();
      texts.add(3, "…");
    }
    var title = wait.span().title();
    var moved = String.join(" → ", texts);
    var general = wait.span().node().map(node -> title.replace(node, "…")).orElse(title);
    if (title.equals(heading) || general.equals(heading) || moved.contains(title)) {
      return moved;
    }
    return moved.isEmpty() ? title : title + ": " + moved;
  }
}

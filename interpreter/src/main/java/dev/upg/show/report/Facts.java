package dev.upg.show.report;

import dev.upg.run.clock.TimeText;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.Absence;
import dev.upg.show.evidence.ProcessFacts;
import dev.upg.show.view.RunPage;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Who, when, where, with what; the nodes with their versions; what was measured. */
record Facts(RunReport report, Times times, Html html) {
  private static final int PARTS = 20;

  void summary() {
    html.section("summary", "Summary").open("dl", "class", "facts");
    row("name", report.run());
    report.workers().forEach(this::process);
    report.last().ifPresent(last -> row("last update", times.withZone(last)));
    report.record().ifPresent(record -> {
      record.rollsBack().ifPresent(run -> row("rolls back", "run " + run));
      RunPage.returned(record).values().stream().distinct().forEach(run -> row("rolled back", "by run " + run));
    });
    report.evidence().practice().ifPresent(text -> row("cluster", text));
    var facts = report.workers().reversed().stream().flatMap(worker -> worker.facts().stream()).findFirst();
    facts.ifPresent(known -> {
      row("software", known.upg() + ", Java " + known.java() + ", " + known.system());
      row("started in", known.directory());
    });
    html.close();
    facts.ifPresent(this::given);
    html.close();
  }

  private void process(RunReport.Worker worker) {
    var began = worker.began();
    row(began.how(), began.user() + "@" + began.host() + ", " + times.withZone(began.at()) + ", process " + began.pid()
        + worker.events().map(events -> ": " + report.ending(events)).orElse(""));
  }

  private void given(ProcessFacts facts) {
    html.open("details").text("summary", "Options, parameters and file checksums").open("dl", "class", "facts");
    facts.options().forEach(option -> row("option", option));
    facts.parameters().forEach((name, value) -> row("parameter " + name, value));
    facts.files().forEach((file, digest) -> row(file, (digest.startsWith("not known") ? "" : "SHA-256 ") + digest));
    html.close().close();
  }

  private void row(String title, String text) {
    html.label("dt", title).label("dd", text);
  }

  void nodes() {
    if (report.nodes().isEmpty()) {
      return;
    }
    var counts = report.nodes().stream()
        .collect(Collectors.groupingBy(NodeRow::label, LinkedHashMap::new, Collectors.counting())).entrySet().stream()
        .map(count -> count.getValue() + " " + count.getKey()).collect(Collectors.joining("; "));
    html.section("nodes", "Nodes").text("p", counts + ".")
        .table(List.of("node", "result", "version before", "after", "time", "out of service", "steps"),
            () -> report.nodes().forEach(this::node))
        .note("Out of service: from a server's first drain or stop until a health check passed.")
        .close();
  }

  private void node(NodeRow node) {
    html.open("tr").label("th", node.name()).open("td").text("span", node.label(), "class", "badge " + kind(node))
        .close().label("td", node.before().orElse("unknown"))
        .label("td", node.after().orElse(node.result() == NodeRow.Result.DONE ? "unknown" : ""))
        .label("td", node.took().map(TimeText::whole).orElse(""))
        .label("td", report.absences(node.name()).stream().map(this::length).collect(Collectors.joining(", ")))
        .label("td", node.why().isEmpty() ? String.join(", ", node.steps()) : "excluded from " + node.why()).close();
  }

  private String length(Absence absence) {
    return absence.length().map(TimeText::of).orElseGet(() -> "since " + times.withZone(absence.start()));
  }

  private static String kind(NodeRow node) {
    return switch (node.result()) {
      case FAILED -> node.waiting() ? "warn" : "bad";
      case GIVEN_UP -> "bad";
      case HALF_DONE -> "warn";
      case DONE -> node.isRolledBack() ? "idle" : "ok";
      case NOT_STARTED, LEFT_OUT, SEEN -> "idle";
    };
  }

  void measured() {
    var measurements = report.evidence().measurements();
    if (measurements.isEmpty()) {
      return;
    }
    html.section("availability", "Availability");
    if (report.evidence().isSimulated()) {
      html.text("p", "Totals for the practice cluster, in simulated time.");
    }
    measurements.forEach(this::measurement);
    html.close();
  }

  private void measurement(RunEvent.Measured measurement) {
    html.open("div", "class", "measure")
        .text("b", TimeText.of(measurement.total()), "class", measurement.total().isZero() ? "good" : "")
        .write(" " + measurement.title()).open("ul", "class", "bars");
    var parts = measurement.parts().entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(PARTS).toList();
    for (var part : parts) {
      long width = 60 * part.getValue().toMillis() / Math.max(1, parts.getFirst().getValue().toMillis());
      html.open("li").label("span", part.getKey())
          .text("span", "", "class", "bar", "style", "width:" + Math.max(1, width) + "%")
          .text("span", TimeText.of(part.getValue())).close();
    }
    html.close().more(measurement.parts().size() - PARTS, "part").close();
  }
}

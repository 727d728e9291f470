package dev.upg.show.report;

import dev.upg.run.clock.TimeText;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.ProcessFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Who, when, where, with what; the nodes with their versions; what was measured. */
record Facts(RunReport report, Times times, Html html) {
  private static final int PARTS = 20;

  void summary() {
    html.section("summary", "Summary").open("dl", "class", "facts");
    row("name", report.run());
    report.workers().forEach(worker -> row(worker.how(), worker.user() + "@" + worker.host() + ", " + times.withZone(
        worker.at()) + ", process " + worker.pid()));
    report.last().ifPresent(last -> row("last update", times.withZone(last)));
    report.worked().ifPresent(worked -> row("active time", TimeText.of(worked)));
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

  private void given(ProcessFacts facts) {
    html.open("details").text("summary", "Options, parameters and file checksums").open("dl", "class", "facts");
    facts.options().forEach(option -> row("option", option));
    facts.parameters().forEach((name, value) -> row("parameter " + name, value));
    facts.files().forEach((file, digest) -> {
      html.text("dt", file).open("dd").write(digest.startsWith("not known") ? "" : "SHA-256 ").text("code", digest)
          .close();
    });
    html.close().close();
  }

  private void row(String title, String text) {
    html.text("dt", title).text("dd", text);
  }

  void nodes() {
    if (report.nodes().isEmpty()) {
      return;
    }
    Map<String, Integer> counts = new LinkedHashMap<>();
    report.nodes().forEach(node -> counts.merge(node.label(), 1, Integer::sum));
    var words = new ArrayList<String>();
    counts.forEach((label, count) -> words.add(count + " " + label));
    html.section("nodes", "Nodes").text("p", String.join("; ", words) + ".")
        .table(List.of("node", "result", "version before", "after", "time", "steps"),
            () -> report.nodes().forEach(this::node))
        .close();
  }

  private void node(NodeRow node) {
    html.open("tr").text("th", node.name(), "scope", "row").open("td").text("span", node.label(), "class",
        "badge " + (node.waiting() ? "warn" : kind(node.result()))).close();
    version(node.before().orElse(""), "unknown");
    version(node.after().orElse(""), node.result() == NodeRow.Result.DONE ? "unknown" : "");
    html.text("td", node.took().map(TimeText::whole).orElse("")).text("td", node.why().isEmpty()
        ? String.join(", ", node.steps())
        : "excluded from " + node.why()).close();
  }

  private void version(String version, String otherwise) {
    html.text("td", version.isEmpty() ? otherwise : version, "class", version.isEmpty() ? "dim" : "");
  }

  private static String kind(NodeRow.Result result) {
    return switch (result) {
      case FAILED, GIVEN_UP -> "bad";
      case HALF_DONE -> "warn";
      case DONE -> "ok";
      case NOT_STARTED, LEFT_OUT, SEEN -> "idle";
    };
  }

  void measured() {
    var measurements = report.evidence().measurements();
    if (measurements.isEmpty()) {
      return;
    }
    html.section("availability", "Availability");
    report.evidence().practice()
        .ifPresent(any -> html.text("p", "Totals for the practice cluster, in simulated time."));
    measurements.forEach(this::measurement);
    html.close();
  }

  private void measurement(Evidence.Measurement measurement) {
    html.open("div", "class", "measure")
        .text("b", TimeText.of(measurement.total()), "class", measurement.total().isZero()
            ? "good"
            : "")
        .write(" ").text("span", measurement.title());
    if (!measurement.parts().isEmpty()) {
      var longest = measurement.parts().values().stream().max(Duration::compareTo).orElseThrow().toMillis();
      html.open("ul", "class", "bars");
      measurement.parts().entrySet().stream().sorted(Map.Entry.<String, Duration>comparingByValue(Comparator
          .reverseOrder())).limit(PARTS).forEach(part -> html.open("li").text("span", part.getKey(), "class", "part")
              .open("span", "class", "bar", "style",
                  "width:" + Math.max(1, 60 * part.getValue().toMillis() / Math.max(1,
                      longest)) + "%")
              .close().text("span", TimeText.of(part.getValue())).close());
      html.close();
      if (measurement.parts().size() > PARTS) {
        html.text("p", "and " + (measurement.parts().size() - PARTS) + " more", "class", "note");
      }
    }
    html.close();
  }

  void remarks() {
    var remarks = report.evidence().remarks();
    if (!remarks.isEmpty()) {
      html.section("remarks", "Messages").open("ul");
      remarks.forEach(remark -> html.open("li").text("time", times.clock(remark.at())).write(" " + remark.node().map(
          node -> node + ": ").orElse("") + switch (remark.kind()) {
            case "stop-asked" -> "stop requested: ";
            case "drifted" -> "on resume: ";
            default -> "";
          } + remark.text()).close());
      html.close().close();
    }
    if (!report.evidence().guards().isEmpty()) {
      html.section("guards", "Guards").open("ul");
      report.evidence().guards().forEach(guard -> html.open("li").text("time", times.clock(guard.time().start())).write(
          " " + guard.node().map(node -> node + ": ").orElse("")).text("code", guard.condition()).write(
              guard.broken()
                  .map(why -> ": failed after " + TimeText.of(report.evidence().took(guard.time())) + ": " + why)
                  .orElse(guard.time().end().isPresent() ? ": passed" : ": interrupted")
                  + ", checked every " + TimeText.of(guard.every()))
          .close());
      html.close().close();
    }
  }
}

package dev.upg.show.report;

import dev.upg.run.history.OpenScope;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Reason;
import dev.upg.show.evidence.Evidence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a reader has to know first: what failed, and what is left half done or set. */
record Failures(RunReport report, Times times, Html html) {
  /** A run in which more than this failed has one cause for most of them. */
  private static final int SHOWN = 40;
  private static final String INTERRUPTED = " Work in progress is marked as interrupted below.";

  void write() {
    var standing = report.standing();
    var others = report.earlier();
    if (!standing.isEmpty()) {
      section("failures", report.isWaiting() ? "Waiting for an answer" : "What failed", standing,
          report.isWaiting() ? "problem warn" : "problem bad");
    } else if (report.record().filter(RunRecord::isEndUnknown).isPresent()) {
      unexplained("The end of the journal is unknown", "It was killed, or lost the store." + INTERRUPTED);
    } else if (report.state() == RunReport.State.DIED) {
      unexplained("The process died", "It was killed, or its machine went down." + INTERRUPTED);
    } else if (!report.state().isGood() && report.state() != RunReport.State.RUNNING) {
      unexplained(report.why().isEmpty() ? "Cause unknown" : report.why(), "No details were recorded.");
    }
    report.record().filter(any -> report.state() != RunReport.State.RUNNING).ifPresent(this::left);
    if (!others.isEmpty()) {
      section("earlier", "Earlier failures", others, "problem warn");
    }
  }

  private void unexplained(String title, String text) {
    html.section("failures", "What failed").open("article", "class", "problem bad").text("h3", title).text("p", text)
        .close().close();
  }

  private void section(String id, String title, List<Evidence.Problem> problems, String kind) {
    html.section(id, title);
    problems.stream().limit(SHOWN).forEach(problem -> problem(problem, kind));
    html.more(problems.size() - SHOWN, "failure").close();
  }

  private void problem(Evidence.Problem problem, String kind) {
    html.open("article", "class", kind).text("h3", problem.title());
    html.open("p", "class", "dim").write(Stream.of(times.clock(problem.at()), problem.node().orElse(""), problem.place()
        .orElse(""), problem.code()).filter(text -> !text.isEmpty()).collect(Collectors.joining(" · ")))
        .close();
    if (!problem.reason().isBlank()) {
      html.text("p", problem.reason());
    }
    var notes = report.record().isPresent() ? problem.details() : problem.notes();
    if (!notes.isEmpty()) {
      html.open("dl");
      notes.forEach(note -> html.text("dt", note.label()).open("dd")
          .text(note.text().lines().count() > 1 ? "pre" : "span", note.text()).close());
      html.close();
    }
    html.close();
  }

  /** What a person has to look after. */
  private void left(RunRecord record) {
    var rows = new ArrayList<Map.Entry<String, List<String>>>();
    report.caveats().forEach((title, texts) -> rows.add(Map.entry(title, texts)));
    report.nodes().stream()
        .filter(node -> node.remains()
            && (report.state() != RunReport.State.SUCCEEDED || node.result() != NodeRow.Result.NOT_STARTED))
        .collect(Collectors.groupingBy(NodeRow::status, LinkedHashMap::new,
            Collectors.mapping(NodeRow::name, Collectors.joining(", "))))
        .forEach((status, names) -> rows.add(Map.entry(status, List.of(names))));
    rows.add(Map.entry(record.isEndUnknown() ? "may be set" : "still set",
        record.openScopes(scope -> scope.withFailure(OpenScope::whole))));
    rows.add(Map.entry("result unknown", record.cut().stream()
        .map(intent -> intent.node().map(node -> node + ": ").orElse("") + intent.title()).toList()));
    rows.add(Map.entry("skipped", record.skipped().stream()
        .map(skip -> skip.what().orElse("an interrupted change") + " (" + Reason.describe(skip.why()) + ")").toList()));
    rows.removeIf(row -> row.getValue().isEmpty());
    if (rows.isEmpty()) {
      return;
    }
    html.section("left", "Remaining work").open("dl", "class", "facts");
    for (var row : rows) {
      html.label("dt", row.getKey());
      row.getValue().forEach(text -> html.text("dd", text));
    }
    html.close();
    if (record.isResumable() && report.evidence().practice().isEmpty()) {
      html.open("p").write("Next: run ").text("code", record.commands().getFirst().text()).write(" to continue, or ")
          .text("code", record.abort()).write(" to restore settings and abandon the run.").close();
    }
    html.close();
  }
}

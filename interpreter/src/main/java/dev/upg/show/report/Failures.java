package dev.upg.show.report;

import dev.upg.language.diagnostic.Note;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Reason;
import dev.upg.show.evidence.Evidence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a reader has to know first: what failed, what is left half done or set, what a person decided. */
record Failures(RunReport report, Times times, Html html) {
  /** A run in which more than this failed has one cause for most of them. */
  private static final int SHOWN = 40;

  void write() {
    var standing = report.failures().stream().filter(report::stands).toList();
    var others = report.failures().stream().filter(problem -> !report.stands(problem)).toList();
    if (!standing.isEmpty()) {
      section("failures", report.isWaiting() ? "Waiting for an answer" : "What failed", standing,
          report.isWaiting() ? "problem warn" : "problem bad");
    } else if (!report.state().isGood() && report.state() != RunReport.State.RUNNING) {
      boolean isEndUnknown = report.record().filter(RunRecord::isEndUnknown).isPresent();
      html.section("failures", "What failed").open("article", "class", "problem bad").text(
          "h3",
          report.state() == RunReport.State.DIED
              ? isEndUnknown ? "The end of the journal is unknown" : "The process died"
              : report.why().isEmpty()
                  ? "Cause unknown"
                  : report.why());
      html.text("p", report.state() == RunReport.State.DIED
          ? "It was killed, " + (isEndUnknown ? "or lost the store" : "or its machine went down")
              + ". Work in progress is marked as interrupted below."
          : "No details were recorded.").close().close();
    }
    left();
    if (!others.isEmpty()) {
      section("earlier", "Earlier failures", others, "problem warn");
    }
    decisions();
    answers();
  }

  private void section(String id, String title, List<Evidence.Problem> problems, String kind) {
    html.section(id, title);
    problems.stream().limit(SHOWN).forEach(problem -> problem(problem, kind));
    if (problems.size() > SHOWN) {
      html.text("p", RunReport.count(problems.size() - SHOWN, "more failure")
          + " not shown; use `--format json` for the full list.", "class", "note");
    }
    html.close();
  }

  private void problem(Evidence.Problem problem, String kind) {
    html.open("article", "class", kind).text("h3", problem.title());
    html.open("p", "class", "dim").write(Stream.of(times.clock(problem.at()), problem.node().orElse(""), problem.place()
        .orElse(""), problem.code()).filter(text -> !text.isEmpty()).reduce((a, b) -> a + " · " + b).orElse(""))
        .close();
    if (!problem.reason().isBlank()) {
      html.text("p", problem.reason());
    }
    var notes = report.record().isPresent() ? problem.details() : problem.notes();
    if (!notes.isEmpty()) {
      html.open("dl");
      notes.forEach(note -> {
        html.text("dt", Note.label(note.getKey()));
        if (note.getValue().lines().count() > 1) {
          html.open("dd").text("pre", note.getValue()).close();
        } else {
          html.text("dd", note.getValue());
        }
      });
      html.close();
    }
    html.close();
  }

  /** What a person has to look after. */
  private void left() {
    if (report.record().isEmpty() || report.state() == RunReport.State.RUNNING) {
      return;
    }
    var record = report.record().get();
    var nodes = report.nodes().stream()
        .filter(node -> node.remains()
            && (report.state() != RunReport.State.SUCCEEDED || node.result() != NodeRow.Result.NOT_STARTED))
        .collect(Collectors.groupingBy(NodeRow::status, LinkedHashMap::new,
            Collectors.mapping(NodeRow::name, Collectors.joining(", "))));
    if (record.openScopes().isEmpty() && record.cut().isEmpty() && record.skipped().isEmpty() && nodes.isEmpty()
        && report.caveats().isEmpty()) {
      return;
    }
    html.section("left", "Remaining work").open("dl", "class", "facts");
    report.caveats().forEach(this::row);
    nodes.forEach((status, names) -> row(status, List.of(names)));
    row(record.isEndUnknown() ? "may be set" : "still set", record.openScopes());
    row("result unknown", record.cut().stream().map(intent -> intent.node().map(node -> node
        + ": ").orElse("") + intent.what()).toList());
    row("skipped", record.skipped().stream().map(skip -> skip.what().orElse("an interrupted change") + " ("
        + Reason.describe(skip.why())
        + ")").toList());
    html.close();
    next(record);
    html.close();
  }

  private void next(RunRecord record) {
    if (record.isResumable() && report.evidence().practice().isEmpty()) {
      html.open("p").write("Next: run ").text("code", record.commands().getFirst().text()).write(" to continue, or ")
          .text("code",
              record.abort())
          .write(" to restore settings and abandon the run.").close();
    }
  }

  private void row(String title, List<String> texts) {
    if (!texts.isEmpty()) {
      html.text("dt", title).open("dd");
      texts.forEach(text -> html.text("div", text));
      html.close();
    }
  }

  private void answers() {
    var answers = report.answers();
    if (!answers.isEmpty()) {
      html.section("answers", "Confirmations").open("ul");
      answers.forEach(answer -> html.open("li").text("time", times.clock(answer.at())).write(" " + answer.text())
          .close());
      html.close().close();
    }
  }

  private void decisions() {
    if (report.evidence().decisions().isEmpty()) {
      return;
    }
    html.section("decisions", "Operator decisions").open("ul");
    report.evidence().decisions().forEach(decision -> html.open("li").text("time", times.clock(decision.at())).write(" "
        + decision.node().map(node -> node + ": ").orElse("")).text("b", decision.decision()).write(" ").text("code",
            decision.statement())
        .write(decision.reason().isEmpty() ? "" : " (" + decision.reason() + ")").close());
    html.close().close();
  }
}

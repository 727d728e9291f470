package dev.upg.show.report;

import dev.upg.run.clock.TimeText;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Span;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** The sections that list events by their time: what a person decided and answered, messages, and guards. */
record Remarks(RunReport report, Times times, Html html) {
  void ofOperator() {
    list("decisions", "Operator decisions", report.evidence().decisions(),
        decision -> item(decision.at(), decision.node(), decision.decision().name().toLowerCase(Locale.ROOT) + " "
            + decision.statement() + (decision.reason().isEmpty() ? "" : " (" + decision.reason() + ")")));
    list("answers", "Confirmations", report.answers(), answer -> item(answer.at(), Optional.empty(), answer.text()));
  }

  void ofPlaybook() {
    list("remarks", "Messages", report.evidence().remarks(),
        remark -> item(remark.at(), remark.node(), switch (remark.kind()) {
          case "stop-asked" -> "stop requested: ";
          case "drifted" -> "on resume: ";
          default -> "";
        } + remark.text()));
    // As in the terminal, a guard of the library shows only when it fails.
    list("guards", "Guards", report.evidence().guards().stream()
        .filter(guard -> !guard.isDetail() || guard.span().result() == Span.Result.FAILED).toList(), this::guard);
  }

  private void guard(Evidence.Guard guard) {
    var span = guard.span();
    var failed = "failed after " + TimeText.of(report.evidence().took(span.time())) + ": ";
    item(span.time().start(), span.node(), span.title() + ": " + (span.result() == Span.Result.FAILED ? failed : "")
        + report.evidence().outcome(span) + ", checked every " + TimeText.of(guard.every()));
  }

  private <T> void list(String id, String title, List<T> items, Consumer<T> item) {
    if (!items.isEmpty()) {
      html.section(id, title).open("ul", "class", "events");
      items.forEach(item);
      html.close().close();
    }
  }

  private void item(Instant at, Optional<String> node, String text) {
    html.label("li", times.clock(at) + " " + node.map(name -> name + ": ").orElse("") + text);
  }
}

package dev.upg.show.report;

import dev.upg.language.source.Resources;
import dev.upg.run.clock.TimeText;
import dev.upg.run.history.Change;
import dev.upg.run.journal.Reason;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * One page that needs nothing else: no script, no font, no picture from elsewhere. What failed comes first. Light or dark as the reader's
 * system is; on paper light.
 */
public final class HtmlReport {
  private static final String REHEARSAL_FAILED = "rehearsal failed";

  private HtmlReport() {}

  /** Something that a rehearsal found wrong with the run, with labeled details. */
  public record Violation(String message, Map<String, String> details) {}

  /** @param zone in which times are told */
  public static void write(RunReport report, ZoneId zone, PrintWriter out) {
    write(report, List.of(), "", zone, out);
  }

  /** @param rehearsal the summary of the rehearsal that found the violations */
  public static void write(RunReport report, List<Violation> violations, String rehearsal, ZoneId zone,
      PrintWriter out) {
    var html = new Html();
    var times = new Times(zone);
    html.open("html", "lang", "en").open("head").empty("meta", "charset", "utf-8").empty("meta", "name", "viewport",
        "content", "width=device-width, initial-scale=1");
    // Should something that isn't escaped ever get in, it can't load or run anything.
    html.empty("meta", "http-equiv", "Content-Security-Policy", "content",
        "default-src 'none'; style-src 'unsafe-inline'; img-src data:");
    html.empty("link", "rel", "icon", "href", "data:,").empty("meta", "name", "color-scheme", "content", "light dark");
    html.text("title", title(report) + ": " + (violations.isEmpty() ? report.label() : REHEARSAL_FAILED))
        .style(Resources.text("/run-report.css")).close().open("body");
    header(report, !violations.isEmpty(), times, html);
    html.withLinks(sections(report, violations, rehearsal, times));
    footer(report, times, html);
    html.close().close();
    out.print("<!doctype html>\n" + html);
  }

  private static Html sections(RunReport report, List<Violation> violations, String rehearsal, Times times) {
    var html = new Html();
    var facts = new Facts(report, times, html);
    var remarks = new Remarks(report, times, html);
    violations(violations, rehearsal, html);
    new Failures(report, times, html).write();
    remarks.ofOperator();
    facts.summary();
    new Timeline(report, times, html).write();
    facts.nodes();
    facts.measured();
    new WaitPlots(report.evidence(), times, html).write();
    remarks.ofPlaybook();
    journalChanges(report, times, html);
    new CommandLists(report.evidence(), times, html).write();
    return html;
  }

  private static void violations(List<Violation> violations, String rehearsal, Html html) {
    if (violations.isEmpty()) {
      return;
    }
    html.section("violations", "Violations");
    for (var violation : violations) {
      html.open("article", "class", "problem").text("h3", violation.message()).open("dl");
      violation.details().forEach((label, text) -> html.label("dt", label).open("dd")
          .text("code", text, "style", "white-space:pre-wrap").close());
      html.close().close();
    }
    html.text("h3", "The whole rehearsal").text("pre", rehearsal, "style", "white-space:pre-wrap").close();
  }

  private static String label(Change change, RunReport report) {
    return switch (change.outcome()) {
      case COMPLETED -> "done";
      case FAILED, NEVER_RAN -> "failed";
      case SKIPPED -> "skipped";
      case UNKNOWN -> report.isInProgress(change.intent()) ? "in progress" : "interrupted";
    };
  }

  private static String title(RunReport report) {
    return report.title().isEmpty() ? "Run " + report.run() : report.title();
  }

  private static void header(RunReport report, boolean violated, Times times, Html html) {
    html.open("header").text("p", "upg run " + report.run(), "class", "dim").label("h1", title(report));
    html.open("p", "class", "result");
    if (violated) {
      html.text("span", REHEARSAL_FAILED, "class", "badge bad").text("span", "the run " + report.state().word());
    } else {
      html.text("span", report.label(), "class",
          "badge " + kind(report.isWaiting() ? RunReport.State.STOPPED : report.state()));
    }
    boolean tellsWhy = !report.why().isEmpty() && report.state() != RunReport.State.ABORTED;
    html.label("span", duration(report) + (tellsWhy ? ": " + report.why() : "")).close();
    var by = report.workers().stream().findFirst().map(RunReport.Worker::began)
        .map(began -> " by " + began.user() + "@" + began.host()).orElse("");
    var on = report.evidence().practice().isPresent() ? ", on a practice cluster" : "";
    html.text("p", report.began().map(times::withZone).orElse("") + by + on, "class", "dim").close();
  }

  /** That of the last process, as the terminal showed it, then the sum. The abort at the end of a rollback has none. */
  private static String duration(RunReport report) {
    var processes = report.evidence().processes();
    if (processes.isEmpty()) {
      return "";
    }
    var workers = report.workers();
    var last = processes.getLast();
    boolean isEarlier = !workers.isEmpty() && workers.getLast().events().isEmpty();
    var sum = (processes.stream().allMatch(process -> process.end().isPresent()) ? "; " : "; at least ")
        + TimeText.of(report.worked().orElseThrow()) + " in " + processes.size() + " processes";
    return (isEarlier ? "earlier: " + report.ending(last) : report.took(last)) + (processes.size() > 1 ? sum : "");
  }

  private static String kind(RunReport.State state) {
    return switch (state) {
      case SUCCEEDED -> "ok";
      case RUNNING, ABORTED -> "idle";
      case STOPPED -> "warn";
      case FAILED, DIED, DAMAGED -> "bad";
    };
  }

  private static void footer(RunReport report, Times times, Html html) {
    html.open("footer");
    if (!report.notKnown().isEmpty()) {
      html.text("h2", "Missing information").open("ul");
      report.notKnown().forEach(sentence -> html.text("li", sentence));
      html.close();
    }
    html.note("Files of the run: journal (used to resume), evidence.jsonl (the event log), run.log (commands and "
        + "output), sources.json (the playbook). Secrets are redacted in all.");
    html.note("Generated by " + report.upg() + ", " + times.withZone(report.made()) + ". Time zone: " + times.zone())
        .close();
  }

  /** Of a run without evidence: the changes that its journal knows. */
  private static void journalChanges(RunReport report, Times times, Html html) {
    if (!report.evidence().isEmpty() || report.record().isEmpty()) {
      return;
    }
    var record = report.record().get();
    html.section("changes", "Changes recorded in the journal").table(List.of("started", "node", "change", "result"),
        () -> record.nodes().forEach(node -> node.changes().forEach(change -> html.row(
            times.withZone(change.at()), change.intent().node().orElse(node.name()), change.intent().title(),
            label(change, report) + (change.why().isEmpty() ? "" : ": " + Reason.describe(change.why()))))))
        .close();
  }
}

package dev.upg.show.report;

import dev.upg.language.source.Resources;
import dev.upg.run.clock.TimeText;
import dev.upg.run.history.Change;
import dev.upg.run.journal.Reason;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
    html.open("main");
    violations(violations, rehearsal, html);
    new Failures(report, times, html).write();
    var facts = new Facts(report, times, html);
    facts.summary();
    Timeline.write(report, times, html);
    facts.nodes();
    facts.measured();
    WaitPlots.write(report, times, html);
    facts.remarks();
    journalChanges(report, times, html);
    CommandLists.write(report, times, html);
    html.close();
    footer(report, times, html);
    html.close().close();
    out.print("<!doctype html>\n" + html);
  }

  private static void violations(List<Violation> violations, String rehearsal, Html html) {
    if (violations.isEmpty()) {
      return;
    }
    html.section("violations", "Violations");
    for (var violation : violations) {
      html.open("article", "class", "problem").text("h3", violation.message()).open("dl");
      violation.details().forEach((label, text) -> html.text("dt", label).open("dd")
          .text("code", text, "style", "white-space:pre-wrap").close());
      html.close().close();
    }
    html.text("h3", "The whole rehearsal").text("pre", rehearsal, "style", "white-space:pre-wrap").close();
  }

  private static String label(Change.Outcome outcome) {
    return switch (outcome) {
      case COMPLETED -> "done";
      case FAILED, NEVER_RAN -> "failed";
      case SKIPPED -> "skipped";
      case UNKNOWN -> "interrupted";
    };
  }

  private static String title(RunReport report) {
    return report.title().isEmpty() ? "Run " + report.run() : report.title();
  }

  private static void header(RunReport report, boolean violated, Times times, Html html) {
    html.open("header").text("p", "upg run " + report.run(), "class", "dim").text("h1", title(report));
    html.open("p", "class", "result");
    if (violated) {
      html.text("span", REHEARSAL_FAILED, "class", "badge bad").text("span", "the run " + report.state().word());
    } else {
      html.text("span", report.label(), "class",
          "badge " + kind(report.isWaiting() ? RunReport.State.STOPPED : report.state()));
    }
    html.text("span", report.worked().map(worked -> (report.state() == RunReport.State.RUNNING ? "for " : "after ")
        + TimeText.of(worked)).orElse("") + (report.why().isEmpty() || report.state() == RunReport.State.ABORTED
            ? ""
            : ": " + shortened(report.why())))
        .close();
    html.text("p", report.began().map(times::withZone).orElse("") + report.workers().stream().findFirst().map(
        worker -> " by " + worker.user() + "@" + worker.host()).orElse("")
        + (report.evidence().practice().isPresent()
            ? ", on a practice cluster"
            : ""),
        "class", "dim");
    html.open("nav", "aria-label", "Sections");
    links(report).forEach(link -> html.text("a", link, "href", "#" + link));
    html.close().close();
  }

  private static List<String> links(RunReport report) {
    var evidence = report.evidence();
    return Stream.of("summary", evidence.isEmpty() ? "" : "timeline", report.nodes().isEmpty()
        ? ""
        : "nodes", evidence.measurements().isEmpty() ? "" : "availability", evidence.waits().isEmpty() ? "" : "waits",
        evidence.commands().isEmpty() ? "" : "commands").filter(link -> !link.isEmpty()).toList();
  }

  /** The whole of it comes right below. */
  private static String shortened(String why) {
    int end = why.length() <= 90 ? why.length() : why.lastIndexOf(' ', 90);
    return end == why.length() ? why : why.substring(0, end < 0 ? 90 : end) + " …";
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
    html.text("p", "Time zone: " + times.zone()
        + ". The run directory contains journal (used to resume), evidence.jsonl (the event log behind this page), "
        + "run.log (commands and output) and sources.json (the playbook as it was run). "
        + "Secrets are redacted in all of them.", "class", "dim");
    html.text("p", "Generated by " + report.upg() + ", " + times.withZone(report.made()), "class", "dim").close();
  }

  /** Of a run without evidence: the changes that its journal knows. */
  private static void journalChanges(RunReport report, Times times, Html html) {
    if (!report.evidence().isEmpty() || report.record().isEmpty()) {
      return;
    }
    html.section("changes", "Changes recorded in the journal").table(List.of("started", "node", "change", "result"),
        () -> report.record().get().nodes().forEach(node -> node.changes().forEach(change -> html.open("tr")
            .text("td", times.stamp(change.at())).text("td", change.intent().node().orElse(node.name()))
            .open("td").text("code", change.intent().what()).close()
            .text("td", label(change.outcome()) + (change.why().isEmpty() ? "" : ": " + Reason.describe(change.why())))
            .close())))
        .close();
  }
}

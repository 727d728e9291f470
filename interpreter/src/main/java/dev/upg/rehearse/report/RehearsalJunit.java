package dev.upg.rehearse.report;

import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.TrialResult.Verdict;
import dev.upg.show.findings.Xml;
import dev.upg.show.report.JunitReport;
import dev.upg.show.view.Screen;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/** The result as JUnit XML: one test case for each run. */
public final class RehearsalJunit {
  private RehearsalJunit() {}

  public static void write(RehearsalReport report, PrintWriter out) {
    var runs = report.runs();
    int errors = report.result().stopped() ? 1 : 0;
    var xml = new Xml(out);
    xml.open("testsuites", "name", "upg rehearse");
    xml.open("testsuite", "name", report.playbook(), "tests", runs.size() + errors, "failures",
        RehearsalReport.count(runs, Verdict.VIOLATED), "errors", errors, "skipped",
        RehearsalReport.count(runs, Verdict.NOT_TRIGGERED), "time", JunitReport.seconds(report.took()));
    xml.open("properties");
    xml.empty("property", "name", "cluster", "value", report.result().cluster());
    xml.empty("property", "name", "seed", "value", report.selection().seed());
    xml.empty("property", "name", "tried", "value", report.result().trials().size());
    xml.empty("property", "name", "available", "value", report.result().available());
    xml.close("properties");
    runs.forEach(trial -> testCase(report, trial, xml));
    // Without this, a CI server would show a rehearsal that was cut short as passed.
    if (report.result().stopped()) {
      xml.open("testcase", "classname", report.playbook(), "name", "remaining disasters");
      xml.empty("error", "type", "interrupted", "message", "The rehearsal was interrupted");
      xml.close("testcase");
    }
    xml.text("system-out", RehearsalText.summary(report));
    xml.close("testsuite");
    xml.close("testsuites");
  }

  private static void testCase(RehearsalReport report, TrialResult trial, Xml xml) {
    var name = RehearsalReport.id(trial) + trial.disaster().map(disaster -> ": " + disaster.description()).orElse("");
    xml.open("testcase", "classname", report.playbook(), "name", name, "time", JunitReport.seconds(trial.took()));
    if (trial.verdict() == Verdict.VIOLATED) {
      var first = trial.violations().getFirst();
      var text = Finding.in(List.of(trial)).stream()
          .map(finding -> RehearsalText.finding(report, finding, Screen.plain(true))).collect(Collectors.joining("\n"));
      xml.text("failure", text, "type", first.invariant().id(), "message", first.message());
    } else if (trial.verdict() == Verdict.NOT_TRIGGERED) {
      xml.empty("skipped", "message", "The run never reached this point");
    }
    xml.close("testcase");
  }
}

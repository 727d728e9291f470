package dev.upg.rehearse.report;

import dev.upg.language.source.Span;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.TrialResult.Verdict;
import dev.upg.rehearse.Violation;
import dev.upg.run.json.JsonOutput;
import java.io.PrintWriter;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The result as one JSON object on one line. */
public final class RehearsalJson {
  private RehearsalJson() {}

  public static void write(RehearsalReport report, PrintWriter out) {
    var result = report.result();
    var json = JsonOutput.document().put("playbook", report.playbook().toString()).put("cluster", result.cluster())
        .put("seed", report.selection().seed()).put("skip", report.selection().skip())
        .put("tookMs", report.took().toMillis()).put("stopped", result.stopped()).put("available", result.available());
    result.unsupported().forEach(json.putArray("unsupported")::add);
    json.put("tried", result.trials().size()).put("restMs", result.rest().toMillis());
    var neverHit = json.putArray("neverHit");
    report.neverHit().forEach(at -> place(Optional.of(at),
        neverHit.addObject().put("statement", at.text().lines().findFirst().orElse(""))));
    json.put("servers", result.undisturbed().outage().total()).put("mostDown",
        report.worst().outage().servers().size())
        .put("mostDownIsExact", report.runs().stream().allMatch(run -> run.outage().isExact()));
    report.warnings().forEach(json.putArray("warnings")::add);
    var kinds = json.putObject("kinds");
    report.byKind().forEach((kind, trials) -> kinds.putObject(kind.id())
        .put("passed", RehearsalReport.count(trials, Verdict.PASSED))
        .put("failed", RehearsalReport.count(trials, Verdict.VIOLATED))
        .put("notTriggered", RehearsalReport.count(trials, Verdict.NOT_TRIGGERED)));
    var violations = json.putArray("violations");
    for (var finding : report.findings()) {
      var item = violation(finding.violation(), violations.addObject()).put("run", RehearsalReport.id(finding.trial()));
      finding.others().stream().map(RehearsalReport::id).forEach(item.putArray("otherRuns")::add);
    }
    var runs = json.putArray("runs");
    report.runs().forEach(trial -> run(report, trial, runs.addObject()));
    JsonOutput.println(json, out);
  }

  private static void run(RehearsalReport report, TrialResult trial, ObjectNode json) {
    json.put("id", RehearsalReport.id(trial));
    trial.disaster().ifPresent(disaster -> place(disaster.at(),
        json.put("kind", disaster.kind().id()).put("disaster", disaster.description())));
    json.put("result", switch (trial.verdict()) {
      case PASSED -> "passed";
      case VIOLATED -> "failed";
      case NOT_TRIGGERED -> "not-triggered";
    });
    json.put("triggered", trial.strikes()).put("interventions", trial.interventions())
        .put("tookMs", trial.took().toMillis());
    trial.outage().servers().forEach(json.putArray("downAtOnce")::add);
    json.put("majorityDown", !trial.outage().majorities().isEmpty());
    trial.story().forEach(json.putArray("steps")::add);
    var violations = json.putArray("violations");
    trial.violations().forEach(violation -> violation(violation, violations.addObject()));
    json.put("repeat", report.repeat(trial));
    report.page(trial).ifPresent(page -> json.put("report", page.toString()));
  }

  private static ObjectNode violation(Violation violation, ObjectNode json) {
    place(violation.at(), json.put("invariant", violation.invariant().id()).put("message", violation.message()));
    return json;
  }

  private static void place(Optional<Span> span, ObjectNode json) {
    span.ifPresent(
        at -> json.putObject("at").put("file", at.file().name()).put("line", at.line()).put("column", at.column()));
  }
}

package dev.upg.show.report;

import dev.upg.run.event.JsonEvents;
import dev.upg.run.history.Caveats;
import dev.upg.run.history.RunRecord;
import dev.upg.run.json.JsonOutput;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Span;
import dev.upg.show.view.RunJson;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** One object on a line, ASCII only: {@code run-report.schema.json} says what it has. */
public record JsonReport(RunReport report, Evidence evidence, ObjectNode json) {
  public static void write(RunReport report, PrintWriter out) {
    var written = new JsonReport(report, report.evidence(), JsonOutput.document());
    written.head();
    written.journal();
    written.nodes();
    written.things();
    written.commands();
    JsonOutput.println(written.json, out);
  }

  private void head() {
    json.put("made", report.made().toString()).put("by", report.upg()).put("run", report.run())
        .put("title", report.title()).put("state", report.state().word()).put("why", report.why());
    report.record().flatMap(RunRecord::waitingFor).ifPresent(confirm -> json.put("waitingFor", confirm));
    evidence.practice().ifPresent(text -> json.put("practice", text));
    report.began().ifPresent(at -> json.put("began", at.toString()));
    report.last().ifPresent(at -> json.put("last", at.toString()));
    report.worked().ifPresent(worked -> json.put("workedMs", worked.toMillis()));
    var processes = json.putArray("processes");
    report.workers().forEach(worker -> {
      var one = add(processes, worker.began());
      worker.events().flatMap(Evidence.Process::end).ifPresent(end -> one.put("tookMs", end.took().toMillis()));
      worker.facts().ifPresent(facts -> JsonEvents.CODEC.addFields(one, facts).set("sha256", one.remove("files")));
    });
    report.notKnown().forEach(json.putArray("notKnown")::add);
  }

  private void journal() {
    var stillSet = json.putArray("stillSet");
    var unknown = json.putArray("unknown");
    var skipped = json.putArray("skipped");
    report.record().ifPresent(record -> {
      record.openScopes().forEach(stillSet::add);
      Caveats.write(record, json);
      record.cut().stream().filter(intent -> !report.isInProgress(intent))
          .forEach(intent -> RunJson.change(unknown.addObject(), intent));
      record.skipped().forEach(skip -> {
        var one = skipped.addObject().put("at", skip.at().toString()).put("why", skip.why());
        skip.what().ifPresent(what -> one.put("statement", what));
      });
    });
    var failures = json.putArray("failures");
    for (var failure : report.failures()) {
      add(failures, failure).put("stands", report.stands(failure)).remove(List.of("process", "reason", "asked"));
    }
    var decisions = json.putArray("decisions");
    evidence.decisions().forEach(decision -> add(decisions, decision).put("reason", decision.reason()));
    RunJson.answers(report.answers(), json);
  }

  private void nodes() {
    var nodes = json.putArray("nodes");
    report.nodes().forEach(row -> {
      var one = nodes.addObject().put("name", row.name()).put("result", row.result().word()).put("status",
          row.status());
      row.before().ifPresent(version -> one.put("before", version));
      row.after().ifPresent(version -> one.put("after", version));
      row.took().ifPresent(took -> one.put("tookMs", took.toMillis()));
      row.steps().forEach(one.putArray("steps")::add);
      for (var absence : report.absences(row.name())) {
        var period = one.withArray("outOfService").addObject().put("start", absence.start().toString());
        absence.end().ifPresent(end -> period.put("end", end.toString()));
      }
    });
  }

  private void things() {
    var steps = json.putArray("steps");
    evidence.steps().forEach(step -> span(steps, step, "succeeded"));
    var waits = json.putArray("waits");
    evidence.waits().forEach(wait -> {
      var one = span(waits, wait.span(), "held").put("condition", wait.span().source())
          .put("timeoutMs", wait.timeout().toMillis()).put("looks", wait.checks());
      var polls = one.putArray("polls");
      wait.polls().forEach(poll -> add(polls, poll));
    });
    var scopes = json.putArray("scopes");
    evidence.scopes().forEach(scope -> span(scopes, scope, "putBack").put("scope", scope.source()));
    var guards = json.putArray("guards");
    evidence.guards().forEach(guard -> {
      var span = guard.span();
      var one = about(timed(guards, span.time()), span.node()).put("condition", span.source())
          .put("everyMs", guard.every().toMillis());
      if (span.result() == Span.Result.FAILED) {
        one.put("broken", span.outcome());
      }
    });
    var remarks = json.putArray("remarks");
    evidence.remarks().forEach(remark -> add(remarks, remark));
    var measured = json.putArray("measured");
    evidence.measurements().forEach(measurement -> add(measured, measurement));
  }

  private void commands() {
    var commands = json.putArray("commands");
    evidence.commands().forEach(command -> {
      var one = timed(commands, command.time()).put("id", command.id()).put("node", command.node())
          .put("changes", command.changes()).put("command", command.text());
      command.input().ifPresent(input -> one.put("input", input));
      command.code().ifPresent(code -> one.put("exitCode", code));
      var output = one.putArray("output");
      command.output().forEach(line -> output.addObject().put("stream", line.error() ? "stderr" : "stdout").put("line",
          line.text()));
      if (command.leftOutLines() > 0) {
        one.put("leftOutLines", command.leftOutLines()).put("leftOutCharacters", command.leftOutCharacters());
      }
    });
  }

  /** The components of the record are the fields of the new object. */
  private static ObjectNode add(ArrayNode list, Object record) {
    return JsonEvents.CODEC.addFields(list.addObject(), record);
  }

  /** @param result the name of the field that says whether it succeeded */
  private static ObjectNode span(ArrayNode list, Span span, String result) {
    var one = timed(list, span.time());
    span.succeeded().ifPresent(succeeded -> one.put(result, succeeded));
    return about(one, span.node()).put("title", span.title());
  }

  private static ObjectNode timed(ArrayNode list, Evidence.Time time) {
    var one = list.addObject().put("process", time.process() + 1).put("start", time.start().toString());
    time.end().ifPresent(end -> one.put("end", end.toString()));
    return one;
  }

  private static ObjectNode about(ObjectNode json, Optional<String> node) {
    node.ifPresent(name -> json.put("node", name));
    return json;
  }
}

package dev.upg.show.report;

import dev.upg.run.history.RunRecord;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Span;
import dev.upg.show.findings.Xml;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * JUnit's XML: the run a suite; each node, and each step on it, a test of it; the run itself one more. A step that failed and was made later passes,
 * and says so. What was cut is an error, what wasn't begun or isn't over is skipped.
 */
public record JunitReport(RunReport report) {
  /** Steps outside of loops over nodes. */
  private static final String RUN = "run";
  private static final String WHOLE_NODE = "the node as a whole";
  private static final String NOT_OVER = "it isn't over";

  private enum Result { PASSED, FAILED, ERROR, SKIPPED }

  /** @param text what there is to say beside the result */
  private record Case(String of, String name, Duration took, Result result, String message, String text) {}

  public static void write(RunReport report, PrintWriter out) {
    var cases = new JunitReport(report).cases();
    var xml = new Xml(out);
    long failures = count(cases, Result.FAILED);
    long errors = count(cases, Result.ERROR);
    var time = seconds(report.worked().orElse(Duration.ZERO));
    xml.open("testsuites", "name", "upg run", "tests", cases.size(), "failures", failures, "errors", errors, "time",
        time);
    // Jenkins' schema allows `skipped` only here.
    xml.open("testsuite", "name", report.title().isEmpty() ? report.run() : report.title(), "timestamp",
        report.began().orElse(Instant.EPOCH).toString().replaceFirst("(\\.\\d+)?Z$", ""), "skipped",
        count(cases, Result.SKIPPED), "tests", cases.size(), "failures", failures, "errors", errors, "time", time);
    xml.open("properties");
    xml.empty("property", "name", "run", "value", report.run());
    xml.empty("property", "name", "state", "value", report.state().word());
    report.answers().forEach(answer -> xml.empty("property", "name", "answer", "value", answer.text()));
    report.caveats()
        .forEach((title, texts) -> texts.forEach(text -> xml.empty("property", "name", title, "value", text)));
    report.nodes().forEach(node -> node.after().or(node::before).ifPresent(version -> xml.empty("property", "name",
        "version of " + node.name(), "value", version)));
    xml.close("properties");
    cases.forEach(one -> write(one, xml));
    if (!report.notKnown().isEmpty()) {
      xml.text("system-out", "Not known:\n" + String.join("\n", report.notKnown()));
    }
    xml.close("testsuite");
    xml.close("testsuites");
  }

  private static void write(Case one, Xml xml) {
    var attributes = new Object[]{"name", one.name(), "classname", one.of(), "time", seconds(one.took())};
    if (one.result() == Result.PASSED && one.text().isEmpty()) {
      xml.empty("testcase", attributes);
      return;
    }
    xml.open("testcase", attributes);
    switch (one.result()) {
      case FAILED -> xml.text("failure", one.text(), "message", one.message(), "type", "failed");
      case ERROR -> xml.text("error", one.text(), "message", one.message(), "type", "cut");
      case SKIPPED -> xml.empty("skipped", "message", one.message());
      case PASSED -> xml.text("system-out", one.text());
    }
    xml.close("testcase");
  }

  private List<Case> cases() {
    var cases = new ArrayList<Case>();
    cases.add(run());
    steps(Optional.empty(), cases);
    report.nodes().forEach(node -> {
      cases.add(node(node));
      steps(Optional.of(node.name()), cases);
    });
    return cases;
  }

  private Case run() {
    var result = switch (report.state()) {
      case SUCCEEDED, ABORTED -> Result.PASSED;
      case RUNNING -> Result.SKIPPED;
      case FAILED, STOPPED -> Result.FAILED;
      case DIED, DAMAGED -> Result.ERROR;
    };
    var message = switch (report.state()) {
      case SUCCEEDED -> "";
      case RUNNING -> NOT_OVER;
      case DIED -> report.record().filter(RunRecord::isEndUnknown).isPresent()
          ? "the end of the journal is unknown"
          : "the process died before the run's end";
      case ABORTED, FAILED, STOPPED, DAMAGED ->
        report.why().isEmpty() ? report.state().word() : (report.isWaiting() ? "waiting: " : "") + report.why();
    };
    var text = report.state() == RunReport.State.ABORTED
        ? "aborted: only settings were restored"
        : report.standing().stream().map(JunitReport::text).collect(Collectors.joining("\n\n"));
    return new Case(RUN, "the whole run", report.worked().orElse(Duration.ZERO), result, message, text);
  }

  private Case node(NodeRow node) {
    var took = node.took().orElse(Duration.ZERO);
    if (node.result() == NodeRow.Result.HALF_DONE && report.state() == RunReport.State.RUNNING) {
      return new Case(node.name(), WHOLE_NODE, took, Result.SKIPPED, NOT_OVER, "");
    }
    var result = switch (node.result()) {
      case DONE, SEEN -> Result.PASSED;
      case FAILED -> Result.FAILED;
      case HALF_DONE -> Result.ERROR;
      case NOT_STARTED, LEFT_OUT, GIVEN_UP -> Result.SKIPPED;
    };
    if (result == Result.FAILED) {
      return failed(Optional.of(node.name()), WHOLE_NODE, took, report.why());
    }
    var message = node.result() == NodeRow.Result.LEFT_OUT
        ? "left out by `" + node.why() + "`"
        : givenUp(node.name()).orElse(node.result().word());
    return new Case(node.name(), WHOLE_NODE, took, result, message, "");
  }

  private void steps(Optional<String> node, List<Case> cases) {
    report.evidence().steps().stream().filter(step -> step.node().equals(node))
        .collect(Collectors.groupingBy(Span::title, LinkedHashMap::new, Collectors.toList()))
        .forEach((title, times) -> cases.add(step(node, title, times)));
  }

  private Case step(Optional<String> node, String title, List<Span> times) {
    var took = report.evidence().took(times);
    var last = times.getLast();
    var of = node.orElse(RUN);
    var givenUp = node.flatMap(this::givenUp);
    if (givenUp.isPresent() && !last.isOk()) {
      return new Case(of, title, took, Result.SKIPPED, givenUp.get(), "");
    }
    if (report.evidence().isInProgress(last.time())) {
      return new Case(of, title, took, Result.SKIPPED, NOT_OVER, "");
    }
    if (last.succeeded().isEmpty()) {
      return new Case(of, title, took, Result.ERROR, "cut: its process ended before it", "");
    }
    if (!last.isOk()) {
      return failed(node, title, took, "it failed");
    }
    var before = times.stream().filter(step -> !step.isOk()).count();
    var text = before == 0
        ? ""
        : RunReport.count(before, "time") + " it failed or was cut, then it was made (" + times.size() + " in all)";
    return new Case(of, title, took, Result.PASSED, "", text);
  }

  private Optional<String> givenUp(String node) {
    return report.record().stream().flatMap(run -> run.givenUp().stream()).filter(entry -> entry.node().equals(node))
        .findAny().map(entry -> "given up by " + entry.by() + ": " + entry.reason());
  }

  /** Why the work on a node ended: told of itself, or of the run, which ended with it. */
  private Case failed(Optional<String> node, String name, Duration took, String otherwise) {
    var failure = report.standing().stream().min(Comparator.comparing(problem -> !problem.node().equals(node)));
    return new Case(node.orElse(RUN), name, took, Result.FAILED, failure.map(Evidence.Problem::title).orElse(otherwise),
        failure.map(JunitReport::text).orElse(""));
  }

  private static String text(Evidence.Problem problem) {
    var lines = new ArrayList<String>();
    lines.add(problem.code() + ": " + problem.title() + problem.place().map(place -> " (" + place + ")").orElse(""));
    if (!problem.reason().isBlank()) {
      lines.add(problem.reason());
    }
    problem.notes().forEach(note -> lines.add(note.name() + ": " + note.text()));
    return lines.stream().flatMap(String::lines).map(Plain::text).collect(Collectors.joining("\n"));
  }

  private static long count(List<Case> cases, Result result) {
    return cases.stream().filter(one -> one.result() == result).count();
  }

  public static String seconds(Duration took) {
    return String.format(Locale.ROOT, "%.3f", took.toMillis() / 1000.0);
  }
}

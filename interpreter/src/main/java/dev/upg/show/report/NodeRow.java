package dev.upg.show.report;

import dev.upg.run.event.RunEvent;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.RunRecord;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Span;
import dev.upg.show.view.RunPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node of the run's loops, or one whose version was seen.
 *
 * @param status its state in the words of the terminal
 * @param took what was worked on it, all loops and processes together; empty when that isn't known
 * @param steps their titles, each once; those that weren't completed end in their outcome, such as {@code (failed)}
 * @param why it was left out; empty otherwise
 * @param waiting whether its work last ended at a question that nobody could answer
 */
record NodeRow(String name, Result result, String status, Optional<String> before, Optional<String> after,
    Optional<Duration> took,
    List<String> steps, String why, boolean waiting) {
  private static final String ROLLED_BACK = "rolled back";

  enum Result {
    FAILED, HALF_DONE, NOT_STARTED, DONE, LEFT_OUT, GIVEN_UP,
    /** Named by the evidence only: no loop over it is in the journal. */
    SEEN;

    String label() {
      return switch (this) {
        case HALF_DONE -> "unfinished";
        case NOT_STARTED -> "not touched";
        case LEFT_OUT -> "skipped";
        case SEEN -> "checked only";
        case FAILED, DONE, GIVEN_UP -> word();
      };
    }

    /** The fixed value in JSON and JUnit reports. */
    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  String label() {
    return result == Result.FAILED && !status.equals(result.label())
        ? (waiting ? "waiting, " : "failed, ") + status
        : status;
  }

  /** Whether the run has left work there. */
  boolean remains() {
    return !isRolledBack() && (result == Result.FAILED || result == Result.HALF_DONE || result == Result.NOT_STARTED);
  }

  boolean isRolledBack() {
    return status.equals(ROLLED_BACK);
  }

  /** Those that failed first, then as the run came to them. */
  static List<NodeRow> of(Optional<RunRecord> record, Evidence evidence) {
    var results = new LinkedHashMap<String, Result>();
    record.ifPresent(known -> known.nodes().forEach(node -> results.put(node.name(), result(node))));
    evidence.visits().forEach(visit -> {
      var node = visit.node().orElseThrow();
      results.putIfAbsent(node, Result.HALF_DONE);
      if (!visit.succeeded().orElse(true)) {
        results.replace(node, Result.HALF_DONE, Result.FAILED);
      }
    });
    Stream.concat(evidence.versions().keySet().stream(), evidence.leftOut().keySet().stream()).forEach(
        node -> results.putIfAbsent(node, evidence.leftOut().containsKey(node) ? Result.LEFT_OUT : Result.SEEN));
    var words = new LinkedHashMap<>(record.map(RunRecord::words).orElse(Map.of()));
    record.ifPresent(known -> RunPage.returned(known).keySet().forEach(node -> words.put(node, ROLLED_BACK)));
    var rows = new ArrayList<NodeRow>();
    words.keySet().forEach(node -> results.putIfAbsent(node, Result.NOT_STARTED));
    results.forEach((node, result) -> rows.add(row(node, result,
        result == Result.LEFT_OUT ? result.label() : words.getOrDefault(node, result.label()), evidence)));
    rows.sort((a, b) -> Boolean.compare(b.result == Result.FAILED, a.result == Result.FAILED));
    return List.copyOf(rows);
  }

  private static Result result(NodeState node) {
    return node.isGivenUp()
        ? Result.GIVEN_UP
        : node.isFinished() ? Result.DONE : node.isUnfinished() ? Result.HALF_DONE : Result.NOT_STARTED;
  }

  private static NodeRow row(String node, Result result, String status, Evidence evidence) {
    var versions = Optional.ofNullable(evidence.versions().get(node));
    var visits = evidence.visits().stream().filter(visit -> visit.node().equals(Optional.of(node))).toList();
    var took = visits.isEmpty() ? Optional.<Duration>empty() : Optional.of(evidence.took(visits));
    Map<String, String> steps = new LinkedHashMap<>();
    evidence.steps().stream().filter(step -> step.node().equals(Optional.of(node)))
        .forEach(step -> steps.put(step.title(),
            step.title() + (step.isOk() ? "" : " (" + evidence.outcome(step) + ")")));
    var why = result == Result.LEFT_OUT ? evidence.leftOut().get(node) : "";
    return new NodeRow(node, result, status, versions.flatMap(RunEvent.VersionSeen::before),
        versions.flatMap(RunEvent.VersionSeen::after), took, List.copyOf(steps.values()), why,
        !visits.isEmpty() && visits.getLast().result() == Span.Result.WAITING);
  }
}

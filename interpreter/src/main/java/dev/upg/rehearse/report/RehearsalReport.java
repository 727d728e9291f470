package dev.upg.rehearse.report;

import dev.upg.language.source.Span;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.RehearsalRequest.Selection;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.TrialResult;
import dev.upg.transport.host.ShellQuote;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What all output formats say about a rehearsal.
 *
 * @param command the quoted command line, without the options that select disasters
 * @param pages the HTML report of each run that has one
 */
public record RehearsalReport(Path playbook, RehearsalResult result, Selection selection, Duration took,
    String command, Map<TrialResult, Path> pages) {
  static final String UNDISTURBED = "undisturbed";

  public List<Finding> findings() {
    return Finding.in(runs());
  }

  /** The undisturbed run, then the others. */
  List<TrialResult> runs() {
    return Stream.concat(Stream.of(result.undisturbed()), result.trials().stream()).toList();
  }

  Map<Disaster.Kind, List<TrialResult>> byKind() {
    return byKind(result.trials());
  }

  private static Map<Disaster.Kind, List<TrialResult>> byKind(List<TrialResult> trials) {
    return trials.stream().collect(
        Collectors.groupingBy(trial -> trial.disaster().orElseThrow().kind(), TreeMap::new, Collectors.toList()));
  }

  static long count(List<TrialResult> trials, TrialResult.Verdict verdict) {
    return trials.stream().filter(trial -> trial.verdict() == verdict).count();
  }

  static String id(TrialResult trial) {
    return trial.disaster().map(Disaster::id).orElse(UNDISTURBED);
  }

  /** The command that repeats only this run. */
  String repeat(TrialResult trial) {
    return command
        + trial.disaster().map(disaster -> " --only " + ShellQuote.word(disaster.id())).orElse(" --points 0");
  }

  Optional<Path> page(TrialResult trial) {
    return Optional.ofNullable(pages.get(trial));
  }

  /** How a violation came about, as labels and texts. A text may have several lines. */
  Map<String, String> details(Finding finding) {
    var trial = finding.trial();
    var details = new LinkedHashMap<String, String>();
    details.put("expected", finding.violation().invariant().title());
    details.put("disaster", trial.disaster().map(Disaster::description).orElse("none: this is the undisturbed run"));
    trial.disaster().flatMap(Disaster::at).ifPresent(at -> details.put("at", statement(at)));
    // The first step is usually the disaster itself.
    details.put("then",
        trial.story().stream().dropWhile(details.get("disaster")::startsWith).collect(Collectors.joining("\n")));
    finding.violation().at().filter(at -> !statement(at).equals(details.get("at")))
        .ifPresent(at -> details.put("violated at", statement(at)));
    details.put("also after", byKind(finding.others()).entrySet().stream()
        .map(kind -> kind.getKey().id() + " (" + kind.getValue().size() + ")").collect(Collectors.joining(", ")));
    details.put("repeat", repeat(trial));
    page(trial).ifPresent(page -> details.put("report", page.toString()));
    details.values().removeIf(String::isEmpty);
    return details;
  }

  static String statement(Span at) {
    return at + ": " + at.text().lines().findFirst().orElse("");
  }
}

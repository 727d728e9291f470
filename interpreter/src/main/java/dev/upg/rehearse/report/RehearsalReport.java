package dev.upg.rehearse.report;

import dev.upg.language.source.Span;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.Outage;
import dev.upg.rehearse.RehearsalRequest.Selection;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.TrialResult.Verdict;
import dev.upg.run.clock.TimeText;
import dev.upg.show.report.RunReport;
import dev.upg.transport.host.ShellQuote;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What all output formats say about a rehearsal: its findings, how much of the playbook it tested, and how many servers it saw down.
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

  static long count(List<TrialResult> trials, Verdict verdict) {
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

  /** If the undisturbed run has a violation, there is no plan to measure against. */
  boolean isPlanned() {
    return result.undisturbed().verdict() != Verdict.VIOLATED;
  }

  String tried() {
    long missed = count(result.trials(), Verdict.NOT_TRIGGERED);
    return String.format(Locale.ROOT, "Tried %,d of %s (%s) in %s (%s)%s.", result.trials().size(),
        RunReport.count(result.available(), "disaster"), share(), TimeText.of(took),
        selection.order(), missed == 0 ? "" : "; " + missed + " didn't trigger");
  }

  /** Rounded down, so that only a complete rehearsal has 100%. */
  private String share() {
    long tried = result.trials().size();
    long perMille = tried == result.available() ? 1000 : tried * 1000 / result.available();
    return perMille == 0 && tried > 0
        ? "under 0.1%"
        : BigDecimal.valueOf(perMille, 1).stripTrailingZeros().toPlainString() + "%";
  }

  String conclusion() {
    if (!isPlanned()) {
      return "The undisturbed run failed, so no disaster was tried.";
    }
    int found = findings().size();
    int rest = result.available() - result.trials().size();
    return (result.stopped() ? "Interrupted. " : "") + "Tried " + share() + " and found "
        + (found == 0 ? "no violations" : RunReport.count(found, "violation")) + "." + (rest == 0
            ? ""
            : " The remaining " + RunReport.count(rest, "disaster") + " would take about " + roughly(result.rest())
                + ".");
  }

  private static String roughly(Duration time) {
    return TimeText.of(time.toMinutes() < 2 ? time : time.plusSeconds(30).truncatedTo(ChronoUnit.MINUTES));
  }

  /** A statement with a block is hit by any disaster inside it. */
  List<Span> neverHit() {
    var hit = result.trials().stream().flatMap(trial -> trial.hit().stream()).distinct().toList();
    return result.statements().stream().filter(statement -> hit.stream().noneMatch(statement::contains)).toList();
  }

  /** The first run with the most servers down; among equals, one that lost a majority. */
  TrialResult worst() {
    return runs().stream().max(Comparator.comparing(TrialResult::outage, Comparator
        .comparingInt((Outage outage) -> outage.servers().size())
        .thenComparing(outage -> !outage.majorities().isEmpty())))
        .orElseThrow();
  }

  String downAtOnce() {
    var usual = result.undisturbed().outage();
    var worst = worst();
    var lost = worst.outage().majorities().stream().map(RehearsalReport::group).toList();
    return "Down at once: " + count(usual) + " of " + RunReport.count(usual.total(), "server")
        + " in the undisturbed run" + (worst.disaster().isEmpty()
            ? "."
            : ", and " + count(worst.outage()) + " with " + id(worst)
                + (lost.isEmpty() ? "" : " (a majority of " + String.join(" and of ", lost) + ")") + ".")
        + (usual.isExact()
            ? ""
            : " The exact number is unknown: a real server is checked only after a change for its own node.");
  }

  private static String count(Outage outage) {
    return (outage.isExact() ? "" : "at least ") + outage.servers().size();
  }

  private static String group(Outage.Majority majority) {
    return majority.group().map(name -> "`" + name + "`").orElse("the cluster");
  }

  /** A disaster is meant to add to the servers that are down, so only the undisturbed run gets a warning. */
  List<String> warnings() {
    return result.undisturbed().outage().majorities().stream().map(RehearsalReport::warning).toList();
  }

  private static String warning(Outage.Majority majority) {
    return "A majority of " + group(majority)
        + " was down at once: " + String.join(", ", majority.nodes()) + " (" + majority.nodes().size() + " of "
        + majority.size() + " nodes)" + majority.at().map(at -> ", after " + statement(at)).orElse("")
        + "\nUnless this outage is planned, take fewer nodes down at a time. `max_down` in cluster.yml enforces a limit.";
  }
}

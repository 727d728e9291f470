package dev.upg.rehearse.report;

import dev.upg.language.source.Span;
import dev.upg.rehearse.Outage;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.TrialResult.Verdict;
import dev.upg.run.clock.TimeText;
import dev.upg.show.report.RunReport;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** How much of the playbook a rehearsal tested, and how many servers it saw down, in the sentences that all formats share. */
record Coverage(RehearsalReport report) {
  private RehearsalResult result() {
    return report.result();
  }

  /** If the undisturbed run has a violation, there is no plan to measure against. */
  boolean isPlanned() {
    return result().undisturbed().verdict() != Verdict.VIOLATED;
  }

  String tried() {
    long missed = RehearsalReport.count(result().trials(), Verdict.NOT_TRIGGERED);
    return String.format(Locale.ROOT, "Tried %,d of %s (%s) in %s (%s)%s.", result().trials().size(),
        RunReport.count(result().available(), "disaster"), share(), TimeText.of(report.took()),
        report.selection().order(), missed == 0 ? "" : "; " + missed + " didn't trigger");
  }

  /** Rounded down, so that only a complete rehearsal has 100%. */
  private String share() {
    long tried = result().trials().size();
    long perMille = tried == result().available() ? 1000 : tried * 1000 / result().available();
    return perMille == 0 && tried > 0
        ? "under 0.1%"
        : BigDecimal.valueOf(perMille, 1).stripTrailingZeros().toPlainString() + "%";
  }

  String conclusion() {
    if (!isPlanned()) {
      return "The undisturbed run failed, so no disaster was tried.";
    }
    int found = report.findings().size();
    int rest = result().available() - result().trials().size();
    return (result().stopped() ? "Interrupted. " : "") + "Tried " + share() + " and found "
        + (found == 0 ? "no violations" : RunReport.count(found, "violation")) + "." + (rest == 0
            ? ""
            : " The remaining " + RunReport.count(rest, "disaster") + " would take about " + roughly(result().rest())
                + ".");
  }

  private static String roughly(Duration time) {
    return TimeText.of(time.toMinutes() < 2 ? time : time.plusSeconds(30).truncatedTo(ChronoUnit.MINUTES));
  }

  /** A statement with a block is hit by any disaster inside it. */
  List<Span> neverHit() {
    var hit = result().trials().stream().flatMap(trial -> trial.hit().stream()).distinct().toList();
    return result().statements().stream().filter(statement -> hit.stream().noneMatch(statement::contains)).toList();
  }

  /** The first run with the most servers down; among equals, one that lost a majority. */
  TrialResult worst() {
    return report.runs().stream().max(Comparator.comparing(TrialResult::outage, Comparator
        .comparingInt((Outage outage) -> outage.servers().size())
        .thenComparing(outage -> !outage.majorities().isEmpty())))
        .orElseThrow();
  }

  String downAtOnce() {
    var usual = result().undisturbed().outage();
    var worst = worst();
    var lost = worst.outage().majorities().stream().map(Coverage::group).toList();
    return "Down at once: " + count(usual) + " of " + RunReport.count(usual.total(), "server")
        + " in the undisturbed run" + (worst.disaster().isEmpty()
            ? "."
            : ", and " + count(worst.outage()) + " with " + RehearsalReport.id(worst)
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
    return result().undisturbed().outage().majorities().stream().map(Coverage::warning).toList();
  }

  private static String warning(Outage.Majority majority) {
    return "A majority of " + group(majority)
        + " was down at once: " + String.join(", ", majority.nodes()) + " (" + majority.nodes().size() + " of "
        + majority.size() + " nodes)" + majority.at().map(at -> ", after " + RehearsalReport.statement(at)).orElse("")
        + "\nUnless this outage is planned, take fewer nodes down at a time. `max_down` in cluster.yml enforces a limit.";
  }
}

package dev.upg.rehearse.report;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.source.Span;
import dev.upg.machines.clock.TimeText;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.TrialResult.Verdict;
import dev.upg.show.runreport.RunReport;
import dev.upg.show.view.Screen;
import dev.upg.show.view.Screen.Style;
import dev.upg.show.view.Table;
import dev.upg.show.view.Table.Cell;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result for people. Lines are never cut or wrapped, so that commands can be copied. */
public final class RehearsalText {
  private RehearsalText() {}

  public static void write(RehearsalReport report, Screen screen, PrintWriter out) {
    for (var finding : report.findings()) {
      out.println(finding(report, finding, screen));
    }
    if (!report.result().trials().isEmpty()) {
      counts(report).lines(screen, Integer.MAX_VALUE).forEach(out::println);
      out.println();
    }
    report.result().unsupported().forEach(sentence -> out.println("Note: " + Cells.visible(sentence)));
    out.println(screen.paint(Style.BOLD, conclusion(report)));
  }

  /** For {@code --list}. */
  public static void list(List<Disaster> disasters, Screen screen, PrintWriter out) {
    var table = new Table();
    disasters.forEach(disaster -> table.row(Cell.of(disaster.id()),
        Cell.of(Cells.visible(disaster.at().map(Span::toString).orElse("")), Style.DIM),
        Cell.of(Cells.oneLine(disaster.description()))));
    table.lines(screen, Integer.MAX_VALUE).forEach(out::println);
  }

  static String finding(RehearsalReport report, Finding finding, Screen screen) {
    var violation = finding.violation();
    var text = new StringBuilder(screen.paint(Style.RED, "violation[" + violation.invariant().id() + "]") + ": "
        + screen.paint(Style.BOLD, indented(violation.message(), 2)) + "\n");
    report.details(finding).forEach((label, value) -> text.append("  ")
        .append(screen.paint(Style.DIM, Cells.pad(label, 13))).append(indented(value, 15)).append('\n'));
    return text.toString();
  }

  private static String indented(String text, int width) {
    return text.lines().map(Cells::visible).collect(Collectors.joining("\n" + " ".repeat(width)));
  }

  private static Table counts(RehearsalReport report) {
    boolean missed = RehearsalReport.count(report.result().trials(), Verdict.NOT_TRIGGERED) > 0;
    var table = new Table();
    table.row(Stream.of("kind", "disaster", "passed", "failed", missed ? "not triggered" : "")
        .map(head -> Cell.of(head, Style.DIM)).toArray(Cell[]::new));
    report.byKind().forEach((kind, trials) -> table.row(Cell.of(kind.id()), Cell.of(kind.title()),
        count(trials, Verdict.PASSED, Style.GREEN), count(trials, Verdict.VIOLATED, Style.RED),
        missed ? count(trials, Verdict.NOT_TRIGGERED, Style.YELLOW) : Cell.of("")));
    return table;
  }

  private static Cell count(List<TrialResult> trials, Verdict verdict, Style style) {
    long count = RehearsalReport.count(trials, verdict);
    return Cell.of(Long.toString(count), count == 0 ? Style.DIM : style);
  }

  private static String conclusion(RehearsalReport report) {
    var result = report.result();
    if (result.undisturbed().verdict() == Verdict.VIOLATED) {
      return "The undisturbed run failed, so no disaster was tried.";
    }
    int found = report.findings().size();
    long missed = RehearsalReport.count(result.trials(), Verdict.NOT_TRIGGERED);
    return (result.stopped() ? "Interrupted. " : "")
        + (found == 0 ? "No violations" : RunReport.count(found, "violation")) + ". Tried " + result.trials().size()
        + " of " + RunReport.count(result.available(), "disaster") + " in " + TimeText.of(report.took()) + " (--seed "
        + report.seed() + ")" + (missed == 0 ? "." : "; " + missed + " didn't trigger.");
  }
}

package dev.upg.rehearse.report;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.source.Span;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.TrialResult.Verdict;
import dev.upg.show.report.RunReport;
import dev.upg.show.view.Screen;
import dev.upg.show.view.Screen.Style;
import dev.upg.show.view.Table;
import dev.upg.show.view.Table.Cell;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The result for people. Lines are never cut or wrapped, so that commands can be copied. */
public final class RehearsalText {
  private RehearsalText() {}

  public static void write(RehearsalReport report, Screen screen, PrintWriter out) {
    for (var finding : report.findings()) {
      out.println(finding(report, finding, screen));
    }
    if (report.isPlanned()) {
      out.println(report.tried() + "\n");
    }
    if (!report.result().trials().isEmpty()) {
      counts(report).lines(screen, Integer.MAX_VALUE).forEach(out::println);
      out.println();
    }
    ending(report, screen).forEach(out::println);
  }

  /** The text without its violations and its table, for the other formats. */
  static String summary(RehearsalReport report) {
    return (report.isPlanned() ? report.tried() + "\n" : "")
        + String.join("\n", ending(report, Screen.plain(true)));
  }

  /** What wasn't tested, how many servers were down, and the conclusion. */
  private static List<String> ending(RehearsalReport report, Screen screen) {
    var lines = new ArrayList<String>();
    var neverHit = report.neverHit();
    if (!neverHit.isEmpty()) {
      lines.add("Never hit (" + neverHit.size() + " of "
          + RunReport.count(report.result().statements().size(), "statement") + "):");
      neverHit.forEach(at -> lines.add("  " + Cells.visible(RehearsalReport.statement(at))));
      lines.add("");
    }
    report.result().unsupported().forEach(sentence -> lines.add("Note: " + Cells.visible(sentence)));
    lines.add(report.downAtOnce());
    report.warnings().forEach(text -> lines.add(screen.paint(Style.YELLOW, "Warning:") + " " + indented(text, 9)));
    lines.add(screen.paint(Style.BOLD, report.conclusion()));
    return lines;
  }

  /** For {@code --list}. */
  public static void list(List<Disaster> disasters, Screen screen, PrintWriter out) {
    var table = new Table();
    disasters.forEach(disaster -> table.row(Cell.of(disaster.id()),
        new Cell(Cells.visible(disaster.at().map(Span::toString).orElse("")), Style.DIM),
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
    var table = new Table("kind", "disaster", "passed", "failed", missed ? "not triggered" : "");
    report.byKind().forEach((kind, trials) -> table.row(Cell.of(kind.id()), Cell.of(kind.title()),
        count(trials, Verdict.PASSED, Style.GREEN), count(trials, Verdict.VIOLATED, Style.RED),
        missed ? count(trials, Verdict.NOT_TRIGGERED, Style.YELLOW) : Cell.of("")));
    return table;
  }

  private static Cell count(List<TrialResult> trials, Verdict verdict, Style style) {
    long count = RehearsalReport.count(trials, verdict);
    return new Cell(Long.toString(count), count == 0 ? Style.DIM : style);
  }
}

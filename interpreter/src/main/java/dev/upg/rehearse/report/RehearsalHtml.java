package dev.upg.rehearse.report;

import dev.upg.rehearse.TrialResult;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.session.EarlierRuns;
import dev.upg.run.session.ThisProcess;
import dev.upg.show.evidence.EvidenceReader;
import dev.upg.show.report.HtmlReport;
import dev.upg.show.report.RunReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** The usual HTML report of a failing run, with its violations and the rehearsal's summary on top. */
public final class RehearsalHtml {
  private RehearsalHtml() {}

  /** @return the new file, in the run's directory */
  public static Path write(RehearsalReport report, TrialResult trial, RunFolder folder, Instant now)
      throws IOException {
    var found = EarlierRuns.read(folder);
    var run = RunReport.of(folder.name(), found.record(), found.damage(), EvidenceReader.read(folder), now,
        ThisProcess.upg());
    var violations = Finding.in(List.of(trial)).stream()
        .map(finding -> new HtmlReport.Violation(finding.violation().message(), report.details(finding))).toList();
    var page = new StringWriter();
    HtmlReport.write(run, violations, RehearsalText.summary(report), ZoneId.systemDefault(), new PrintWriter(page));
    return Files.writeString(RunFolder.newPrivateFile(folder.path().resolve("rehearsal.html")), page.toString());
  }
}

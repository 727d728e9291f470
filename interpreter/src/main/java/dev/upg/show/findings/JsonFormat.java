package dev.upg.show.findings;

import dev.upg.run.json.DiagnosticJson;
import dev.upg.run.json.JsonOutput;
import java.io.PrintWriter;

/** upg's own format, one object on a line: {@code lint.schema.json} says what it has. */
public final class JsonFormat {
  private JsonFormat() {}

  public static void write(Report report, PrintWriter out) {
    var json = JsonOutput.document();
    json.putArray("diagnostics");
    for (var finding : report.found()) {
      json.withArray(finding.isNote() ? "notes" : "diagnostics").add(DiagnosticJson.tree(finding.diagnostic()));
    }
    json.put("errors", report.errors()).put("warnings", report.warnings()).put("files", report.files().size());
    JsonOutput.println(json, out);
  }
}

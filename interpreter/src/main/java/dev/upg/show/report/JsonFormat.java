package dev.upg.show.report;

import dev.upg.run.json.DiagnosticJson;
import dev.upg.run.json.JsonOutput;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/** upg's own format, one object on a line: {@code lint.schema.json} says what it has. */
public final class JsonFormat implements Format {
  @Override
  public void write(Report report, PrintWriter out) throws IOException {
    var json = JsonOutput.generator(out);
    json.writeStartObject();
    json.writeNumberField("version", JsonOutput.VERSION);
    for (boolean notes : report.found().stream().anyMatch(Found::isNote) ? List.of(false, true) : List.of(false)) {
      json.writeArrayFieldStart(notes ? "notes" : "diagnostics");
      for (var finding : report.found()) {
        if (finding.isNote() == notes) {
          DiagnosticJson.write(json, finding.diagnostic());
        }
      }
      json.writeEndArray();
    }
    json.writeNumberField("errors", report.errors());
    json.writeNumberField("warnings", report.warnings());
    json.writeNumberField("files", report.files().size());
    json.writeEndObject();
    json.flush();
    out.println();
  }
}

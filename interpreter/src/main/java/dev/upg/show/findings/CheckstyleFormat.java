package dev.upg.show.findings;

import java.io.PrintWriter;

/** The XML of Checkstyle, which many CI systems and editors read. */
public final class CheckstyleFormat {
  private CheckstyleFormat() {}

  public static void write(Report report, PrintWriter out) {
    var xml = new Xml(out);
    xml.open("checkstyle", "version", "10.0");
    for (var file : report.allFiles()) {
      xml.open("file", "name", report.paths().path(file));
      for (var finding : report.of(file)) {
        xml.empty("error", "line", finding.line(), "column", finding.column(), "severity",
            finding.level("error", "warning", "info"), "message", finding.words(), "source", "upg." + finding.code());
      }
      xml.close("file");
    }
    xml.close("checkstyle");
  }
}

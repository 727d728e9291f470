package dev.upg.show.findings;

import dev.upg.run.json.JsonOutput;
import java.io.PrintWriter;
import tools.jackson.databind.node.JsonNodeFactory;

/** GitLab's Code Quality report (GitLab Docs, "Code Quality report format"): what a merge request shows beside its lines. */
public final class GitlabFormat {
  private GitlabFormat() {}

  public static void write(Report report, PrintWriter out) {
    var json = JsonNodeFactory.instance.arrayNode();
    var fingerprints = report.fingerprints().iterator();
    for (var finding : report.found()) {
      json.addObject().put("description", finding.words()).put("check_name", finding.code())
          .put("fingerprint", fingerprints.next()).put("severity", finding.level("critical", "minor", "info"))
          .putObject("location").put("path", report.paths().path(finding.file()))
          .putObject("lines").put("begin", finding.line());
    }
    JsonOutput.println(json, out);
  }
}

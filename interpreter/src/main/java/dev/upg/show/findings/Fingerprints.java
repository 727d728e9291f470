package dev.upg.show.findings;

import dev.upg.run.session.RunIdentity;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * What tells a finding from others, in this report and the next ones: its code, its file and the words of its line, and which
 * one of several alike it is. Lines above it may come, go and be indented.
 */
final class Fingerprints {
  private static final int DIGITS = 32;

  private final Map<String, Integer> seen = new HashMap<>();
  private final Paths paths;

  Fingerprints(Paths paths) {
    this.paths = paths;
  }

  /** Asked once for each finding, in the order of the report. */
  String of(Found finding) {
    var words = String.join("\n", finding.code(), paths.path(finding.file()),
        finding.lineText().strip().replaceAll("\\s+", " "),
        finding.span().isEmpty() ? finding.diagnostic().title() : "");
    var text = words + "\n" + seen.merge(words, 1, Integer::sum);
    return RunIdentity.digest(text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS);
  }
}

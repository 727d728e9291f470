package dev.upg.show.findings;

import dev.upg.language.source.Lines;
import dev.upg.run.session.RunIdentity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is to be told.
 *
 * @param found in the order in which it is told
 * @param files all files that were looked at, as they were named
 * @param paths how files are called
 */
public record Report(List<Found> found, List<String> files, Paths paths) {
  private static final int FINGERPRINT_DIGITS = 32;

  long errors() {
    return found.stream().filter(Found::isError).count();
  }

  long warnings() {
    return found.stream().filter(finding -> !finding.isNote()).count() - errors();
  }

  List<Found> of(String file) {
    return found.stream().filter(finding -> finding.file().equals(file)).toList();
  }

  /** The files looked at, and then those in which something was found besides. */
  List<String> allFiles() {
    return Stream.concat(files.stream(), found.stream().map(Found::file)).distinct().toList();
  }

  /**
   * What tells each finding from others, in this report and the next ones: its code, its file and the words of its line, and which
   * one of several alike it is. Lines above it may come, go and be indented.
   */
  List<String> fingerprints() {
    var seen = new HashMap<String, Integer>();
    var fingerprints = new ArrayList<String>();
    for (var finding : found) {
      var words = String.join("\n", finding.code(), paths.path(finding.file()), Lines.squeezed(finding.lineText()),
          finding.span().isEmpty() ? finding.diagnostic().title() : "");
      var text = words + "\n" + seen.merge(words, 1, Integer::sum);
      fingerprints.add(RunIdentity.digest(text.getBytes(StandardCharsets.UTF_8)).substring(0, FINGERPRINT_DIGITS));
    }
    return fingerprints;
  }
}

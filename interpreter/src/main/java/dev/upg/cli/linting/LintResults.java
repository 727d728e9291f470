package dev.upg.cli.linting;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Severity;
import dev.upg.show.findings.Found;
import dev.upg.show.findings.Paths;
import dev.upg.show.findings.Report;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** What was found in all files, and the ways to print it. A problem of a module that two playbooks use counts once. */
public final class LintResults {
  private final List<String> files = new ArrayList<>();
  /** Each with the file that was looked at when it was met first. */
  private final Map<Diagnostic, String> found = new LinkedHashMap<>();
  private final Map<List<Object>, Diagnostic> seen = new HashMap<>();
  private final Set<String> filesWithProblems = new HashSet<>();
  private final Path directory;

  public LintResults(Path directory) {
    this.directory = directory;
  }

  public void add(String file, List<Diagnostic> ofFile) {
    files.add(file);
    for (var diagnostic : ofFile) {
      // A module has one name on the command line, and may have another in a `use`.
      var path = directory.resolve(diagnostic.at().map(at -> at.span().file().name()).orElse(file)).normalize()
          .toString();
      var key = List.<Object>of(path, diagnostic.code(), diagnostic.title(),
          diagnostic.at().map(at -> at.span().start() + at.text()));
      var earlier = seen.get(key);
      // A module's warning can be an error for a playbook that uses it.
      if (earlier == null || (diagnostic.severity() == Severity.ERROR && earlier.severity() != Severity.ERROR)) {
        var first = Objects.requireNonNullElse(found.remove(earlier), file);
        seen.put(key, diagnostic);
        found.putIfAbsent(diagnostic, first);
        filesWithProblems.add(first);
      }
    }
  }

  public boolean hasErrors() {
    return count(Severity.ERROR) > 0;
  }

  public long warnings() {
    return count(Severity.WARNING);
  }

  /** Each problem, then their count. */
  public void print(Function<Diagnostic, String> format, PrintWriter out) {
    found.keySet().stream().map(format).forEach(out::println);
    out.println(count());
  }

  /** For the formats that programs read. */
  public Report report(Paths paths) {
    return new Report(found.entrySet().stream().map(each -> new Found(each.getValue(), each.getKey())).toList(), files,
        paths);
  }

  private String count() {
    var parts = new ArrayList<String>();
    for (var severity : List.of(Severity.ERROR, Severity.WARNING, Severity.NOTE)) {
      if (count(severity) > 0) {
        parts.add(plural(count(severity), severity.word()));
      }
    }
    if (parts.isEmpty()) {
      return "no problems in " + plural(files.size(), "file");
    }
    return String.join(", ", parts) + " in "
        + (files.size() == 1 ? "1 file" : filesWithProblems.size() + " of " + files.size() + " files");
  }

  private long count(Severity severity) {
    return found.keySet().stream().filter(diagnostic -> diagnostic.severity() == severity).count();
  }

  static String plural(long count, String word) {
    return count + " " + word + (count == 1 ? "" : "s");
  }
}

package dev.upg.cases;

import dev.upg.run.eval.Program;
import dev.upg.show.findings.Xml;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The result of one test.
 *
 * @param problems empty if it passed
 * @param invalid whether it couldn't be run
 * @param outdated whether it passes only if equal probes are sent again
 */
public record CaseResult(String name, List<String> problems, boolean invalid, boolean outdated) {
  public static CaseResult of(String name, Path file) {
    try {
      var test = CaseFile.read(file);
      var problems = CaseRun.problems(test);
      // Up to 0.3.0, each response to a wait stood for a whole interval.
      if (problems.isEmpty() || CaseRun.problems(test, Program::withoutEarlyChecks).isEmpty()) {
        return new CaseResult(name, List.of(), false, false);
      }
      // 0.2.0 sent every probe that it evaluated.
      boolean isOutdated = CaseRun.problems(test, Program::withoutSharing).isEmpty();
      return new CaseResult(name, isOutdated ? List.of() : problems, false, isOutdated);
    } catch (InvalidCase e) {
      return new CaseResult(name, List.of(String.valueOf(e.getMessage())), true, false);
    }
  }

  public boolean passed() {
    return problems.isEmpty();
  }

  private boolean failed() {
    return !passed() && !invalid;
  }

  private String details() {
    return problems.stream().map(String::stripTrailing).collect(Collectors.joining("\n"));
  }

  public String text() {
    return (passed() ? "passed   " : invalid ? "INVALID  " : "FAILED   ") + name + "\n"
        + (outdated
            ? "  It lists responses to probes that a run now sends once. Remove the repeats to test what a run does.\n"
            : "")
        + details().replaceAll("[\\p{Cc}&&[^\n\t]]", "?").indent(2);
  }

  public static String summary(List<CaseResult> results) {
    long invalid = count(results, CaseResult::invalid);
    return count(results, CaseResult::passed) + " passed, " + count(results, CaseResult::failed) + " failed"
        + (invalid == 0 ? "" : ", " + invalid + " invalid");
  }

  private static long count(List<CaseResult> results, Predicate<CaseResult> which) {
    return results.stream().filter(which).count();
  }

  public static void junit(List<CaseResult> results, PrintWriter out) {
    var xml = new Xml(out);
    xml.open("testsuites", "name", "upg test");
    xml.open("testsuite", "name", "upg test", "tests", results.size(), "failures", count(results, CaseResult::failed),
        "errors", count(results, CaseResult::invalid));
    for (var result : results) {
      xml.open("testcase", "classname", "upg test", "name", result.name);
      if (!result.passed()) {
        xml.text(result.invalid ? "error" : "failure", result.details(), "message",
            result.details().lines().findFirst().orElse(""));
      }
      xml.close("testcase");
    }
    xml.close("testsuite");
    xml.close("testsuites");
  }
}

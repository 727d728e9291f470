package dev.upg.show.findings;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.source.Span;
import dev.upg.run.json.JsonOutput;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * SARIF 2.1.0 (OASIS), as GitHub's code scanning wants it besides: rules with help, paths relative to the repository,
 * fingerprints of one's own (GitHub Docs, "SARIF support for code scanning").
 *
 * @param version of upg
 * @param pages what is written on a code, in Markdown: its title behind the colon of the first line, then the rest
 * @param most results; errors stay before warnings
 */
public record SarifFormat(String version, Function<Code, Optional<String>> pages, int most) {
  private static final String SCHEMA = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

  /** GitHub refuses a file that has more (GitHub Docs, "SARIF results exceed one or more limits"). Its other limits aren't reached: one run, no tags. */
  private static final int MOST_RESULTS = 25_000;

  public SarifFormat(String version, Function<Code, Optional<String>> pages) {
    this(version, pages, MOST_RESULTS);
  }

  /** What a person should know of the findings that are left out; empty if all are written. */
  public Optional<String> cut(Report report) {
    int all = report.found().size();
    return all <= most
        ? Optional.empty()
        : Optional.of(String.format(Locale.ROOT, "The SARIF output lists %,d of %,d problems, errors first, because of "
            + "GitHub's limit. Use `--format json` for all of them.", most, all));
  }

  private Report withinLimits(Report report) {
    return cut(report).isEmpty()
        ? report
        : new Report(report.found().stream().sorted(Comparator.comparing(Found::isError).reversed()).limit(most)
            .toList(), report.files(), report.paths());
  }

  public void write(Report all, PrintWriter out) {
    var report = withinLimits(all);
    var codes = report.found().stream().map(finding -> finding.diagnostic().code()).distinct().sorted().toList();
    var json = JsonNodeFactory.instance.objectNode().put("$schema", SCHEMA).put("version", "2.1.0");
    var run = json.putArray("runs").addObject();
    var rules = run.putObject("tool").putObject("driver").put("name", "upg").put("version", version).putArray("rules");
    codes.forEach(code -> rule(rules.addObject(), code, report));
    // What is said of the run itself (SARIF 2.1.0, 3.20.21).
    cut(all).ifPresent(warning -> message(run.putArray("invocations").addObject().put("executionSuccessful", true)
        .putArray("toolExecutionNotifications").addObject().put("level", "warning"), warning));
    var results = run.put("columnKind", "utf16CodeUnits").putArray("results");
    var fingerprints = report.fingerprints().iterator();
    for (var finding : report.found()) {
      result(results.addObject(), finding, codes.indexOf(finding.diagnostic().code()), fingerprints.next(),
          report.paths());
    }
    JsonOutput.println(json, out);
  }

  private void rule(ObjectNode json, Code code, Report report) {
    var page = pages.apply(code).orElse(code.id());
    var first = page.lines().findFirst().orElse("");
    var title = first.substring(first.indexOf(':') + 1).strip();
    var level = report.found().stream().anyMatch(finding -> finding.diagnostic().code() == code && finding.isError())
        ? "error"
        : "warning";
    json.put("id", code.id()).put("name", code.word());
    json.putObject("shortDescription").put("text", title);
    json.putObject("fullDescription").put("text", title);
    json.putObject("help").put("text", page).put("markdown", page);
    json.putObject("defaultConfiguration").put("level", level);
    json.putObject("properties").put("problem.severity", level).put("precision", "high");
  }

  private static void result(ObjectNode json, Found finding, int rule, String fingerprint, Paths paths) {
    json.put("ruleId", finding.code()).put("ruleIndex", rule).put("level", finding.level("error", "warning", "note"));
    message(json, finding.words());
    location(json.putArray("locations").addObject(), finding.file(), finding.span(), paths);
    for (var label : finding.diagnostic().related()) {
      var related = json.withArray("relatedLocations").addObject();
      location(related, label.span().file().name(), Optional.of(label.span()), paths);
      if (!label.text().isEmpty()) {
        message(related, label.text());
      }
    }
    json.putObject("partialFingerprints").put("primaryLocationLineHash", fingerprint);
  }

  private static void location(ObjectNode json, String file, Optional<Span> span, Paths paths) {
    var physical = json.putObject("physicalLocation");
    var artifact = physical.putObject("artifactLocation").put("uri", paths.uri(file));
    if (paths.isInside(file)) {
      artifact.put("uriBaseId", "%SRCROOT%");
    }
    var region = physical.putObject("region").put("startLine", span.map(Span::line).orElse(1));
    span.ifPresent(place -> region.put("startColumn", place.column()).put("endLine", place.file().line(place.end()))
        .put("endColumn", place.file().column(place.end())));
  }

  /**
   * As the message of a place is written: {@code {0}} would be a placeholder (SARIF 2.1.0, 3.11.5) and {@code [x](1)} a link (3.11.6). Descriptions
   * and help of a rule have no arguments, and are shown as they are.
   */
  private static void message(ObjectNode json, String text) {
    json.putObject("message").put("text",
        text.replace("{", "{{").replace("}", "}}").replaceAll("\\[(?=[^\\]]*]\\()", "\\\\["));
  }
}

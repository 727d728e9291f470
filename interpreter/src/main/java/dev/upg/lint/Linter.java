package dev.upg.lint;

import dev.upg.language.command.CommandTable;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.lint.flow.Functions;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks at checked files by all rules that the settings have. Of a file it keeps nothing. Thread-safe. */
public final class Linter {
  private final List<Rule> rules;
  private final Map<Code, Rule> byCode;
  private final LocalDate today;
  private final LibraryFacts library;

  /**
   * @param today by which an allowance is over or not
   * @param library what is known of its functions
   */
  public Linter(List<Rule> rules, LocalDate today, LibraryFacts library) {
    this.rules = rules;
    this.byCode = rules.stream().collect(Collectors.toMap(Rule::code, rule -> rule));
    this.today = today;
    this.library = library;
  }

  /** What was found and isn't allowed, by place. */
  public List<Finding> lint(Subject subject, Settings settings) {
    var causes = causes(settings.commands());
    var found = find(subject, settings, causes);
    // What rests on the table's [also-disrupts] is only a warning.
    if (found.stream().anyMatch(Finding::isError)) {
      var sure = find(subject, settings, causes(settings.commands().withoutAlsoDisrupts()));
      found = Stream.concat(sure.stream().filter(Finding::isError),
          found.stream().map(finding -> finding.isError() ? finding.with(Severity.WARNING) : finding)).toList();
    }
    found = found.stream().filter(finding -> settings.has(byCode.get(finding.diagnostic().code())))
        .map(finding -> finding.with(settings.severity(byCode.get(finding.diagnostic().code()),
            finding.diagnostic().severity(), finding.isHarmful())))
        .toList();
    for (var file : Subject.files(subject.module())) {
      found = causes.allowances(file, subject.module()).filter(found, subject.module(),
          (rule, covered) -> !settings.has(byCode.get(rule)) || causes.reachesCallers(rule, covered, subject.module()));
    }
    // Nested loops, and several calls of one function, find the same thing.
    var seen = new HashSet<List<Object>>();
    return found.stream()
        .filter(finding -> seen
            .add(List.of(finding.diagnostic().code(), finding.diagnostic().title(), finding.diagnostic().at())))
        .sorted(byPlace()).toList();
  }

  private AllowedCauses causes(CommandTable table) {
    return new AllowedCauses(new Functions(library, table), byCode.keySet(), today);
  }

  private List<Finding> find(Subject subject, Settings settings, AllowedCauses causes) {
    var wanted = new Listeners(rules.stream().filter(settings::has).toList());
    return Stream.concat(subject.found().stream(), new Place(subject, causes).walk(wanted)).toList();
  }

  private static Comparator<Finding> byPlace() {
    return Comparator
        .comparing((Finding finding) -> finding.diagnostic().at().map(label -> label.span().file().name()).orElse(""))
        .thenComparing(finding -> finding.diagnostic().at().map(label -> label.span().start()).orElse(-1))
        .thenComparing(finding -> finding.diagnostic().code()).thenComparing(finding -> finding.diagnostic().title());
  }
}

package dev.upg.lint;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.meaning.LoopActions;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * {@code # upg: allow RULE[, RULE] [until 2027-01-01] because REASON}: on a line of its own it counts for the statement or declaration that
 * begins below it, before the head of a file for all of it, behind something for that line.
 */
final class Allowances {
  private static final Pattern FORM = Pattern.compile("(.*?)(?:\\s+until\\s+(.*?))?(?:\\s+because\\s*(.*))?");

  private final LocalDate today;
  private final List<Allowance> all = new ArrayList<>();
  private final List<Finding> mistakes = new ArrayList<>();

  private record Allowance(Directive directive, List<Code> rules, LocalDate until, int from, int to, List<Code> used) {
    boolean isFor(Diagnostic diagnostic, CheckedModule module) {
      return rules.contains(diagnostic.code())
          && diagnostic.at().filter(label -> coversWithCalls(label.span(), module)).isPresent();
    }

    private boolean coversWithCalls(Span span, CheckedModule module) {
      return covers(span)
          || LoopActions.callOf(span, module).filter(call -> coversWithCalls(call.span(), module)).isPresent();
    }

    boolean covers(Span span) {
      return span.file() == directive.span().file() && from <= span.line() && span.line() <= to;
    }
  }

  /** @param known the rules there are */
  Allowances(SourceFile file, SourceUnit unit, Set<Code> known, LocalDate today) {
    this.today = today;
    for (var directive : Directive.of(file)) {
      if (directive.word().equals("allow")) {
        read(directive, unit, known);
      } else if (!directive.word().equals("window")) {
        mistake(directive, "Unknown directive `# upg: " + directive.word() + "`", "expected `allow` or `window`",
            "Write `# upg: allow RULE because REASON`.");
      }
    }
  }

  /** A quick test of whether a file may allow the rule somewhere. */
  static boolean mention(SourceFile file, Code rule) {
    return Directive.of(file).stream().map(Directive::rest)
        .anyMatch(text -> text.contains(rule.word()) || text.toUpperCase(Locale.ROOT).contains(rule.id()));
  }

  boolean allows(Code rule, Span span) {
    return all.stream().anyMatch(one -> one.rules.contains(rule) && one.covers(span) && !isOver(one));
  }

  /** @param neededAnyway whether an exception to a rule, covering these places, is needed although it matches no finding */
  List<Finding> filter(List<Finding> found, CheckedModule module, BiPredicate<Code, Predicate<Span>> neededAnyway) {
    var left = new ArrayList<>(mistakes);
    for (var finding : found) {
      var allowance = all.stream().filter(one -> one.isFor(finding.diagnostic(), module)).findFirst();
      allowance.ifPresent(one -> one.used.add(finding.diagnostic().code()));
      if (allowance.isEmpty()) {
        left.add(finding);
      } else if (isOver(allowance.get())) {
        left.add(finding.with(finding.diagnostic().related(allowance.get().directive.span(),
            "this exception expired on " + allowance.get().until)));
      }
    }
    all.stream().filter(this::isOver).forEach(one -> left.add(new Finding(Diagnostic.warning(Code.ALLOWANCE_OVER,
        "This exception has expired", one.directive.span(), "valid until " + one.until)
        .help("Fix the problem, or extend the date."))));
    all.stream().filter(one -> !isOver(one)).forEach(one -> unused(one, neededAnyway).ifPresent(left::add));
    return left;
  }

  private Optional<Finding> unused(Allowance one, BiPredicate<Code, Predicate<Span>> neededAnyway) {
    var unused = one.rules.stream().filter(rule -> !one.used.contains(rule) && !neededAnyway.test(rule, one::covers))
        .toList();
    if (unused.isEmpty()) {
      return Optional.empty();
    }
    var names = String.join(", ", unused.stream().map(rule -> "`" + rule.word() + "`").toList());
    var diagnostic = Diagnostic.warning(Code.UNUSED_ALLOWANCE, "Unused exception for " + names,
        one.directive.span(), "nothing to allow here").help("Remove it, so it can't hide something later.");
    return Optional.of(new Finding(diagnostic,
        unused.size() == one.rules.size() ? List.of(Edit.removeLine(one.directive.span())) : List.of()));
  }

  private boolean isOver(Allowance allowance) {
    return allowance.until.isBefore(today);
  }

  private void read(Directive directive, SourceUnit unit, Set<Code> known) {
    var form = FORM.matcher(directive.rest());
    form.matches();
    var rules = new ArrayList<Code>();
    for (var written : form.group(1).split("[\\s,]+")) {
      var rule = Rule.named(written, known);
      if (rule.isEmpty()) {
        var label = written.isEmpty()
            ? "expected a rule name"
            : Spelling.label(written, known.stream().map(Code::word).toList(), "not a lint rule");
        mistake(directive, written.isEmpty() ? "This exception names no rule" : "Unknown rule `" + written + "`", label,
            "Write `# upg: allow RULE because REASON`. `upg lint --rules` lists the rules.");
        return;
      }
      rules.add(rule.get());
    }
    if (form.group(3) == null || form.group(3).isBlank()) {
      mistake(directive, "This exception has no reason", "expected `because` and a reason",
          "Explain why this is safe: `… because REASON`.");
      return;
    }
    try {
      var until = form.group(2) == null ? LocalDate.MAX : LocalDate.parse(form.group(2));
      all.add(allowance(directive, rules, until, unit));
    } catch (DateTimeParseException e) {
      mistake(directive, "`" + form.group(2) + "` is not a date", "expected a date like 2027-01-31",
          "Write `… until 2027-01-31 because REASON`.");
    }
  }

  private static Allowance allowance(Directive directive, List<Code> rules, LocalDate until, SourceUnit unit) {
    var file = directive.span().file();
    int line = directive.span().line();
    if (!directive.alone()) {
      return new Allowance(directive, rules, until, line, lastLine(unit, file, line), new ArrayList<>());
    }
    int below = line + 1;
    while (below <= file.lineCount() && isNoCode(file.lineText(below))) {
      below++;
    }
    boolean head = below <= file.lineCount() && file.lineText(below).strip().matches("(playbook|module)\\b.*");
    return new Allowance(directive, rules, until, head ? 1 : line,
        head ? file.lineCount() : lastLine(unit, file, Math.min(below, file.lineCount())), new ArrayList<>());
  }

  private static boolean isNoCode(String line) {
    return line.isBlank() || line.strip().startsWith("#");
  }

  /** Of the statements and declarations that begin in a line, the last one that any of them reaches. */
  private static int lastLine(Node parent, SourceFile file, int line) {
    int[] last = {line};
    Children.each(parent, node -> {
      Span span = node.span();
      if (span.file() == file && span.line() <= line && line <= file.line(span.end())) {
        boolean begins = (node instanceof Statement || node instanceof Declaration) && span.line() == line;
        last[0] = Math.max(last[0], begins ? file.line(span.end()) : lastLine(node, file, line));
      }
    });
    return last[0];
  }

  private void mistake(Directive directive, String title, String label, String help) {
    mistakes.add(new Finding(Diagnostic.warning(Code.BAD_ALLOWANCE, title, directive.span(), label).help(help)));
  }
}

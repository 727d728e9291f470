package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** All rules, by number. */
public final class Rules {
  public static final List<Rule> ALL = Stream.of(
      List.of(foundElsewhere(Code.BAD_ALLOWANCE, Profile.ESSENTIAL, Severity.WARNING),
          foundElsewhere(Code.ALLOWANCE_OVER, Profile.ESSENTIAL, Severity.WARNING),
          foundElsewhere(Code.UNUSED_ALLOWANCE, Profile.ESSENTIAL, Severity.WARNING),
          foundElsewhere(Code.OVER_WINDOW, Profile.ESSENTIAL, Severity.ERROR),
          foundElsewhere(Code.SHELLCHECK, Profile.STANDARD, Severity.WARNING),
          new BadMark(), new GateTrueOnFailure(), new VacuousGate(),
          new NewlineCompared(), new WeakGate(), new UncheckedChange(), new VersionAsText(), new MissingCheck(),
          new MissedUndo(), new FailureSwallowed(), new BatchTooLarge(), new StepOutOfOrder(),
          new RmMaybeEmpty(), new Bashism(), new NotReplaced(),
          NotRepeatable.WITHOUT_POLICY, NotRepeatable.RERUN, new StaleProbe(), new ProbeChanges(), new DestroysData(),
          new UnusedName()),
      Backups.RULES, FixedConditions.RULES, HardCoded.RULES, HiddenFailures.RULES, Logins.RULES, MarkedCalls.RULES,
      Processes.RULES, Leaders.RULES, EarlyCalls.RULES, ScopesWhileDown.RULES, MissingGates.RULES, RiskyLoops.RULES,
      SlowCommands.RULES, Timeouts.RULES, UnquotedValues.RULES)
      .flatMap(List::stream).sorted(Comparator.comparing(rule -> rule.code().id())).toList();

  private Rules() {}

  /** For what isn't in the tree: comments, shellcheck's remarks, and how long a playbook takes. */
  private static Rule foundElsewhere(Code code, Profile profile, Severity severity) {
    return Rule.of(code, profile, severity, on -> {});
  }
}

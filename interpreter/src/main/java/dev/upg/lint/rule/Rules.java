package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Listeners;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** All rules, by number. */
public final class Rules {
  public static final List<Rule> ALL = Stream.of(
      // These aren't found in the tree: comments, how long a playbook takes, and shellcheck's remarks.
      essential(Code.BAD_ALLOWANCE, on -> {}), essential(Code.ALLOWANCE_OVER, on -> {}),
      essential(Code.UNUSED_ALLOWANCE, on -> {}), error(Code.OVER_WINDOW, on -> {}), warning(Code.SHELLCHECK, on -> {}),
      error(Code.BAD_MARK, on -> on.file(BadMark::file)),

      error(Code.NO_GATE, MissingGates::noGate),
      warning(Code.NODE_GATE_ONLY, on -> on.each(Foreach.class, MissingGates::nodeOnly)),
      error(Code.GATE_TRUE_ON_FAILURE, EmptyChecks::listen),
      error(Code.CONDITION_NEVER_CHANGES, FixedConditions::neverChanges),
      error(Code.CONSTANT_CONDITION, FixedConditions::constant),
      warning(Code.VACUOUS_GATE, EmptyChecks::vacuous),
      warning(Code.NO_PRECONDITION, on -> on.each(SourceUnit.Playbook.class, MissingGates::precondition)),
      essential(Code.NEWLINE_COMPARED, on -> on.each(Expression.Binary.class, NewlineCompared::comparison)),
      warning(Code.WEAK_GATE, WeakGate::listen),
      new Rule(Code.UNCHECKED_CHANGE, Profile.ESSENTIAL, Severity.NOTE,
          on -> on.each(Foreach.class, MissingGates::unknown)),
      warning(Code.VERSION_AS_TEXT, VersionAsText::listen),
      warning(Code.MISSING_CHECK, on -> on.each(SourceUnit.Playbook.class, MissingCheck::playbook)),
      warning(Code.LINE_ANCHOR, on -> on.each(Expression.Binary.class, LineAnchor::comparison)),

      warning(Code.MISSED_UNDO, MissedUndo::listen),
      warning(Code.SCOPE_ENDS_EARLY, on -> on.each(Statement.With.class, ScopesWhileDown::endsEarly)
          .each(Statement.With.class, EndedProtections::scope)
          .each(SourceUnit.Playbook.class, EndedProtections::commands)
          .each(Declaration.Function.class, EndedProtections::commands)),
      warning(Code.USE_SCOPE, on -> on.each(Expression.Call.class, MarkedCalls::useScope)),
      warning(Code.FAILURE_SWALLOWED, on -> on.each(Statement.Try.class, HiddenFailures::rescued)),
      warning(Code.BACK_WHILE_DOWN, on -> on.each(Statement.With.class, ScopesWhileDown::drainingScope)
          .each(Statement.Try.class, ScopesWhileDown::afterFailure)),

      error(Code.TIMEOUT_GOES_ON, on -> on.each(WaitUntil.class, Timeouts::continues)),
      warning(Code.TIMEOUT_TOO_SHORT, on -> on.each(Expression.Call.class, Timeouts::tooShort)),
      error(Code.POLL_OUTLASTS_TIMEOUT, on -> on.each(WaitUntil.class, Timeouts::pollsTooRarely)),

      new Rule(Code.BATCH_TOO_LARGE, Profile.STANDARD, Severity.ERROR, BatchTooLarge::listen),
      warning(Code.LEADER_NOT_LAST,
          on -> on.each(Foreach.class, Leaders::loop).file(Leaders::playbook).file(Leaders::leftOut)),
      warning(Code.ROLES_UNORDERED, on -> on.file(EarlyCalls::rolesUnordered)),
      warning(Code.MIXED_ROLES, on -> on.each(Foreach.class, Loops::mixedRoles)),
      warning(Code.GOES_ON_AFTER_FAILURE, on -> on.each(Foreach.class, Loops::goesOn)),
      warning(Code.NODES_SHARE_HOST, on -> on.each(Foreach.class, Loops::shareHost)),
      warning(Code.FINALIZED_EARLY, on -> on.file(EarlyCalls::finalizedEarly)),
      warning(Code.NO_HAND_OVER, on -> on.file(Leaders::noHandOver)),
      warning(Code.STEP_OUT_OF_ORDER, StepOutOfOrder::listen),

      warning(Code.RAW_INTERPOLATION, on -> on.each(Expression.RemoteCommand.class, UnquotedValues::raw)),
      warning(Code.RESULT_IGNORED, on -> on.each(Statement.Evaluate.class, HiddenFailures::resultIgnored)),
      warning(Code.ERROR_SWALLOWED, on -> on.command(HiddenFailures::errorSwallowed)),
      warning(Code.KILL_9, on -> on.command(Processes::killNine)),
      error(Code.RM_MAYBE_EMPTY, on -> on.command(RmMaybeEmpty::command)),
      warning(Code.SLEEP_IN_COMMAND, on -> on.command(SlowCommands::sleeps)),
      warning(Code.NO_TIMEOUT, on -> on.command(SlowCommands::noTimeout)),
      warning(Code.SUDO_IN_COMMAND, on -> on.command(Processes::sudo)),
      essential(Code.INTERACTIVE_COMMAND, on -> on.command(SlowCommands::interactive)),
      warning(Code.BASHISM, on -> on.command(Bashism::command)),
      warning(Code.LINES_WITHOUT_SET_E, on -> on.command(HiddenFailures::withoutSetE)),
      warning(Code.BROAD_KILL, on -> on.command(Processes::broadKill)),
      warning(Code.BACKGROUND_OUTPUT, on -> on.command(Processes::backgroundOutput)),
      warning(Code.SSH_IN_COMMAND, on -> on.command(Processes::ssh)),
      error(Code.NOT_REPLACED, on -> on.each(TemplatePart.Text.class, NotReplaced::text)),
      warning(Code.SECOND_SHELL, on -> on.command(UnquotedValues::secondShell)),

      warning(Code.NO_BACKUP, on -> on.command(Backups::overwrites).each(Expression.Call.class, Backups::keepsNothing)),
      new Rule(Code.NOT_REPEATABLE, Profile.STRICT, Severity.WARNING, on -> on.command(NotRepeatable::withoutPolicy)),
      error(Code.RERUN_NOT_REPEATABLE, on -> on.command(NotRepeatable::rerun)),
      new Rule(Code.STALE_PROBE, Profile.STRICT, Severity.WARNING, Probes::stale),
      error(Code.PROBE_CHANGES, on -> on.command(Probes::command)),
      warning(Code.DESTROYS_DATA, DestroysData::listen),
      warning(Code.LATE_BACKUP, on -> on.file(Backups::lateForData).file(Backups::lateForFiles)),

      error(Code.SECRET_IN_CLEAR, HardCoded::secrets),
      warning(Code.SECRET_RECORDED, on -> on.file(RecordedSecrets::file)),
      warning(Code.HOST_IN_PLAYBOOK, on -> on.each(TemplatePart.Text.class, HardCoded::host)),
      warning(Code.UNUSED_NAME, on -> on.file(UnusedName::file)),
      warning(Code.DEPRECATED, on -> on.each(Expression.Call.class, MarkedCalls::deprecated)),
      warning(Code.VERSION_UNSUPPORTED, on -> on.each(Expression.Call.class, MarkedCalls::unsupported)))
      .sorted(Comparator.comparing(rule -> rule.code().id())).toList();

  private Rules() {}

  private static Rule error(Code code, Consumer<Listeners> listen) {
    return new Rule(code, Profile.ESSENTIAL, Severity.ERROR, listen);
  }

  private static Rule essential(Code code, Consumer<Listeners> listen) {
    return new Rule(code, Profile.ESSENTIAL, Severity.WARNING, listen);
  }

  private static Rule warning(Code code, Consumer<Listeners> listen) {
    return new Rule(code, Profile.STANDARD, Severity.WARNING, listen);
  }
}

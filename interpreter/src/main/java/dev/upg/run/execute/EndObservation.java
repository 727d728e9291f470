package dev.upg.run.execute;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.journal.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.ObjectUtils;

/** Chooses what is probed once a run has ended: the cluster's status, or its health. */
final class EndObservation {
  /** A check that is no older isn't asked again at the end. */
  private static final Duration JUST_NOW = Duration.ofSeconds(10);

  /** How long the last observation of an abort or a rollback may take. Ctrl-C ends it. */
  private static final Duration OBSERVATION = Duration.ofMinutes(1);

  /** How long the check may take when nothing has failed. */
  private static final Duration BRIEF = Duration.ofSeconds(5);

  private final Program program;
  private final RunServices run;
  private final HealthGates gates;
  private final Optional<Duration> limit;
  private volatile Optional<FinalHealthCheck> begun = Optional.empty();
  private Optional<StatusProbe> ownStatus = Optional.empty();
  private Optional<Frame> first = Optional.empty();

  /** Without a {@code limit}, nothing is probed. */
  EndObservation(Program program, RunServices run, HealthGates gates, Optional<Duration> limit) {
    this.program = program;
    this.run = run;
    this.gates = gates;
    this.limit = limit;
  }

  /** The playbook's nodes and parameters are known in {@code top}. */
  void begin(Frame top) {
    ownStatus = StatusProbe.ofPlaybook(top);
    first = Optional.of(top);
  }

  /** {@code undone} is the top frame of an abort or a rollback that has completed. */
  void run(Optional<Frame> undone, Outcome outcome, RunFailure failure) {
    if (limit.isEmpty()) {
      return;
    }
    var cause = failure.diagnostic();
    boolean hasFailed = cause.filter(found -> found.code() != Code.INTERRUPTED).isPresent();
    var statuses = undone.map(this::statusProbes).orElseGet(() -> hasFailed ? inPlaceOfGates(failure) : List.of());
    var usual = hasFailed ? limit.get() : ObjectUtils.min(limit.get(), BRIEF);
    var check = new FinalHealthCheck(run, statuses.isEmpty() ? usual : OBSERVATION, program.atOnce());
    begun = Optional.of(check);
    if (!statuses.isEmpty()) {
      check.observe(statuses, gates);
    } else if (outcome == Outcome.SUCCEEDED) {
      // A server that dies after its own check needn't be noticed by those of the nodes behind it.
      check.reportFailing(gates.heldBefore(run.clock().now().minus(JUST_NOW)));
    } else if (failure.isRefused()) {
      // The rollback has changed nothing, but the run that it was to undo may have left an outage.
      first.filter(_ -> hasFailed).map(this::statusProbes).ifPresent(check::checkServing);
    } else if (cause.isPresent()) {
      // An operator who has interrupted the run waits for more probes only if that has left a server down.
      if (!hasFailed) {
        check.checkCluster(gates, program.bound(), FinalRecoveries.NONE, List.of(),
            run.ledger().state().isAnyDown() ? servingProbes() : List.of());
      } else {
        check.checkCluster(gates, program.bound(), FinalRecoveries.of(run, gates), gates.downProbes().stoppedProbes(),
            servingProbes());
      }
    }
  }

  /** For the failure prompt, within the same limit. */
  Outlook forPrompt() {
    return limit.map(time -> new FinalHealthCheck(run, time, program.atOnce()))
        .map(check -> check.forPrompt(gates.downProbes(), servingProbes()))
        .orElseGet(() -> Outlook.of(run.ledger().state().status(false)));
  }

  /** Those that can say whether the cluster serves. Before the first change, the run has not affected that. */
  private List<StatusProbe> servingProbes() {
    if (!run.ledger().state().hasSent(Place.ROOT)) {
      return List.of();
    }
    return ownStatus.map(own -> List.of(own.anew())).orElseGet(gates.downProbes()::statuses);
  }

  /** A resume can fail before it has made a check of the cluster that could be repeated. */
  private List<StatusProbe> inPlaceOfGates(RunFailure failure) {
    boolean isNeeded = gates.ofCluster().isEmpty() && !failure.isRefused() && run.ledger().state().hasSent(Place.ROOT);
    return isNeeded ? ownStatus.stream().toList() : List.of();
  }

  private List<StatusProbe> statusProbes(Frame frame) {
    if (ownStatus.isPresent()
        || frame.module().reachableFunctions().noneMatch(function -> function.marks().has(Mark.Kind.STATUS))) {
      return ownStatus.stream().toList();
    }
    return run.ledger().now()
        .map(history -> new Retrace(program.bound().program().unit().statements(), frame, history).statuses())
        .orElse(List.of());
  }

  /** Ends the probes, and returns whether they had begun. From any thread. */
  boolean cancel() {
    var check = begun;
    check.ifPresent(FinalHealthCheck::cancel);
    return check.isPresent();
  }
}

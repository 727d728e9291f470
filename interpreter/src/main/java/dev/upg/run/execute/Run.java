package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Acceptances;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Hosts;
import dev.upg.run.effect.LiveEffects;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Context;
import dev.upg.run.eval.Discovery;
import dev.upg.run.eval.DownNodes;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Globals;
import dev.upg.run.eval.Program;
import dev.upg.run.event.DownNow;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.RunKey;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One execution of a playbook. */
public final class Run implements Stoppable {
  private final RunServices run;
  private final Operator operator;
  private final Program program;
  private final Cluster cluster;
  private final Recording recording;
  /** Those of the store and the webhooks. They may differ on a resume, so they give the key only if the playbook has none. */
  private final Set<String> otherSecrets = new HashSet<>();
  private final Clock clock;
  private final Reporter reporter;
  private final Ledger ledger;
  private final Questions questions;
  private final Pause pause;
  private final WindowCheck window;
  private final RepeatPolicy repeats;
  private final Context context;
  private final ChangePermit permit;
  private final NodeFailures nodeFailures = new NodeFailures();
  private final Audit audit;
  private final RunFailure failure;
  private final EndObservation observation;
  /** Of a run that has succeeded or was aborted. */
  private Optional<Frame> top = Optional.empty();
  private Optional<RolledBackRun> rolledBack = Optional.empty();
  private List<RunEvent.Remarked> inheritedRemarks = List.of();

  public Run(Program program, Cluster cluster, Clock clock, EventListener listener, Operator operator,
      Recording recording) {
    this(program, cluster, clock, listener, operator, recording, Schedule.none());
  }

  public Run(Program program, Cluster cluster, Clock clock, EventListener listener, Operator operator,
      Recording recording, Schedule schedule) {
    this(program, cluster, clock, new Reporter(listener, clock), operator, recording, schedule);
  }

  private Run(Program program, Cluster cluster, Clock clock, Reporter events, Operator operator, Recording recording,
      Schedule schedule) {
    this.operator = operator;
    this.program = program;
    this.cluster = cluster;
    this.recording = recording;
    this.clock = clock;
    this.run = RunServices.of(new Hosts(cluster.connector(), program.bound().addresses(), program.bound().sudo(), true),
        clock, events, recording);
    this.reporter = run.reporter();
    this.ledger = run.ledger();
    this.questions = new Questions(run, operator);
    this.pause = new Pause(run, questions.harmful());
    this.window = new WindowCheck(run, pause, schedule);
    var gates = new HealthGates(run);
    this.permit = new ChangePermit(cluster.permission(), gates);
    this.audit = new Audit(run, program.bound(), questions);
    this.failure = new RunFailure(program.bound(), run, recording, cluster.practice().isEmpty(), permit, nodeFailures);
    this.observation = new EndObservation(program, run, gates, cluster.lastCheck());
    var executor = new Executor(program, run, questions, gates, new Loops(run, nodeFailures, pause, window),
        () -> failure.mayBeRefused() ? operator.onFailure().filter(FailurePolicy::retries) : operator.onFailure(),
        observation::forPrompt);
    this.repeats = executor.repeatPolicy();
    this.context = new Context(program, run, new LiveEffects(run, permit::mayChange, gates::target), executor);
  }

  /** Makes this run a rollback: it keeps that run's remarks, and closes it at the end. */
  public void rollsBack(RolledBackRun earlier, List<RunEvent.Remarked> remarks,
      Optional<RollbackRefusal> beforeChange) {
    rolledBack = Optional.of(earlier);
    inheritedRemarks = remarks;
    failure.refuseWith(beforeChange);
  }

  /** Once it has ended: whether it is a rollback that has failed before its first change. */
  public boolean isRefused() {
    return failure.isRefused();
  }

  /** Runs to the end; failures are told as events. Never throws for what a playbook or a host does. */
  public Outcome execute() {
    var title = program.bound().program().title();
    var start = clock.now();
    reporter.report(now -> new RunEvent.RunStarted(now, title, program.title().file().name(), cluster.practice()));
    run.stopping().entered(Thread.currentThread(), false);
    Outcome outcome;
    try {
      outcome = run();
      ledger.jobs().forgetAll(outcome != Outcome.SUCCEEDED);
    } catch (RuntimeException | Error bug) {
      // Whoever sits at the terminal needs the facts about the cluster more than ever.
      failure.report(
          Diagnostic.failed(Code.BUG, "This is a bug in upg: " + bug, program.title(), "while running this playbook"));
      end(Outcome.FAILED, start);
      throw bug;
    } finally {
      run.stopping().left(Thread.currentThread());
      // What interrupted the run mustn't reach its caller, who closes connections and the log.
      Thread.interrupted();
    }
    return end(outcome, start);
  }

  private Outcome run() {
    try {
      var frame = Globals.firstFrame(context);
      window.begin(program.title());
      ledger.results().unlock(ledger.results().key().or(this::key));
      ledger.state().accepted().forEach(finding -> reporter.report(now -> finding));
      inheritedRemarks
          .forEach(one -> ledger.notes().once(new Moment.Remark(one.at(), one.title(), one.text()), ledger));
      recording.instructions().givenUp().forEach((node, reason) -> ledger.giveUp(node, questions.operator(), reason,
          Optional.ofNullable(recording.history().givenUp().get(node)).map(Entry.GivenUp::notRestored)
              .orElse(List.of())));
      Discovery.complete(frame, recording.aborting()
          ? Discovery.Mode.KEEP_ONLY
          : ledger.state().hasSent(Place.ROOT) ? Discovery.Mode.KEEP : Discovery.Mode.PROBE).stream()
          .filter(found -> !found.origin().equals(Discovery.Origin.SERVER))
          .forEach(found -> say("found on " + found.withRoles()));
      observation.begin(frame);
      var interrupted = new InterruptedChanges(run, program, questions, recording.aborting());
      if (recording.instructions().isOnlyHarmful()) {
        new Undo(frame, questions, repeats).leaveHarmful(interrupted);
        return Outcome.STOPPED;
      }
      if (!recording.history().isEmpty()) {
        new ResumeStart(context, frame, recording, questions, repeats).run(interrupted,
            cluster.permission().predecessorMayBeAlive());
      }
      if (!recording.aborting()) {
        frame.inner().run(program.bound().program().unit().statements());
      }
      new Undo(frame, questions, repeats).run(recording.aborting() && !recording.instructions().keepsOpen());
      // The cluster is released after an abort, so nothing of this run may still be running there.
      if (recording.aborting()) {
        interrupted.settleUnreached();
      }
      requireComplete();
      if (!recording.aborting()) {
        new DownNodes(frame).requireReturned();
      }
      if (recording.instructions().keepsOpen()) {
        return Outcome.STOPPED;
      }
      // A rollback that is abandoned before its first change leaves the other run as it was.
      if (!recording.aborting() || ledger.state().hasSent(Place.ROOT)) {
        rolledBack.ifPresent(this::close);
      }
      top = Optional.of(frame);
      return recording.aborting() ? Outcome.ABORTED : Outcome.SUCCEEDED;
    } catch (Failure cause) {
      failure.report(cause);
      return Outcome.FAILED;
    } catch (Stopped stopped) {
      failure.report(nodeFailures.beside(window.stop().orElse(Diagnostic.failed(Code.INTERRUPTED,
          "The " + (recording.aborting() ? "abort" : "run") + " was stopped", program.title(), "did not finish"))));
      return recording.aborting() ? Outcome.FAILED : Outcome.STOPPED;
    }
  }

  /** Restores what the run that was rolled back still has set, under this run's lock and on its screen. */
  private void close(RolledBackRun earlier) {
    failure.refuseWith(Optional.empty());
    var aborts = new ArrayList<Run>();
    try {
      earlier.close((bound, journal) -> {
        var abort = new Run(new Program(bound, program.natives()),
            new Cluster(cluster.connector(), cluster.permission(), cluster.practice(), Optional.empty()), clock,
            reporter.to(event -> forward(event, journal.runName())), operator, journal, Schedule.none());
        otherSecrets.forEach(abort::mask);
        aborts.add(abort);
        return abort;
      }).ifPresent(cause -> {
        // A resume of the rollback passes its parameters on to that abort.
        throw Failure.of(cause)
            .withRemedies(aborts.stream().flatMap(abort -> abort.failure.remedies().stream()).toList());
      });
    } catch (IOException e) {
      throw Failure.of(Code.JOURNAL, "Can't close the run that was rolled back: " + e.getMessage(), program.title(),
          "did not finish");
    } catch (InterruptedException e) {
      throw new Stopped();
    }
    ledger.keep(now -> new Moment.Closed(now));
  }

  /** Reports an event from the abort of the run that this one has rolled back. */
  private void forward(RunEvent event, String earlier) {
    if (event instanceof RunEvent.Measured measured) {
      reporter.report(now -> new RunEvent.Measured(now, measured.name(), measured.title() + " in run " + earlier,
          measured.total(), measured.parts()));
    } else if (event instanceof RunEvent.Remarked remark) {
      ledger.notes().once(new Moment.Remark(remark.at(), remark.title(), remark.text()), ledger);
    } else if (isOfRestoring(event)) {
      reporter.report(now -> event);
    }
  }

  /** Whether an event is about the work of restoring, and not about the run as a whole. */
  public static boolean isOfRestoring(RunEvent event) {
    return switch (event) {
      case RunEvent.GivenUp node -> !node.notRestored().isEmpty();
      default -> !(event instanceof RunEvent.RunStarted || event instanceof RunEvent.RunResumed
          || event instanceof RunEvent.RunEnded || event instanceof RunEvent.Failed || event instanceof RunEvent.Decided
          || event instanceof RunEvent.Edited || event instanceof RunEvent.Accepted
          || event instanceof RunEvent.Measured);
    };
  }

  /** Whether it has changed nodes that its playbook's rollback can return. */
  public boolean canRollBack() {
    return !permit.clusterLost() && !recording.aborting() && !failure.needsFallback()
        && ledger.state().wayBack().filter(way -> way.obstacle().isEmpty()).isPresent();
  }

  /** When the cluster's downtime must end, if the playbook has limited it. */
  public Optional<Instant> deadline() {
    return ledger.notes().downtime().deadline();
  }

  /** From any thread. */
  public DownNow downNow() {
    return ledger.state().downNow();
  }

  /** Why it didn't succeed. */
  public Optional<Diagnostic> failure() {
    return failure.diagnostic();
  }

  /** For a key of the playbook's secrets whose derivation has begun. */
  public void unlock(RunKey key) {
    ledger.results().unlock(Optional.of(key));
  }

  /** A read-only run that nobody will resume saves no secret, so it needs none. */
  private Optional<RunKey> key() {
    return Stream.of(program.bound().secrets(), otherSecrets, program.bound().sudo().known())
        .filter(
            secrets -> !secrets.isEmpty() && !(recording.name().isEmpty() && program.bound().program().isReadOnly()))
        .findFirst().map(secrets -> new RunKey(secrets, ledger.state().opened()));
  }

  private void requireComplete() {
    if (ledger.state().isAnyNotRestored(Place.ROOT)) {
      throw Failure.of(Code.LEAVE_FAILED, "Some settings were not restored", program.title(),
          recording.aborting() ? "they are listed under `still set`" : "the playbook continued anyway");
    }
    var failedNodes = nodeFailures.and(List.of());
    if (!failedNodes.isEmpty()) {
      throw NodeFailures.failure(failedNodes);
    }
    if (ledger.hasPassedScope()) {
      throw Failure.of(Code.LEAVE_FAILED, "Temporary settings are still in place", program.title(),
          "their `with` block failed, and the playbook continued");
    }
    if (!recording.aborting() && !recording.history().isEmpty()) {
      audit.requireFinished(program.title());
    }
  }

  /** Reports something that happened outside the playbook. From any thread. */
  public void say(String text) {
    reporter.report(now -> new RunEvent.Said(now, Optional.empty(), text));
  }

  /** Masks a secret that isn't among the playbook's inputs. */
  public void mask(String secret) {
    otherSecrets.add(secret);
    reporter.keepSecrets(new Value.Secret(secret));
  }

  public String hideSecrets(String text) {
    return reporter.hideSecrets(text);
  }

  /** The last entry of this process, with secrets masked. */
  public Entry.Ended ended(Outcome outcome) {
    return failure.entry(outcome);
  }

  /** Whether a setting stays as the run has set it, because a node was given up. */
  public boolean hasAbandonedSettings() {
    return ledger.history().givenUp().values().stream().anyMatch(node -> !node.notRestored().isEmpty());
  }

  private Outcome end(Outcome outcome, Instant start) {
    var took = clock.since(start);
    if (outcome == Outcome.SUCCEEDED) {
      ledger.state().succeeded();
    }
    observation.run(recording.aborting() || rolledBack.isPresent() ? top : Optional.empty(), outcome, failure);
    var status = failure.status();
    if (!recording.aborting()) {
      Acceptances.unused(program.bound(), ledger.state().accepted().stream().map(RunEvent.Accepted::code).toList())
          .forEach(this::say);
    }
    audit.report(failure.diagnostic().isEmpty());
    reporter.report(now -> new RunEvent.RunEnded(now, outcome, took, status, ledger.state().status(false).nodes(),
        !ledger.state().hasSent(Place.ROOT), failure.waitingFor()));
    return outcome;
  }

  @Override
  public void stop(String by) {
    if (observation.cancel()) {
      return;
    }
    reporter.report(now -> new RunEvent.StopAsked(now, by));
    run.stopping().askToStop();
    ledger.write(now -> new Moment.Stopping(now, by));
  }

  /** Whether no node is begun from now on; what is being done goes on. From any thread. */
  public void pause(boolean wanted) {
    pause.want(wanted);
  }

  @Override
  public void stopNow(String by) {
    if (observation.cancel()) {
      return;
    }
    reporter.report(now -> new RunEvent.StopAsked(now, by));
    run.stopping().interrupt();
  }
}

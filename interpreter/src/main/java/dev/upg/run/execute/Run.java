package dev.upg.run.execute;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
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
import dev.upg.run.event.Cause;
import dev.upg.run.event.ClusterStatus.Option;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.history.NodeState;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Reason;
import dev.upg.run.journal.RunKey;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One execution of a playbook. */
public final class Run implements Stoppable {
  /** A check that is no older isn't asked again at the end. */
  private static final Duration JUST_NOW = Duration.ofSeconds(10);

  /** How long the last observation of an abort or a rollback may take. Ctrl-C ends it. */
  private static final Duration OBSERVATION = Duration.ofMinutes(1);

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
  private final HealthGates gates;
  private final ChangePermit permit;
  private final NodeFailures nodeFailures = new NodeFailures();
  private volatile Optional<Diagnostic> failure = Optional.empty();
  private volatile Optional<String> waitingFor = Optional.empty();
  private volatile List<Option> options = List.of();
  /** Of a run that has succeeded or was aborted. */
  private Optional<Frame> top = Optional.empty();
  private volatile Optional<FinalHealthCheck> lastCheck = Optional.empty();
  private Optional<RolledBackRun> rolledBack = Optional.empty();
  private volatile Optional<RollbackRefusal> refusal = Optional.empty();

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
    this.gates = new HealthGates(run);
    this.permit = new ChangePermit(cluster.permission(), gates);
    var executor = new Executor(program, run, questions, gates, new Loops(run, nodeFailures, pause, window),
        () -> mayBeRefused() ? operator.onFailure().filter(FailurePolicy::retries) : operator.onFailure());
    this.repeats = executor.repeatPolicy();
    this.context = new Context(program, run, new LiveEffects(run, permit::mayChange, gates::target), executor);
  }

  /** Makes this run a rollback: at its end, it closes that one. */
  public void rollsBack(RolledBackRun earlier, Optional<RollbackRefusal> beforeChange) {
    rolledBack = Optional.of(earlier);
    refusal = beforeChange;
  }

  private boolean mayBeRefused() {
    return refusal.isPresent() && !permit.wasAsked();
  }

  /** Once it has ended: whether it is a rollback that has failed before its first change. */
  public boolean isRefused() {
    return refusal.isPresent();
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
      failed(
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
      recording.instructions().givenUp().forEach((node, reason) -> ledger.giveUp(node, questions.operator(), reason,
          Optional.ofNullable(recording.history().givenUp().get(node)).map(Entry.GivenUp::notRestored)
              .orElse(List.of())));
      Discovery.complete(frame, recording.aborting()
          ? Discovery.Mode.KEEP_ONLY
          : ledger.state().hasSent(Place.ROOT) ? Discovery.Mode.KEEP : Discovery.Mode.PROBE).stream()
          .filter(found -> !found.source().isEmpty()).forEach(found -> say("found on " + found.withRoles()));
      var interrupted = new InterruptedChanges(run, program, questions, recording.aborting());
      if (recording.instructions().isOnlyHarmful()) {
        new Undo(frame, questions, repeats).leaveHarmful(interrupted);
        return Outcome.STOPPED;
      }
      if (!recording.history().isEmpty()) {
        resume(frame, interrupted);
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
      rolledBack.filter(any -> !recording.aborting() || ledger.state().hasSent(Place.ROOT)).ifPresent(this::close);
      top = Optional.of(frame);
      return recording.aborting() ? Outcome.ABORTED : Outcome.SUCCEEDED;
    } catch (Failure failure) {
      waitingFor = failure.unanswered().filter(any -> isAllElseWell(failure));
      var lost = program.bound().addresses().entrySet().stream()
          .filter(node -> ledger.jobs().isLost(node.getValue()) && !ledger.isGivenUp(node.getKey()))
          .map(Map.Entry::getKey).toList();
      // Several nodes that are unreachable at once are more likely cut off than dead.
      options = Stream
          .concat(failure.resumeOption().or(nodeFailures::option).stream(),
              lost.stream().filter(any -> lost.size() == 1).map(Option::givingUp))
          .toList();
      failed(nodeFailures.beside(failure.diagnostic()));
      return Outcome.FAILED;
    } catch (Stopped stopped) {
      failed(nodeFailures.beside(window.stop().orElse(Diagnostic.failed(Code.INTERRUPTED,
          "The " + (recording.aborting() ? "abort" : "run") + " was stopped", program.title(), "did not finish"))));
      return recording.aborting() ? Outcome.FAILED : Outcome.STOPPED;
    }
  }

  /** Restores what the run that was rolled back still has set, under this run's lock and on its screen. */
  private void close(RolledBackRun earlier) {
    refusal = Optional.empty();
    EventListener work = event -> {
      if (isOfRestoring(event)) {
        reporter.report(now -> event);
      }
    };
    try {
      earlier.close((bound, journal) -> {
        var abort = new Run(new Program(bound, program.natives()),
            new Cluster(cluster.connector(), cluster.permission(), cluster.practice(), Optional.empty()), clock,
            reporter.to(work), operator, journal, Schedule.none());
        otherSecrets.forEach(abort::mask);
        return abort;
      }).ifPresent(cause -> {
        throw Failure.of(cause);
      });
    } catch (IOException e) {
      throw Failure.of(Code.JOURNAL, "Can't close the run that was rolled back: " + e.getMessage(), program.title(),
          "did not finish");
    } catch (InterruptedException e) {
      throw new Stopped();
    }
    ledger.keep(now -> new Moment.Closed(now));
  }

  /** Whether an event is about the work of restoring, and not about the run as a whole. */
  public static boolean isOfRestoring(RunEvent event) {
    return switch (event) {
      case RunEvent.GivenUp node -> !node.notRestored().isEmpty();
      default -> !(event instanceof RunEvent.RunStarted || event instanceof RunEvent.RunResumed
          || event instanceof RunEvent.RunEnded || event instanceof RunEvent.Failed || event instanceof RunEvent.Decided
          || event instanceof RunEvent.Edited || event instanceof RunEvent.Accepted);
    };
  }

  /** Whether it has changed nodes that its playbook's rollback can return. */
  public boolean canRollBack() {
    return !permit.clusterLost() && !recording.aborting()
        && ledger.state().wayBack().filter(way -> way.obstacle().isEmpty()).isPresent();
  }

  /** Why it didn't succeed. */
  public Optional<Diagnostic> failure() {
    return failure;
  }

  private boolean isAllElseWell(Failure question) {
    return nodeFailures.and(List.of()).isEmpty() && !ledger.state().isAnyNotRestored(Place.ROOT)
        && question.bare().notes().stream().noneMatch(note -> note.name().equals("also"));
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
      audit().requireFinished(program.title());
    }
  }

  private Audit audit() {
    return new Audit(run, program.bound(), questions);
  }

  /** What earlier processes did is told again, and what they left unsettled is settled. */
  private void resume(Frame top, InterruptedChanges interrupted) {
    new Undo(top, questions, repeats).leaveHarmful(interrupted);
    var history = ledger.history();
    var asked = recording.aborting()
        ? Optional.<Place>empty()
        : history.lastHeld().filter(gate -> gate.itemNames().noneMatch(ledger::isGivenUp)).filter(this::mayBeTheLast)
            .filter(gate -> !hasNewChanges(gate, top));
    // Perhaps nothing comes after it that notices what has become of the cluster since.
    asked.ifPresent(gate -> ledger.settle(now -> new Entry.Dropped(now, gate, Reason.LAST_CHECK)));
    var nodes = ledger.state().loopNodes(false);
    var done = nodes.stream().filter(NodeState::isDone).map(NodeState::name).toList();
    var begun = nodes.stream().filter(NodeState::isUnfinished).map(NodeState::name).toList();
    reporter.report(now -> recording.instructions().keepsOpen()
        ? new RunEvent.Drifted(now, "Before the rollback: checking interrupted commands, and restoring settings")
        : new RunEvent.RunResumed(now, recording.aborting(), done, begun));
    // An abort reports only the versions that it finds at its end.
    if (!recording.aborting()) {
      recording.edits().forEach(text -> reporter.report(now -> new RunEvent.Drifted(now, text)));
      history.all(Entry.VersionSeen.class).forEach(
          seen -> reporter.report(now -> new RunEvent.VersionSeen(now, seen.node(), seen.before(), seen.after())));
    }
    history.all(Entry.Skipped.class)
        .forEach(skip -> skip.what().ifPresent(statement -> reporter.report(now -> new RunEvent.Decided(now,
            skip.key().itemName(), statement, RunEvent.Decision.SKIP, skip.why()))));

    if (!recording.aborting()) {
      new ReplacedMachines(run, program, questions).check();
    }
    interrupted.settle(cluster.permission().predecessorMayBeAlive());
    if (recording.aborting()) {
      return;
    }
    if (history.isRevised()) {
      new EditReview(top, questions).run();
    }
    repeats.requireRoom(List.of(Place.ROOT), program.title());
  }

  /** Whether all nodes are done but the one that a check is for, or that one's work was cut right after the check. */
  private boolean mayBeTheLast(Place gate) {
    var history = ledger.history();
    return history.isLeftAfter(gate)
        ? ledger.state().isAllDoneBut(gate.itemName().orElse(""))
        : gate.branch().isItem() && !history.isDone(gate.branch()) || ledger.state().isAllDoneBut("");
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
    var cause = failure.map(diagnostic -> Cause.of(diagnostic).masked(reporter::hideSecrets));
    var state = isRefused() ? Outcome.ABORTED : outcome;
    return new Entry.Ended(clock.now(), state.name().toLowerCase(Locale.ROOT), cause.map(Cause::title).orElse(""),
        cause, waitingFor, options);
  }

  /** Whether a setting stays as the run has set it, because a node was given up. */
  public boolean hasAbandonedSettings() {
    return ledger.history().givenUp().values().stream().anyMatch(node -> !node.notRestored().isEmpty());
  }

  private void failed(Diagnostic diagnostic) {
    if (!mayBeRefused() || waitingFor.isPresent() || diagnostic.code() == Code.INTERRUPTED) {
      refusal = Optional.empty();
    }
    failure = Optional.of(forReport(diagnostic));
    var facts = report().facts(diagnostic.code());
    var told = failure.get().withNotes(facts);
    reporter.report(now -> new RunEvent.Failed(now, Optional.empty(), told, facts, waitingFor.isPresent()));
  }

  /** Drops the unrestored settings, which are among the facts, and completes the commands in the help. */
  private Diagnostic forReport(Diagnostic diagnostic) {
    return new Diagnostic(diagnostic.severity(), diagnostic.code(), diagnostic.title(), diagnostic.at(),
        diagnostic.related(),
        diagnostic.notes().stream().filter(note -> !note.name().equals(Scopes.NOT_PUT_BACK))
            .map(note -> note.name().equals("help") ? new Note(note.name(), report().completed(note.text())) : note)
            .toList());
  }

  private FinalReport report() {
    return new FinalReport(program.bound(), ledger, recording, cluster.practice().isEmpty(), permit.clusterLost(),
        waitingFor, options, NodeFailures.names(nodeFailures.and(List.of())).toList(), refusal);
  }

  private Outcome end(Outcome outcome, Instant start) {
    var took = clock.since(start);
    if (outcome == Outcome.SUCCEEDED) {
      ledger.state().succeeded();
    }
    var observed = top
        .filter(any -> cluster.lastCheck().isPresent() && (recording.aborting() || rolledBack.isPresent()))
        .flatMap(this::statusProbe);
    lastCheck = cluster.lastCheck()
        .map(limit -> new FinalHealthCheck(run, observed.isPresent() ? OBSERVATION : limit, program.atOnce()));
    if (observed.isPresent()) {
      lastCheck.orElseThrow().observe(observed.get(), gates);
    } else if (outcome == Outcome.SUCCEEDED) {
      // A server that dies after its own check needn't be noticed by those of the nodes behind it.
      lastCheck.ifPresent(check -> check.reportFailing(gates.heldBefore(clock.now().minus(JUST_NOW))));
    } else if (failure.isPresent() && !isRefused()) {
      // An operator who has interrupted the run is not kept waiting for more probes.
      var recoveries = failure.get().code() == Code.INTERRUPTED ? FinalRecoveries.NONE : FinalRecoveries.of(run, gates);
      lastCheck.ifPresent(check -> check.checkCluster(gates, program.bound(), recoveries));
    }
    var status = failure.map(Diagnostic::code).map(report()::status);
    Acceptances.unused(program.bound(), ledger.state().accepted().stream().map(RunEvent.Accepted::code).toList())
        .stream()
        .filter(any -> !recording.aborting()).forEach(this::say);
    audit().report(failure.isEmpty());
    reporter.report(now -> new RunEvent.RunEnded(now, outcome, took, status, ledger.state().status(false).nodes(),
        !ledger.state().hasSent(Place.ROOT), waitingFor));
    return outcome;
  }

  private Optional<StatusProbe> statusProbe(Frame frame) {
    return StatusProbe.ofPlaybook(frame).or(() -> ledger.now()
        .filter(any -> frame.module().reachableFunctions().anyMatch(function -> function.marks().has(Mark.Kind.STATUS)))
        .flatMap(history -> new Retrace(program.bound().program().unit().statements(), frame, history).status()));
  }

  @Override
  public void stop(String by) {
    if (lastCheck.isPresent()) {
      lastCheck.get().cancel();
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
    if (lastCheck.isPresent()) {
      lastCheck.get().cancel();
      return;
    }
    reporter.report(now -> new RunEvent.StopAsked(now, by));
    run.stopping().interrupt();
  }

  /** Whether an edit has added a change to a finished item around a check. The way back to the check would run it. */
  private boolean hasNewChanges(Place check, Frame top) {
    var history = ledger.history();
    return history.isRevised() && check.items().stream().filter(history::isDone).findFirst()
        .filter(item -> new Retrace(top).changes().keySet().stream()
            .anyMatch(key -> key.isUnder(item) && history.intent(key).isEmpty()))
        .isPresent();
  }
}

package dev.upg.run.session;

import dev.upg.language.source.FileErrors;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.machines.clock.Clock;
import dev.upg.machines.host.Connector;
import dev.upg.run.bind.Bound;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.eval.Program;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.Run;
import dev.upg.run.journal.GivenAnswer;
import dev.upg.run.journal.HeldJournal;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunRecord;
import dev.upg.run.plan.Planning;
import dev.upg.run.worstcase.WorstCase;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A run, a resume or an abort, from the bound program to its end: checks what has changed, opens the journal, takes the lock, executes. */
public final class RunSession {
  /** Nobody is to wait longer for the end of a run that has failed. */
  private static final Duration LAST_LOOK = Duration.ofSeconds(5);

  private final RunRequest request;
  private final Bound bound;
  private final Optional<Continuation> continuation;
  private final Map<String, NativeFunction> natives;
  private final Supplier<Connector> connect;
  private final Function<JournalFile, Journal> writer;
  private final Clock clock;
  private final FrontEnd front;

  /**
   * @param connect makes a connector, which the session closes
   * @param writer what entries go through on their way to the journal's file
   */
  public RunSession(RunRequest request, Map<String, NativeFunction> natives, Supplier<Connector> connect,
      Function<JournalFile, Journal> writer, Clock clock, FrontEnd front) {
    this.request = request;
    this.bound = request.bound();
    this.continuation = request.continuation();
    this.natives = natives;
    this.connect = connect;
    this.writer = writer;
    this.clock = clock;
    this.front = front;
  }

  public RunResult execute() {
    var mismatch = request.plan().flatMap(this::planAgain);
    if (mismatch.isPresent()) {
      front.error(mismatch.get());
      return RunResult.REFUSED;
    }
    try {
      if (!isApproved("The playbook or its inputs changed since the run started", differences(),
          "Undo the changes, or continue anyway with `--accept-changes`.")) {
        return RunResult.REFUSED;
      }
      // This comes before the journal is opened: reading that one would release its file lock.
      var halfDone = halfDone();
      try (var journal = journal(); var connector = connect.get()) {
        return lockAndRun(journal, connector, halfDone);
      }
    } catch (InterruptedException e) {
      return RunResult.STOPPED;
    } catch (HeldJournal e) {
      front.error(e.advice());
      return RunResult.HELD;
    } catch (IOException e) {
      front.error("Can't write the run's journal and log in `" + request.directory().resolve(".upg").toAbsolutePath()
          + "`: " + FileErrors.reason(e) + "\nupg: Run upg from a writable directory.");
      return RunResult.REFUSED;
    }
  }

  private RunResult lockAndRun(RunJournal journal, Connector connector, List<RunRecord> halfDone) throws IOException {
    if (!front.canConfirm() && !journal.recording().aborting()) {
      // That is better known now than when the first nodes are done.
      OpenQuestions.warning(bound, natives, journal.record().answers()).ifPresent(front::hint);
    }
    var status = new RunStatus();
    var me = ClusterHold.holder(bound.program().title(), journal, clock.now());
    ClusterHold hold;
    try {
      hold = new ClusterLockRequest(front, new LockNodes(request, connector), me, status, front::stop)
          .enter(request.takeOver(), halfDone, clock.now());
      if (!isStillWanted(hold, journal)) {
        journal.refused();
        return RunResult.REFUSED;
      }
    } catch (ClusterLockRequest.Refused e) {
      journal.refused();
      return e.result();
    } catch (InterruptedException e) {
      journal.refused();
      return RunResult.STOPPED;
    }
    try (var observer = front.observe(journal.folder())) {
      return run(journal, new Cluster(connector, hold, request.practice(), Optional.of(LAST_LOOK)), status, observer);
    } finally {
      hold.end(journal.record(), journal.changedNodes());
    }
  }

  private RunResult run(RunJournal journal, Cluster cluster, RunStatus status, FrontEnd.Observer observer)
      throws IOException {
    TakenOver.end(journal.folder());
    journal.began(clock.now());
    observer.started(journal.how());
    var run = new Run(new Program(bound, natives), cluster, clock, event -> {
      status.on(event);
      observer.on(event);
    }, observer.operator(), journal.recording());
    if (!front.attach(run)) {
      return RunResult.STOPPED;
    }
    var outcome = observer.execute(run);
    try {
      journal.end(outcome, run.why(), clock.now());
    } catch (IOException e) {
      front.error("Can't write the run's result to its journal: " + FileErrors.reason(e)
          + "\nupg: The summary above is correct, but `upg show` will be out of date.");
    }
    observer.ended();
    return switch (outcome) {
      case SUCCEEDED -> RunResult.SUCCEEDED;
      case ABORTED -> RunResult.ABORTED;
      case FAILED -> RunResult.FAILED;
      case STOPPED -> RunResult.STOPPED;
    };
  }

  /** @return why the run can't do now what was planned; empty when it can */
  private Optional<String> planAgain(PlanFile plan) {
    try (var connector = connect.get()) {
      var planning = new Planning(new Program(bound, natives), connector, clock, event -> {});
      if (!front.attach(planning)) {
        return Optional.of("Stopped before the run started. Nothing was changed.");
      }
      var now = planning.execute();
      if (now.failure().isPresent()) {
        front.show(List.of(now.failure().get()));
        return Optional.of("The run would fail, so it was not started. Nothing was changed.");
      }
      var differences = plan.differences(bound, now.plan());
      return differences.isEmpty()
          ? Optional.empty()
          : Optional.of("The cluster or the inputs changed since the plan was made:\n  "
              + String.join("\n  ", differences) + "\nupg: Run `upg plan` again.");
    }
  }

  /** A practice cluster is new, and a resume takes on what its own run has left. */
  private List<RunRecord> halfDone() throws IOException {
    return continuation.isPresent() || request.practice().isPresent() ? List.of() : new HalfDoneRuns(request).find();
  }

  private RunJournal journal() throws IOException {
    if (continuation.isEmpty()) {
      return RunJournal.begin(request, writer, clock.now());
    }
    var accepted = AcceptedChanges.of(continuation.get(), bound, request.directory().resolve(request.playbook()),
        clock.now());
    return RunJournal.resume(continuation.get(), accepted, writer);
  }

  /** Of files whose changes are accepted, the run itself tells each changed statement. */
  private List<String> differences() {
    return continuation.map(going -> going.differences(bound).stream().filter(line -> !going.acceptChanges() || !line
        .startsWith(RunIdentity.FILE)).toList()).orElse(List.of());
  }

  /** What other runs did to the nodes of a run that is continued; an abort that has nothing to restore can't undo it. */
  private boolean isStillWanted(ClusterHold hold, RunJournal journal) throws IOException, InterruptedException {
    var record = journal.record();
    if (continuation.isEmpty() || continuation.get().aborting() && record.scopes().isEmpty() && record.cut()
        .isEmpty()) {
      return true;
    }
    var later = LaterChanges.of(hold.lastChanges(), record, clock.now());
    boolean isWanted = false;
    try {
      isWanted = isApproved("Other runs changed this cluster after run " + record.folder().name()
          + " started", LaterChanges.told(later),
          "Continuing may undo their changes. "
              + "Review them with `upg show`, then continue anyway with `--accept-changes`.");
    } finally {
      if (!isWanted) {
        hold.endUnused(record, later.keySet());
      }
    }
    return isWanted;
  }

  /**
   * Whether to continue although something has changed: {@code --accept-changes} or the operator decides. The changes are shown either way.
   *
   * @param title what kind of changes they are
   * @param remedy what to do about them; for those whom nobody can ask
   */
  private boolean isApproved(String title, List<String> changes, String remedy) throws InterruptedException {
    if (changes.isEmpty()) {
      return true;
    }
    var told = title + ":\n  " + String.join("\n  ", changes);
    if (continuation.filter(Continuation::acceptChanges).isPresent()) {
      front.hint(told);
      return true;
    }
    try {
      return front.person().confirm(told + "\nContinue anyway?");
    } catch (Confirmation.CannotAsk e) {
      front.error(told + "\nupg: " + remedy);
      return false;
    }
  }

  /** The questions at which a run stops when nobody is there to answer them. */
  private static final class OpenQuestions {
    private OpenQuestions() {}

    /**
     * @param answers that earlier processes of the run were given: these questions aren't asked again
     * @return what to say before anything is touched; empty when there are none
     */
    static Optional<String> warning(Bound bound, Map<String, NativeFunction> natives, List<GivenAnswer> answers) {
      if (RunIdentity.files(bound).values().stream().noneMatch(text -> text.contains("confirm"))) {
        return Optional.empty();
      }
      var answered = answers.stream().filter(GivenAnswer::yes).map(GivenAnswer::question).collect(Collectors.toSet());
      var open = WorstCase.of(bound, natives).questions().stream()
          .filter(question -> !answered.contains(text(question)))
          .map(question -> "  " + question.span().file().name() + ":" + question.span().line() + ": " + text(question))
          .toList();
      return open.isEmpty()
          ? Optional.empty()
          : Optional.of("There is no terminal for confirmation prompts. The run will stop if it reaches "
              + (open.size() == 1 ? "this one" : "one of these") + ":\n" + String.join("\n", open)
              + "\nRun upg in a terminal, or pass `--yes` to confirm in advance.");
    }

    private static String text(Statement.Confirm question) {
      var message = question.message();
      return message instanceof Expression.Template template && template.constant().isPresent()
          ? template.constant().get()
          : message.span().text().replaceAll("^\"+|\"+$", "").strip();
    }
  }
}

package dev.upg.run.session;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.source.FileErrors;
import dev.upg.run.bind.Bound;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Run;
import dev.upg.run.execute.Schedule;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.HeldJournal;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.RunKey;
import dev.upg.run.journal.StoreException;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.Holder;
import dev.upg.run.lock.LockNode;
import dev.upg.run.lock.Takeovers;
import dev.upg.run.plan.Planning;
import dev.upg.run.state.StateRemarks;
import dev.upg.run.store.StoreJournal;
import dev.upg.run.worstcase.WorstCase;
import dev.upg.transport.host.Connector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** A run, a resume or an abort, from the bound program to its end: checks what has changed, opens the journal, takes the lock, executes. */
public final class RunSession {
  /** The longest check after a failure. It outlasts a few queries that time out on a dead server. */
  private static final Duration LAST_LOOK = Duration.ofSeconds(20);

  private final RunRequest request;
  private final Bound bound;
  private final Optional<Continuation> continuation;
  private final Map<String, NativeFunction> natives;
  private final Supplier<Connector> connect;
  private final Function<Journal, Journal> writer;
  private final Clock clock;
  private final FrontEnd front;
  private final AmbiguousEdits ambiguous;
  private final ChangeReview review;
  /** Present if earlier processes have used it. It is derived while this one prepares. */
  private final Optional<RunKey> key;

  /**
   * @param connect makes a connector, which the session closes
   * @param writer what entries go through on their way to the journal's file
   */
  public RunSession(RunRequest request, Map<String, NativeFunction> natives, Supplier<Connector> connect,
      Function<Journal, Journal> writer, Clock clock, FrontEnd front) {
    this.request = request;
    this.bound = request.bound();
    this.continuation = request.continuation();
    this.natives = natives;
    this.connect = connect;
    this.writer = writer;
    this.clock = clock;
    this.front = front;
    this.ambiguous = new AmbiguousEdits(front);
    this.review = new ChangeReview(request, front, clock);
    this.key = continuation.map(Continuation::contents)
        .filter(journal -> !bound.secrets().isEmpty() && journal.entries().stream().anyMatch(RunKey::isUsedBy))
        .map(journal -> new RunKey(bound.secrets(), Optional.of(journal.opened())));
  }

  public RunResult execute() {
    try {
      if (continuation.isEmpty()) {
        requireWholeLoops();
      }
      if (request.plan().isPresent()) {
        front.activity("Comparing the cluster with the plan");
        requireSamePlan(request.plan().get());
      }
      if (continuation.filter(run -> run.record().state() == RunRecord.State.SUCCEEDED).isPresent()) {
        return alreadySucceeded(continuation.get());
      }
      if (continuation.filter(run -> run.record().state() == RunRecord.State.ABORTED).isPresent()) {
        front.hint("Run " + continuation.get().folder().name() + " was aborted already.");
        return continuation.get().aborting() ? RunResult.ABORTED : RunResult.REFUSED;
      }
      front.activity("Checking the inputs and earlier runs");
      var earlier = continuation.map(run -> run.contents().entries()).orElse(List.of());
      var closed = schedule(earlier).refusal(clock.now(), earlier);
      if (closed.isPresent()) {
        throw new Refused(closed.get());
      }
      key.ifPresent(RunKey::prepare);
      review.requireSameInputs();
      requireSameRun();
      // This comes before the journal is opened: reading that one would release its file lock.
      var halfDone = halfDone();
      try (var journal = journal(); var connector = connect.get()) {
        return lockAndRun(journal, connector, halfDone);
      }
    } catch (InterruptedException e) {
      return RunResult.STOPPED;
    } catch (Refused e) {
      Optional.ofNullable(e.getMessage()).ifPresent(front::error);
      return e.result;
    } catch (HeldJournal e) {
      front.error(e.advice());
      return RunResult.HELD;
    } catch (StoreException e) {
      front.show(List.of(e.diagnostic()));
      return RunResult.REFUSED;
    } catch (IOException e) {
      front.error("Can't write the run's journal and log in `" + request.directory().resolve(".upg").toAbsolutePath()
          + "`: " + FileErrors.reason(e) + "\nupg: Run upg from a writable directory.");
      return RunResult.REFUSED;
    }
  }

  private void requireWholeLoops() throws Refused {
    var skipped = WorstCase.skippedByLimit(bound, natives, request.givenUp());
    if (!skipped.isEmpty()) {
      front.show(skipped);
      throw new Refused(RunResult.REFUSED);
    }
  }

  /** A rollback is made for the nodes that its run had changed when it was planned. */
  private void requireSameRun() throws IOException {
    var undone = request.rollsBack().map(RolledBack::run);
    if (undone.isPresent() && (undone.get().folder().isHeld()
        || undone.get().folder().contents().entries().size() != undone.get().contents().entries().size())) {
      throw undone.get().folder().held();
    }
  }

  /** Settings can be restored at any time. */
  private Schedule schedule(List<Entry> earlier) {
    return continuation.filter(Continuation::aborting).isPresent()
        ? Schedule.none()
        : new Schedule(earlier, request.facts());
  }

  /** A job that is retried after its run succeeded has nothing to do, unless it asks for something else. */
  private RunResult alreadySucceeded(Continuation run) throws Refused {
    var differences = run.differences(bound);
    if (differences.isEmpty()) {
      front.hint("Run " + run.folder().name() + " already succeeded. Nothing to do.");
      return RunResult.SUCCEEDED;
    }
    throw new Refused("Run " + run.folder().name() + " of this rollout already succeeded, but with other inputs:\n  "
        + String.join("\n  ", differences) + "\nupg: To start a new run, pass another `--rollout`.");
  }

  private RunResult lockAndRun(RunJournal journal, Connector connector, List<RunRecord> halfDone)
      throws IOException, InterruptedException, Refused {
    if (!front.canConfirm() && !journal.recording().aborting()) {
      // That is better known now than when the first nodes are done.
      OpenQuestions.warning(bound, natives, journal.earlier().answers(), front.approved()).ifPresent(front::hint);
    }
    continuation.ifPresent(any -> front.progress("Connecting to the nodes…"));
    front.activity("Connecting to " + Names.of(new TreeSet<>(bound.addresses().keySet())));
    var status = new RunStatus();
    var me = ClusterHold.holder(bound.program().title(), journal, clock.now())
        .with(RollbackOffers.atStart(request.facts(), request.rollsBack().isPresent()));
    var nodes = new LockNodes(request, connector);
    var fencing = journal.file() instanceof StoreJournal stored
        ? Optional.of(new StoreFencing(stored, journal.folder(), nodes.targets(), front))
        : Optional.<StoreFencing>empty();
    boolean resumesStored = fencing.isPresent() && continuation.isPresent();
    ClusterHold hold;
    try {
      // An abort restores what it can without sudo.
      var sudo = journal.recording().aborting()
          ? Optional.<Diagnostic>empty()
          : SudoCheck.of(bound, connector, request.givenUp());
      if (sudo.isPresent()) {
        front.show(List.of(sudo.get()));
        throw new Refused(RunResult.REFUSED);
      }
      if (resumesStored) {
        requireSameCluster(fencing.get(), journal.earlier());
      }
      var borrowed = new BorrowedLock(journal.folder(), me, request.store(), lender -> replace(lender, me, nodes));
      var lock = new ClusterLockRequest(front, borrowed, nodes, me, status, request, fencing,
          CopyOnNodes.of(request, journal, nodes));
      if (!request.isReadOnly()) {
        front.activity("Locking " + Names.of(nodes.targets().all().stream().map(LockNode::name).distinct().toList()));
      }
      hold = request.isReadOnly()
          ? lock.enterWithoutLock()
          : lock.enter(halfDone, clock.now());
      if (resumesStored) {
        journal = recover(journal, fencing.get(), hold);
        if (!journal.earlier().state().canGoOn()) {
          return endedDuringOutage(journal, hold);
        }
      }
      front.activity("Checking the nodes for changes by other runs");
      review.requireStillWanted(hold, journal);
    } catch (Refused | InterruptedException e) {
      journal.refused();
      throw e;
    }
    try (var observer = front.observe(journal.folder())) {
      // A read-only run has just checked the cluster, and changed nothing since.
      var lastLook = request.isReadOnly() ? Optional.<Duration>empty() : Optional.of(LAST_LOOK);
      return run(journal, new Cluster(connector, hold, request.practice(), lastLook), status, observer, hold);
    } finally {
      hold.end(journal.record(), front);
    }
  }

  /** The original of a copy must not go on, and its locks on nodes that this run doesn't reach no longer count. */
  private void replace(Holder lender, Holder me, LockNodes nodes) {
    if (request.original().equals(Optional.of(lender.run()))) {
      Takeovers.record(nodes.ofCluster(), lender.run(), me);
      ClusterLock.release(lender, nodes.targets(), List.of(), false);
    }
  }

  /** On another machine, the same host names may lead to another cluster. An unfinished run has left its lock on the right one. */
  private void requireSameCluster(StoreFencing fencing, RunRecord record) throws InterruptedException, Refused {
    if (!fencing.inspectLocks() && record.isHalfDone() && !TakenOver.isSaid(record.folder())) {
      review.require("These nodes don't have the lock of run " + record.folder().name(),
          List.of("they may belong to another cluster, the lock was removed, or the store has lost the end of the run"),
          "Check the inventory, the SSH configuration and the nodes, then continue anyway with `--accept-changes`.");
    }
  }

  /** Completes a stored journal from the nodes. If it still lacks entries, the operator has to accept that. */
  private RunJournal recover(RunJournal journal, StoreFencing fencing, ClusterHold hold)
      throws IOException, InterruptedException, Refused {
    try {
      var before = continuation.orElseThrow();
      var now = fencing.recover() ? before.readAgain() : before;
      review.require("The journal in the store may be incomplete", fencing.missingEntries().stream().toList(),
          "A failover or a restored backup can cause this, and completed commands may run again.\n"
              + "upg: Check the nodes, then continue anyway with `--accept-changes`.");
      return RunJournal.resume(now, journal.file(), request.facts(), accepted(now), writer);
    } catch (Throwable e) {
      hold.endUnused(journal.earlier(), Set.of());
      throw e;
    }
  }

  private RunResult endedDuringOutage(RunJournal journal, ClusterHold hold) throws IOException {
    hold.end(journal.earlier(), front);
    boolean succeeded = journal.earlier().state() == RunRecord.State.SUCCEEDED;
    front.hint("Run " + journal.folder().name() + (succeeded ? " succeeded" : " was aborted")
        + " while the store was unavailable. The store is now up to date.");
    return succeeded ? RunResult.SUCCEEDED : journal.recording().aborting() ? RunResult.ABORTED : RunResult.REFUSED;
  }

  private RunResult run(RunJournal journal, Cluster cluster, RunStatus status, FrontEnd.Observer observer,
      ClusterHold hold) throws IOException {
    var fencing = hold.fencing();
    front.activity(journal.recording().aborting() ? "Restoring settings" : "Running " + bound.program().title());
    TakenOver.end(journal.folder());
    try {
      journal.began(clock.now());
    } catch (StoreException e) {
      throw e.beforeStart();
    }
    hold.copy().update();
    observer.started(journal.how());
    request.workingDirectory().notice().ifPresent(front::hint);
    var ordered = continuation.map(earlier -> earlier.inOrder(bound)).orElse(bound);
    if (!ordered.groups().equals(bound.groups())) {
      front.hint("The run keeps the order of nodes that it started with.");
    }
    var run = new Run(new Program(ordered, natives).after(request.earlierNotes(Optional.of(journal.folder().name()))),
        cluster, clock, event -> {
          if (event instanceof RunEvent.RunEnded) {
            fencing.ifPresent(StoreFencing::detach);
          }
          status.on(event);
          observer.on(event);
        }, observer.operator(), hold.copy().following(journal.recording()),
        schedule(journal.recording().history().all(Entry.class).toList()));
    key.ifPresent(run::unlock);
    request.rollsBack()
        .ifPresent(undone -> run.rollsBack(abort -> undone.close(
            (original, recording) -> abort.apply(original.correctedBy(request.bound()), recording), clock, ambiguous,
            new LockNodes(request, undone.bound(), Optional.of(undone.run()), cluster.connector())),
            StateRemarks.without(undone.run().record().remarks(), undone.run().contents().entries()),
            undone.refusal()));
    if (!front.attach(run)) {
      return RunResult.STOPPED;
    }
    request.store().secrets().forEach(run::mask);
    fencing.ifPresent(stored -> stored.attach(run));
    var outcome = observer.execute(run);
    front.activity("Closing the journal and the connections");
    try {
      // All else is as the killed process has left it, so the run still counts as died.
      if (!journal.recording().instructions().isOnlyHarmful()) {
        journal.recording().journal().keep(run.ended(outcome));
      }
      if (outcome == RunEvent.Outcome.SUCCEEDED && request.rollsBack().isPresent()) {
        request.rollsBack().get().returned(journal.folder().name(), bound.limit().orElse(bound.addresses().keySet()),
            request.store());
      }
    } catch (IOException e) {
      front.error("Can't write the run's result to its journal: " + FileErrors.reason(e)
          + (e instanceof StoreException
              ? ""
              : "\nupg: The summary above is correct, but `upg show` will be out of date."));
    }
    observer.ended();
    return switch (outcome) {
      case SUCCEEDED -> RunResult.SUCCEEDED;
      case ABORTED -> run.hasAbandonedSettings() ? RunResult.PARTLY_RESTORED : RunResult.ABORTED;
      case FAILED -> run.isRefused() ? RunResult.REFUSED : RunResult.FAILED;
      case STOPPED -> RunResult.STOPPED;
    };
  }

  /** Plans again, to check that the run can do now what was planned. */
  private void requireSamePlan(PlanFile plan) throws Refused {
    try (var connector = connect.get()) {
      var planning = new Planning(new Program(bound, natives).after(request.earlierNotes(Optional.empty())), connector,
          clock, event -> {});
      RunRequest.givenUp(request.facts()).forEach(planning::giveUp);
      front.credentials().forEach(planning::mask);
      request.store().secrets().forEach(planning::mask);
      var stopped = "Stopped before the run started. Nothing was changed.";
      if (!front.attach(planning)) {
        throw new Refused(stopped);
      }
      var now = planning.execute();
      if (now.wasStopped()) {
        throw new Refused(stopped);
      }
      if (now.failure().isPresent()) {
        front.show(List.of(now.failure().get()));
        throw new Refused("The run would fail, so it was not started. Nothing was changed.");
      }
      var differences = plan.differences(bound, now.plan());
      if (!differences.isEmpty()) {
        throw new Refused("The cluster or the inputs changed since the plan was made:\n  "
            + String.join("\n  ", differences) + "\nupg: Run `upg plan` again.");
      }
    }
  }

  /** A practice cluster is new, a read-only run is in nobody's way, and a resume takes on what its own run has left. */
  private List<RunRecord> halfDone() throws IOException {
    return continuation.isPresent() || request.practice().isPresent() || request.isReadOnly()
        ? List.of()
        : new HalfDoneRuns(request).find();
  }

  private RunJournal journal() throws IOException, Refused, InterruptedException {
    if (continuation.isEmpty()) {
      return RunJournal.begin(request, writer, clock.now());
    }
    var run = continuation.get();
    var accepted = accepted(run);
    return RunJournal.resume(run, run.folder().resume(run.contents()), request.facts(), accepted, writer);
  }

  private Optional<AcceptedChanges> accepted(Continuation run) throws Refused, InterruptedException {
    return AcceptedChanges.of(run, bound, request.facts(), request.directory().resolve(request.playbook()), clock.now(),
        ambiguous);
  }
}

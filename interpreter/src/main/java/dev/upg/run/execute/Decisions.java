package dev.upg.run.execute;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Show;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Program;
import dev.upg.run.event.Cause;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.NodeState;
import dev.upg.run.journal.Place;
import dev.upg.run.state.AcceptOffers.Offer;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Position;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets the person at the terminal decide what becomes of a statement that failed: the innermost one of the playbook itself.
 *
 * <p>Nobody is asked where the playbook has said what is to happen: in a {@code try} with a {@code rescue}, in a loop that
 * goes on after failures, by {@code confirm}; nor while something is put back. A {@code fail} is asked about with what is
 * around it, which may look again. A failed guard first ends every {@code with} around it, and any other failure those that are harmful.
 */
final class Decisions {
  /** Trying again can't help. */
  private static final Set<Code> FINAL = Set.of(Code.JOURNAL, Code.CLUSTER_LOST, Code.BUG);
  /** What failed is tried again after so long when nobody is asked. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

  private final ReentrantLock deciding = new ReentrantLock();
  private final Set<String> rebooted = ConcurrentHashMap.newKeySet();

  private final RunServices run;
  private final Ledger ledger;
  private final Program program;
  private final Questions questions;
  private final Supplier<Optional<FailurePolicy>> policy;
  private final Supplier<Outlook> outlook;

  Decisions(RunServices run, Program program, Questions questions, Supplier<Optional<FailurePolicy>> policy,
      Supplier<Outlook> outlook) {
    this.run = run;
    this.ledger = run.ledger();
    this.program = program;
    this.questions = questions;
    this.policy = policy;
    this.outlook = outlook;
  }

  Optional<Value> run(Statement statement, Frame frame, Supplier<Optional<Value>> once) {
    if (ledger.isSkipped(frame.position())) {
      return Optional.empty();
    }
    boolean again = false;
    while (true) {
      try {
        if (again) {
          tryAgain(frame, frame.place());
        }
        return once.get();
      } catch (Failure failure) {
        if (isRetriedAfterReboot(frame, failure)) {
          again = true;
          continue;
        }
        if (!isAsked(statement, frame, failure)) {
          throw failure;
        }
        if (questions.harmful().isHeld()) {
          failure.reportBeforeRestoring(run.reporter(), frame.node());
        }
        var repeated = questions.harmful().outermost().orElse(frame.place());
        questions.harmful().leaveFor(true, () -> {
          if (isRetried(statement, frame, failure)) {
            tryAgain(frame, repeated);
          }
        });
        if (!isRetried(statement, frame, failure)) {
          return Optional.empty();
        }
        again = true;
      }
    }
  }

  /** A retry repeats the checks that the command relied on. A node gets one, because the command may have caused the reboot. */
  private boolean isRetriedAfterReboot(Frame frame, Failure failure) {
    var node = failure.rebootedNode();
    if (node.isEmpty() || !isOwn(frame) || run.stopping().isStopAsked() || !rebooted.add(node.get())) {
      return false;
    }
    run.reporter().report(now -> new RunEvent.Said(now, node,
        "The machine rebooted during the command, which is safe to repeat. Retrying"));
    return true;
  }

  private static boolean isOwn(Frame frame) {
    return frame.attended() && !frame.looks() && frame.position().recorded() && !frame.shielded()
        && frame.isInPlaybook();
  }

  private boolean isAsked(Statement statement, Frame frame, Failure failure) {
    boolean isOpen = !failure.isDecided() && !FINAL.contains(failure.bare().code())
        && frame.guards().stream().noneMatch(failure::isOf)
        && (!failure.isGuard() || ((statement instanceof Statement.Guard || ledger.state().hasEntered(frame.place()))
            && !ledger.state().isInScopedBlock(frame.place())));
    boolean saysItself = statement instanceof Statement.Fail || statement instanceof Statement.Confirm;
    return isOwn(frame) && isOpen && !saysItself && policy.get().isPresent() && !run.stopping().isStopAsked()
        && failure.goneNode().isEmpty()
        && !frame.cancelled().getAsBoolean();
  }

  /**
   * Asks what becomes of a failed statement, and records that. Returns false if it is skipped.
   *
   * @throws Failure if the run is to stop
   */
  private boolean isRetried(Statement statement, Frame frame, Failure failure) {
    var diagnostic = failure.diagnostic();
    var node = failure.node().or(frame::node);
    var known = node.flatMap(name -> program.bound().nodes().filter(one -> one.name().equals(name)).findFirst());
    boolean isLost = known.map(program.bound()::address).filter(ledger.jobs()::isLost).isPresent();
    boolean needsFallback = isLost && node.flatMap(ledger.notes().downtime()::fallbackWithout).isPresent();
    var found = outlook.get();
    var offer = ledger.notes().offers().of(diagnostic);
    var told = ledger.recording().naming(offer.map(one -> one.removeFrom(diagnostic)).orElse(diagnostic));
    var matter = new FailurePolicy.Matter(told, known,
        canSkip(statement, frame, failure),
        isLost && !needsFallback, offer.filter(Offer::isEnough).map(Offer::codes).orElse(List.of()),
        ledger.recording().resumeOptions(), failure.options(),
        ledger.state().wayBack().map(way -> way.needing(unreachable())), found.status(),
        ledger.state().downNow().staysDown(), ledger.state().files(),
        found.stopped());
    var deadline = ledger.notes().downtime().deadline()
        .filter(_ -> !needsFallback && matter.wayBack().filter(way -> way.obstacle().isEmpty()).isPresent());
    var decision = deadline.isPresent()
        ? askUntil(deadline.get(), matter, frame.node())
        : askPolicy(matter, frame.node());
    var shown = Lines.oneLine(statement.span().text());
    Consumer<RunEvent.Decision> report = choice -> run.reporter()
        .report(now -> new RunEvent.Decided(now, frame.node(), shown, choice, decision.reason()));
    switch (decision.choice()) {
      case RETRY -> report.accept(RunEvent.Decision.RETRY);
      case ACCEPT -> {
        ledger.notes().offers().accept(offer.orElseThrow(), run.reporter().hideSecrets(decision.reason()), ledger);
        report.accept(RunEvent.Decision.RETRY);
      }
      case GIVE_UP -> {
        ledger.giveUp(node.orElseThrow(), questions.operator(), decision.reason(), List.of());
        run.reporter().report(now -> new RunEvent.Said(now, node, "given up: " + decision.reason()));
      }
      case SKIP -> {
        ledger.skip(frame.position(), shown, decision.reason());
        report.accept(RunEvent.Decision.SKIP);
      }
      case STOP -> {
        report.accept(RunEvent.Decision.STOP);
        throw failure.decided();
      }
    }
    return decision.choice() != FailurePolicy.Choice.SKIP;
  }

  private List<String> unreachable() {
    return RunFailure.unreachable(program.bound(), ledger);
  }

  /** Only what gives no value that a later statement needs, and is neither a condition of the playbook's own nor a preflight. */
  private boolean canSkip(Statement statement, Frame frame, Failure failure) {
    boolean hasNoValue = statement instanceof Statement.Evaluate || statement instanceof WaitUntil
        || statement instanceof Statement.Ensure;
    return hasNoValue && !failure.isGuard() && !isPreflight(statement, frame, failure);
  }

  /** A marked one, or any refusal of the library before the first turn. */
  private boolean isPreflight(Statement statement, Frame frame, Failure failure) {
    boolean isMarked = statement instanceof Statement.Evaluate evaluate
        && evaluate.expression() instanceof Expression.Call call
        && frame.module().resolution(call).function().flatMap(function -> function.marks().step())
            .equals(Optional.of(Mark.Step.PREFLIGHT));
    boolean isRefused = failure.bare().code() == Code.NOT_MET && Cause.of(failure.diagnostic()).isOfLibrary();
    return isMarked || (isRefused && frame.node().isEmpty()
        && ledger.state().nodes(false).stream().noneMatch(NodeState::isDone));
  }

  /** As if the run were resumed at this statement: what it finished isn't done again, and what was cut is settled. */
  private void tryAgain(Frame frame, Place repeated) {
    new InterruptedChanges(run, program, questions, false).settle(ledger.state().open(repeated));
    ledger.verdicts().unsettle(frame.position());
    again(List.of(frame.position()));
  }

  /** See {@link Ledger#again}. Without its journal nobody knows what isn't to be done twice. */
  void again(List<Position> statements) {
    try {
      ledger.again(statements);
    } catch (IOException e) {
      throw Failure.of(Diagnostic
          .failed(Code.JOURNAL, "Can't read the journal: " + e.getMessage(), program.title(), "can't retry without it")
          .help("Check this machine's disk, then run `upg resume`."));
    }
  }

  /** Without an answer by the deadline, the run stops, so that it can be rolled back. */
  private FailurePolicy.Decision askUntil(Instant deadline, FailurePolicy.Matter matter, Optional<String> node) {
    var left = Duration.between(run.clock().now(), deadline);
    if (!left.isPositive()) {
      return FailurePolicy.Decision.STOP;
    }
    run.reporter().report(now -> new RunEvent.Said(now, node,
        "The cluster is down, and stays so if you stop. Without an answer, upg rolls back in "
            + Show.duration(left.withNanos(0))));
    var asking = Thread.currentThread();
    try (var _ = run.clock().every(left, asking::interrupt)) {
      return askPolicy(matter, node);
    } finally {
      // The alarm may have come together with the answer.
      Thread.interrupted();
    }
  }

  /** Meanwhile no other node of the batch begins a statement. A request to stop is an answer. */
  private FailurePolicy.Decision askPolicy(FailurePolicy.Matter matter, Optional<String> node) {
    try {
      deciding.lockInterruptibly();
    } catch (InterruptedException e) {
      return FailurePolicy.Decision.STOP;
    }
    try {
      return run.stopping().unlessStopped(() -> {
        var decided = policy.get().orElseThrow().beforehand(matter);
        run.reporter().report(now -> new RunEvent.Asked(now, node, matter.failure(), decided.isEmpty(),
            Optional.of(matter.status()).filter(_ -> decided.isEmpty())));
        if (decided.isEmpty()) {
          var answer = questions.waiting("what to do about: " + matter.failure().title(),
              () -> policy.get().orElseThrow().decide(matter));
          if (answer.choice() == FailurePolicy.Choice.RETRY || answer.choice() == FailurePolicy.Choice.ACCEPT) {
            ledger.notes().retried();
          }
          return answer;
        }
        if (decided.get().choice() == FailurePolicy.Choice.RETRY) {
          run.clock().sleepAtWork(RETRY_AFTER);
        }
        return decided.get();
      });
    } catch (InterruptedException e) {
      return FailurePolicy.Decision.STOP;
    } finally {
      deciding.unlock();
    }
  }

  /** Before a statement: returns when nobody is being asked about a failure. Work in a harmful scope continues to its end. */
  void awaitDecision(Frame frame) {
    if (frame.shielded() || questions.harmful().isHeld() || deciding.isHeldByCurrentThread() || !deciding.isLocked()) {
      return;
    }
    try {
      deciding.lockInterruptibly();
      deciding.unlock();
    } catch (InterruptedException e) {
      throw new Stopped();
    }
  }
}

package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.LiveEffects;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Site;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.Context;
import dev.upg.run.eval.Environment;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Failures;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Globals;
import dev.upg.run.eval.Interpreter;
import dev.upg.run.eval.LookingParts;
import dev.upg.run.eval.Program;
import dev.upg.run.eval.Tries;
import dev.upg.run.eval.Watch;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Position;
import dev.upg.run.state.Rerun;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Executes statements. What comes back is the value of a {@code return} that was met, or nothing. */
final class Executor implements Interpreter {
  private static final Duration ENSURE_INTERVAL = Duration.ofSeconds(1);

  private final Program program;
  private final RunServices run;
  private final Reporter reporter;
  private final Ledger ledger;
  private final Questions questions;
  private final HealthGates gates;
  private final Decisions decisions;
  private final CheckOverrides overrides;
  private final RepeatPolicy repeatPolicy;
  private final Waits waits;
  private final Loops loops;
  private final Scopes scopes;
  private final LastChecks lastChecks;

  Executor(Program program, RunServices run, Questions questions, HealthGates gates, Loops loops,
      Supplier<Optional<FailurePolicy>> onFailure, Supplier<Outlook> outlook) {
    this.program = program;
    this.run = run;
    this.reporter = run.reporter();
    this.ledger = run.ledger();
    this.questions = questions;
    this.gates = gates;
    this.loops = loops;
    this.decisions = new Decisions(run, program, questions, onFailure, outlook);
    this.overrides = new CheckOverrides(ledger, questions);
    this.repeatPolicy = new RepeatPolicy(ledger, questions, overrides);
    this.waits = new Waits(ledger, gates, repeatPolicy);
    this.scopes = new Scopes(ledger, reporter, run.clock(), questions.harmful());
    this.lastChecks = new LastChecks(run, questions);
  }

  /** For conditions that are evaluated beside the run: nothing is changed there, and nobody is asked. */
  static Context readOnly(Program program, RunServices run) {
    var questions = new Questions(run, Operator.answering(question -> false));
    var pause = new Pause(run, questions.harmful());
    var loops = new Loops(run, new NodeFailures(), pause, new WindowCheck(run, pause, Schedule.none()));
    return new Context(program, run, LiveEffects.readOnly(run),
        new Executor(program, run, questions, new HealthGates(run), loops, Optional::empty,
            () -> Outlook.of(run.ledger().state().status(false))));
  }

  RepeatPolicy repeatPolicy() {
    return repeatPolicy;
  }

  @Override
  public Context ahead() {
    return readOnly(program, run.ahead());
  }

  @Override
  public Value call(CheckedFunction function, List<Value> arguments, Expression.Call call, Frame frame,
      Supplier<Value> body) {
    Supplier<Value> checked = () -> lastChecks.call(function, arguments, call, frame,
        () -> gates.call(function, arguments, call, frame, body));
    return new RemediedCall(function, arguments, call, frame)
        .run(() -> new ResumableCall(function, arguments, call, frame).run(decisions, checked));
  }

  @Override
  public boolean hasOperator(String question) {
    return questions.hasOperator(question);
  }

  @Override
  public boolean isConfirmed(String question) {
    return questions.isConfirmed(question);
  }

  @Override
  public void beforeChange(Frame frame, Supplier<ChangeMeaning> meaning) {
    lastChecks.beforeChange(frame, meaning);
  }

  @Override
  public void beforeTurn(Foreach loop, Frame inside) {
    gates.downProbes().turn(loop, inside);
  }

  @Override
  public void beforeSleep(Frame frame) {
    lastChecks.beforeSleep(frame);
  }

  @Override
  public void versionSeen(Value.NodeRef seen, Optional<String> before, Optional<String> after, Site site) {
    var node = seen.name();
    reporter.report(now -> new RunEvent.VersionSeen(now, node, before, after));
    if (site.position().recorded()) {
      var server = site.reportedServer(node);
      ledger.write(now -> new Entry.VersionSeen(now, node, before.map(reporter::hideSecrets),
          after.map(reporter::hideSecrets), server));
    }
  }

  @Override
  public void note(String key, String value) {
    ledger.notes().put(key, value, ledger);
  }

  @Override
  public void recordOnce(Moment.Once moment) {
    ledger.notes().once(moment, ledger);
  }

  @Override
  public String first(String key, String value) {
    return ledger.notes().first(key, value, ledger);
  }

  @Override
  public Optional<Value> run(List<Statement> statements, Frame block) {
    var frame = block.sampling();
    for (int i = 0; i < statements.size(); i++) {
      decisions.awaitDecision(frame);
      run.stopping().checkpoint(frame);
      var statement = statements.get(i);
      var at = Purposes.frame(statements, i, frame);
      try {
        var returned = decisions.run(statement, at,
            () -> repeatPolicy.run(statement, at, () -> runOnce(statement, at)));
        if (returned.isPresent()) {
          return returned;
        }
        frame.sampled(statement);
      } catch (Rerun rerun) {
        i = goBack(rerun, frame.position(), i, statements.size()) - 1;
      } catch (Failure failure) {
        // Restoring continues on the other nodes, unless it needs a value from this one.
        var gone = failure.goneNode().filter(ledger::isGivenUp).filter(node -> frame.shielded() && !frame.looks()
            && !(statement instanceof Statement.Let) && !Purposes.mayReturn(statement));
        ledger.leftOut(at.place(), gone.orElseThrow(() -> failure));
      }
    }
    return Optional.empty();
  }

  /**
   * The statement from which a block goes on when changes in it are to be made again.
   *
   * @throws Rerun when not all of them are in this block
   */
  private int goBack(Rerun rerun, Position block, int last, int size) {
    int first = last;
    int furthest = last;
    for (var place : rerun.places()) {
      int at = IntStream.range(0, size).filter(index -> block.statement(index).contains(place)).findFirst()
          .orElseThrow(() -> rerun);
      first = Math.min(first, at);
      // An earlier process had gone on behind this statement, and comes there again.
      furthest = Math.max(furthest, at);
    }
    decisions.again(IntStream.rangeClosed(first, furthest).mapToObj(block::statement).toList());
    repeatPolicy.requireRoom(rerun.places(), program.title());
    return first;
  }

  /** A statement that came to its end before the run was resumed isn't entered again, if nothing depends on its values. */
  private Optional<Value> runOnce(Statement statement, Frame frame) {
    // A probe function is answered probe by probe, since it may have to be repeated.
    boolean hasEnd = switch (statement) {
      case WaitUntil wait -> true;
      case Statement.Pause pause -> true;
      case Statement.Say say -> true;
      case Statement.Confirm confirm -> true;
      case Statement.Ensure ensure -> true;
      case Statement.With with -> !scopes.hasEndedAsPlainBlock(with, frame);
      case Statement.Guard guard -> !frame.looks();
      case Statement.Step step -> !frame.looks();
      case Statement.Try attempt -> !frame.looks();
      default -> false;
    };
    // The journal has none of the probes with which these two reach their end.
    boolean polls = frame.position().recorded()
        && (statement instanceof WaitUntil || statement instanceof Statement.Guard);
    var recorded = polls ? ledger.results().outcome(frame.position()) : Optional.<List<Value>>empty();
    if (recorded.isPresent()) {
      return recorded.get().stream().findFirst().map(value -> Globals.current(value, frame));
    }
    boolean isOver = !(statement instanceof Statement.Pause) || !ledger.needsPauseAgain(frame.position());
    if (hasEnd && ledger.isDone(frame.position()) && isOver && !lastChecks.startsOver(statement, frame)) {
      if (statement instanceof WaitUntil wait) {
        gates.asked(wait, true, frame);
      }
      return Optional.empty();
    }
    Optional<Value> returned;
    try {
      returned = run(statement, frame);
    } catch (Failure failure) {
      // A retry or a `rescue` must see what is there now.
      frame.discardAnswers();
      throw failure;
    }
    if (hasEnd && returned.isEmpty()) {
      ledger.done(frame.position());
    } else if (polls && ledger.isComplete(frame.position())) {
      ledger.results().ended(frame.position(), returned);
    }
    return returned;
  }

  private Optional<Value> run(Statement statement, Frame frame) {
    return switch (statement) {
      case Statement.Let let -> {
        let(let, frame);
        yield Optional.empty();
      }
      case Statement.Env env -> Optional.empty();
      case Statement.Evaluate evaluate -> {
        Evaluator.evaluate(evaluate.expression(), frame);
        gates.completed(evaluate.expression(), frame);
        yield Optional.empty();
      }
      case Foreach loop -> loops.run(loop, frame);
      case WaitUntil wait -> waits.run(wait, frame);
      case Statement.Require require -> frame.observing(observed -> require(require, observed));
      case Statement.Ensure ensure -> ensure(ensure, frame);
      case Statement.Guard guard -> {
        var guarding = new Guarding(guard, frame, run);
        gates.guards(guard.condition(), frame);
        yield guarding.runBlock(frame);
      }
      case Statement.With with -> scopes.run(with, frame);
      case Statement.Step step -> step(step, frame);
      case Statement.Try attempt -> {
        repeatPolicy.afterAlways(attempt, frame);
        yield Tries.run(attempt, frame);
      }
      case Statement.If branch -> branch(branch, frame);
      case Statement.Fail fail -> throw Failures.of(fail, frame);
      case Statement.Confirm confirm -> confirm(confirm, frame);
      case Statement.Pause pause -> {
        var length = Evaluator.duration(pause.duration(), frame);
        reporter.report(now -> new RunEvent.Sleeping(now, frame.node(), length,
            frame.isDetail() || frame.isInLibrary()));
        frame.sleep(length);
        yield Optional.empty();
      }
      // The thread that uses the answers prints it.
      case Statement.Say say when run.stopping().isAhead() -> Optional.empty();
      case Statement.Say say -> {
        var text = Evaluator.text(say.message(), frame);
        reporter.report(now -> new RunEvent.Said(now, frame.node(), text));
        yield Optional.empty();
      }
      case Statement.Return back -> Optional.of(Evaluator.result(back, frame));
    };
  }

  static void let(Statement.Let let, Frame frame) {
    frame.environment().set(let.name().text(), Evaluator.evaluate(let.value(), frame));
    frame.environment().madeOf(let.name().text(),
        new Environment.Origin(frame.position(), let.value(), frame.environment(), frame.module()));
  }

  private Optional<Value> branch(Statement.If branch, Frame frame) {
    boolean failsIfTrue = Purposes.endsInFailure(Optional.of(branch.then()), frame.module());
    if (!failsIfTrue && !Purposes.endsInFailure(branch.otherwise(), frame.module())) {
      return take(branch, Evaluator.holds(branch.condition(), frame), frame);
    }
    var holds = overrides.evaluate(branch.condition(), frame);
    if (holds.isEmpty()) {
      return take(branch, !failsIfTrue, frame);
    }
    if (Purposes.endsInFailure(block(branch, !holds.get()), frame.module())) {
      gates.passed(branch, branch.condition(), holds.get(), frame);
      confirmed(branch.condition(), holds.get(), frame);
    }
    if (!Purposes.endsInFailure(block(branch, holds.get()), frame.module())) {
      return take(branch, holds.get(), frame);
    }
    ledger.requireScopes(frame.position());
    if (overrides.ask(branch.condition(), () -> "A check fails", frame)) {
      return take(branch, !holds.get(), frame);
    }
    try {
      return take(branch, holds.get(), frame);
    } catch (Failure | Rerun ended) {
      ledger.rollbacks().ended(frame.position(), (holds.get() ? frame : frame.then(Step.Part.ELSE)).position());
      throw ended;
    }
  }

  private static Optional<Block> block(Statement.If branch, boolean holds) {
    return holds ? Optional.of(branch.then()) : branch.otherwise();
  }

  private Optional<Value> take(Statement.If branch, boolean holds, Frame frame) {
    var inside = (holds ? frame : frame.then(Step.Part.ELSE)).because(branch.condition());
    return block(branch, holds).flatMap(block -> run(block.statements(), inside));
  }

  /** A condition on which the run goes on speaks for the changes before it, if it looks at the cluster. */
  private void confirmed(Expression condition, boolean value, Frame frame) {
    if (!frame.looks() && LookingParts.looks(condition, frame.module())) {
      ledger.verdicts().met(frame.position(), Lines.oneLine(condition.span().text()), frame.meaning(condition, value));
    }
  }

  private Optional<Value> require(Statement.Require require, Frame frame) {
    var watched = Watch.of(require.condition(), frame);
    var holds = overrides.evaluate(require.condition(), watched.frame());
    if (holds.isEmpty()) {
      return Optional.empty();
    }
    gates.asked(require, holds.get(), frame);
    if (holds.get()) {
      confirmed(require.condition(), true, frame);
      return Optional.empty();
    }
    ledger.requireScopes(frame.position());
    var failure = Failures.notMet(require, watched, frame);
    if (frame.node().filter(watched::isAboutOthers).isPresent()
        || !overrides.ask(require.condition(), failure::text, frame)) {
      throw failure;
    }
    return Optional.empty();
  }

  private Optional<Value> ensure(Statement.Ensure ensure, Frame frame) {
    if (ledger.verdicts().hasFailed(frame.position())) {
      // Its block was carried out in vain: it begins anew.
      ledger.forget(frame.position());
    }
    if (Evaluator.holds(ensure.condition(), frame)) {
      gates.asked(ensure, true, frame);
      frame.verdict(ensure.condition(), Entry.Gate.Verdict.HELD);
      return Optional.empty();
    }
    ledger.requireScopes(frame.position());
    repeatPolicy.reconsider(frame, ensure.condition(), () -> false);
    var returned = frame.at(frame.position().settling()).run(ensure.body());
    if (returned.isPresent()) {
      return returned;
    }
    var limit = ensure.timeout().map(timeout -> Evaluator.duration(timeout, frame))
        .orElse(Duration.ZERO);
    var end = run.clock().awake().plus(limit);
    frame.discardAnswers();
    var watched = Watch.of(ensure.condition(), frame);
    while (!Evaluator.holds(ensure.condition(), watched.frame().unrecorded())) {
      var left = Duration.between(run.clock().awake(), end);
      if (!left.isPositive()) {
        gates.asked(ensure, false, frame);
        throw Failures.notEnsured(ensure, watched, frame);
      }
      frame.sleep(left.compareTo(ENSURE_INTERVAL) < 0 ? left : ENSURE_INTERVAL);
    }
    frame.verdict(ensure.condition(), Entry.Gate.Verdict.HELD);
    gates.asked(ensure, true, frame);
    return Optional.empty();
  }

  private Optional<Value> step(Statement.Step step, Frame frame) {
    var title = Evaluator.text(step.title(), frame);
    var start = run.clock().now();
    var inside = frame.inStep(step, title);
    reporter.report(now -> new RunEvent.StepStarted(now, frame.node(), title, inside.isDetail()));
    boolean wasBegun = frame.position().recorded() && ledger.history().isKnown(frame.place());
    boolean succeeded = false;
    boolean unanswered = false;
    try {
      var returned = inside.run(step.body());
      succeeded = true;
      return returned;
    } catch (Failure failure) {
      unanswered = failure.unanswered().isPresent();
      throw failure;
    } catch (Rerun rerun) {
      unanswered = rerun.isWaiting();
      throw rerun;
    } finally {
      boolean waiting = unanswered;
      boolean ended = succeeded;
      boolean replayed = ended && wasBegun && !ledger.state().hasProcessWorked(frame.place());
      reporter.report(
          now -> new RunEvent.StepEnded(now, frame.node(), title, ended, Duration.between(start, now),
              inside.isDetail(), waiting, replayed));
    }
  }

  private Optional<Value> confirm(Statement.Confirm confirm, Frame frame) {
    var question = reporter.hideSecrets(Evaluator.text(confirm.message(), frame));
    try {
      if (!questions.ask(frame.place(), confirm.id(), question, frame.node())) {
        var declined = Failures.failed(Code.UNANSWERED, "Confirmation declined: " + question, confirm.span(),
            "not confirmed");
        throw Failure.of(Failures.located(declined, frame)).decided();
      }
    } catch (Confirmation.CannotAsk e) {
      var open = Failures.failed(Code.UNANSWERED, "Confirmation required: " + question, confirm.span(), e.getMessage())
          .help("Run upg in a terminal, or pass `--approve " + confirm.id() + "` to answer only this question.");
      throw Failure.ofUnanswered(Failures.located(open, frame), confirm.id());
    } catch (InterruptedException e) {
      throw new Stopped();
    }
    return Optional.empty();
  }
}

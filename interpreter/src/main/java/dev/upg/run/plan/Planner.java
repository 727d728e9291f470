package dev.upg.run.plan;

import dev.upg.language.check.PositionCalls;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Show;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Site;
import dev.upg.run.eval.Context;
import dev.upg.run.eval.DownNodes;
import dev.upg.run.eval.Environment;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Failures;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Interlocks;
import dev.upg.run.eval.Interpreter;
import dev.upg.run.eval.NotKnown;
import dev.upg.run.eval.Polling;
import dev.upg.run.eval.Program;
import dev.upg.run.eval.ServerFacts;
import dev.upg.run.eval.Tries;
import dev.upg.run.eval.Watch;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Step;
import dev.upg.run.plan.PlanItem.Block;
import dev.upg.run.plan.PlanItem.Remark;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Executes the statements of a plan: what looks is asked, what changes is told. What a change answers, and what is looked at after it,
 * can only be foreseen: a wait is taken to come true, a requirement to be met, a way to be taken as things are now.
 */
final class Planner implements Interpreter {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  private final Program program;
  private final RunServices run;
  private final Reporter reporter;
  private final Foresight foresight;
  /** Whether it only sends probes ahead of the planner whose items count. */
  private final boolean isAhead;
  private final Set<String> confirmed = new HashSet<>();
  private final Map<String, String> firsts = new ConcurrentHashMap<>();

  private Planner(Program program, RunServices run, Foresight foresight, boolean isAhead) {
    this.isAhead = isAhead;
    this.program = program;
    this.run = run;
    this.reporter = run.reporter();
    this.foresight = foresight;
  }

  static Context context(Program program, RunServices run, Foresight foresight) {
    return new Planner(program, run, foresight, false).context();
  }

  private Context context() {
    return new Context(program, run, new PlannedEffects(run, foresight), this);
  }

  @Override
  public Context ahead() {
    return new Planner(program, run.ahead(), foresight.ahead(), true).context();
  }

  @Override
  public boolean recordsProbes() {
    return false;
  }

  @Override
  public String first(String key, String value) {
    return firsts.computeIfAbsent(key, unused -> value);
  }

  @Override
  public Optional<String> unrecordedFirst(String key) {
    return Optional.ofNullable(firsts.get(key));
  }

  @Override
  public boolean isConfirmed(String question) {
    return confirmed.contains(question);
  }

  @Override
  public void showDiff(Supplier<List<String>> lines) {
    var text = reporter.hideSecrets(String.join("\n", lines.get()));
    if (!text.isEmpty()) {
      foresight.tell(new Remark(Remark.Kind.DIFF, text, foresight.choice()));
    }
  }

  @Override
  public boolean isPlan() {
    return true;
  }

  @Override
  public void showServer(ServerFacts facts) {
    foresight.roster().describe(facts);
  }

  @Override
  public void showHook(String title, String command) {
    foresight
        .tell(new Remark(Remark.Kind.HOOK, reporter.hideSecrets(title + "\n" + command.strip()), Optional.empty()));
  }

  @Override
  public void showNoReturn(String message) {
    foresight.noReturn().add(reporter.hideSecrets(message));
  }

  @Override
  public void refuse(String node, Failure failure) {
    var since = foresight.alteration(node).or(foresight::choice);
    if (since.isEmpty()) {
      throw failure.decided();
    }
    foresight.tell(new Remark(Remark.Kind.WARNING, "as of now, " + reporter.hideSecrets(failure.getMessage()), since));
  }

  @Override
  public <T> Traced<T> traced(Supplier<T> work) {
    return foresight.traced(work);
  }

  @Override
  public void used(String name, Environment names) {
    // Only the first uncertainty of an evaluation counts.
    if (foresight.seen().isEmpty()) {
      names.since(name).ifPresent(foresight::report);
    }
  }

  /** What a plan sees after a change is the version of now, not the one that the node will run then. */
  @Override
  public void versionSeen(Value.NodeRef server, Optional<String> before, Optional<String> after, Site site) {
    var node = server.name();
    var certain = after.filter(version -> foresight.seen().isEmpty());
    foresight.roster().versionSeen(server, before, certain);
    var to = certain.map(version -> " to " + version).orElse("");
    before
        .ifPresent(from -> foresight.tell(new Remark(Remark.Kind.VERSION, node + ": " + from + to, foresight.seen())));
    reporter.report(now -> new RunEvent.VersionSeen(now, node, before, after));
  }

  @Override
  public Optional<Value> run(List<Statement> statements, Frame block) {
    var frame = block.sampling();
    for (int i = 0; i < statements.size(); i++) {
      run.stopping().checkpoint(frame);
      var statement = statements.get(i);
      var at = frame.at(frame.position().statement(i));
      var returned = foresight.traced(() -> run(statement, at)).value();
      if (returned.isPresent()) {
        return returned;
      }
      new DownNodes(at).checked(statement, true);
      frame.sampled(statement);
    }
    return Optional.empty();
  }

  private Optional<Value> run(Statement statement, Frame frame) {
    try {
      return plan(statement, frame);
    } catch (NotKnown unknown) {
      return unknown(statement, frame, unknown);
    } catch (Failure failure) {
      // What fails before anything was changed fails in the run, too.
      var since = foresight.seen().or(foresight::way);
      if (failure.isDecided() || since.isEmpty()) {
        throw failure.decided();
      }
      return unknown(statement, frame, new NotKnown(since.get()));
    }
  }

  private String shown(Span span) {
    return reporter.hideSecrets(Lines.oneLine(span.text()));
  }

  /** Reports a message whose values aren't known yet. */
  private void outline(Remark.Kind kind, Expression message, Optional<String> since, Optional<String> inWords) {
    if (message instanceof Expression.Template template) {
      foresight.tell(new Remark(kind, reporter.hideSecrets(Lines.oneLine(template.outline())), since));
    } else {
      quote(kind, message.span(), since, inWords);
    }
  }

  /** Reports source text. A brief plan has {@code inWords} instead of what the user hasn't written. */
  private void quote(Remark.Kind kind, Span source, Optional<String> since, Optional<String> inWords) {
    var text = shown(source);
    foresight.tell(new Remark(kind, text, since, text, isUsers(source) ? Optional.of(text) : inWords));
  }

  private static boolean isUsers(Span source) {
    return !LibrarySource.contains(source) && !LibrarySource.isReadyMade(source.file().name());
  }

  private Optional<Value> plan(Statement statement, Frame frame) {
    return switch (statement) {
      case Statement.Let let -> {
        var traced = foresight.traced(() -> Evaluator.evaluate(let.value(), frame));
        frame.environment().set(let.name().text(), traced.value(), traced.since());
        yield Optional.empty();
      }
      case Statement.Env env -> Optional.empty();
      case Statement.Evaluate evaluate -> {
        Evaluator.evaluate(evaluate.expression(), frame);
        yield Optional.empty();
      }
      case Foreach loop -> new PlannedLoops(foresight).foresee(loop, frame);
      case WaitUntil wait when Interlocks.isLastCheck(wait, frame.module()) -> lastCheck(wait, frame);
      case WaitUntil wait -> waitUntil(wait, frame);
      case Statement.Require require -> require(require, frame);
      case Statement.Ensure ensure -> ensure(ensure, frame);
      case Statement.Guard guard -> guard(guard, frame);
      case Statement.With with -> new PlannedScopes(foresight, with, frame).foresee(0);
      case Statement.Step step -> {
        var title = foresight.traced(() -> reporter.hideSecrets(Evaluator.text(step.title(), frame)));
        yield foresight.block(Block.Kind.STEP, title.value(),
            frame.isLibraryWork(step) ? Map.of(Block.LIBRARY, "true") : Map.of(), title.since(),
            () -> frame.inStep(step, title.value()).run(step.body()));
      }
      case Statement.Try attempt -> Tries.run(attempt, frame);
      case Statement.If branch -> branch(branch, frame);
      case Statement.Fail fail when foresight.way().isPresent() -> throw new Unexpected();
      case Statement.Fail fail -> throw Failures.of(fail, frame);
      case Statement.Confirm confirm -> {
        confirmed.add(confirm.id());
        yield remark(Remark.Kind.ASK, () -> Evaluator.text(confirm.message(), frame));
      }
      case Statement.Pause pause ->
        remark(Remark.Kind.PAUSE, () -> Show.duration(Evaluator.duration(pause.duration(), frame)));
      // What the library would say on a way that is only taken if nothing changes until then, is no news.
      case Statement.Say say when !frame.isInPlaybook() && foresight.choice().isPresent() -> Optional.empty();
      case Statement.Say say -> remark(Remark.Kind.SAY, () -> Evaluator.text(say.message(), frame));
      case Statement.Return back -> Optional.of(Evaluator.result(back, frame));
    };
  }

  private Optional<Value> remark(Remark.Kind kind, Supplier<String> text) {
    var traced = foresight.traced(() -> reporter.hideSecrets(text.get()));
    // A point of no return stands before the steps.
    var brief = Optional.of(traced.value()).filter(message -> !foresight.noReturn().contains(message));
    foresight.tell(new Remark(kind, traced.value(), traced.since(), traced.value(), brief));
    return Optional.empty();
  }

  private Traced<Boolean> truth(Expression condition, Frame frame) {
    return foresight.traced(() -> Evaluator.holds(condition, frame));
  }

  /** What depends on something that isn't known is told as it is written. */
  private Optional<Value> unknown(Statement statement, Frame frame, NotKnown unknown) {
    var since = Optional.of(unknown.since());
    if (frame.looks() && !(statement instanceof Statement.Let)) {
      throw unknown;
    }
    switch (statement) {
      case Statement.Let let -> frame.environment().unknown(let.name().text(), unknown.since());
      case Statement.Return back -> throw unknown;
      case Statement.Require require -> check(shown(require.condition().span()), require.span(), since, frame);
      case Statement.If branch -> bothWays(branch, frame, unknown.since());
      case Foreach loop -> foresight.block(Block.Kind.EACH, loop.variable().text() + " in " + shown(loop.items()
          .span()), origin(frame), since, () -> {
            var inner = frame.inner();
            inner.environment().unknown(loop.variable().text(), unknown.since());
            inner.environment().unknown(PositionCalls.variable(loop), unknown.since());
            return foresight.onWay(since, () -> inner.run(loop.body()));
          });
      case Statement.Confirm confirm ->
        outline(Remark.Kind.ASK, confirm.message(), since, Optional.of(confirm.id()));
      case Statement.Say say -> outline(Remark.Kind.SAY, say.message(), since, Optional.empty());
      default -> {
        boolean changes = Children.any(statement,
            part -> part instanceof Statement.With || Term.of(part, frame.module()).isChange());
        quote(Remark.Kind.UNKNOWN, statement.span(), since,
            changes ? Optional.of("further changes, which depend on what the run finds") : Optional.empty());
      }
    }
    return Optional.empty();
  }

  private Optional<Value> require(Statement.Require require, Frame frame) {
    var watched = Watch.of(require.condition(), frame);
    var holds = truth(require.condition(), watched.frame());
    if (holds.value()) {
      return Optional.empty();
    }
    var since = holds.since().or(foresight::way);
    if (since.isEmpty()) {
      throw Failures.notMet(require, watched, frame);
    }
    // The run decides; `unknown` lists it as a check.
    throw new NotKnown(since.get());
  }

  /** The library's own checks say nothing to who reads the playbook. */
  private void check(String condition, Span at, Optional<String> since, Frame frame) {
    if (frame.isInPlaybook()) {
      foresight.tell(new Remark(Remark.Kind.CHECK, condition, since, condition,
          Optional.of(condition).filter(any -> isUsers(at))));
    }
  }

  private Optional<Value> ensure(Statement.Ensure ensure, Frame frame) {
    var holds = truth(ensure.condition(), frame);
    var text = shown(ensure.condition().span());
    if (holds.since().isPresent() && frame.node().filter(foresight.restarted()::contains).isPresent()) {
      var facts = new LinkedHashMap<>(origin(frame));
      facts.put(Block.REPAIR, "true");
      maybe(Block.Kind.ENSURE, ensure.condition(), facts, holds.since().get(), () -> frame.run(ensure.body()));
      return Optional.empty();
    }
    if (holds.value()) {
      quote(Remark.Kind.HOLDS, ensure.condition().span(), holds.since(), Optional.empty());
      return Optional.empty();
    }
    return foresight.block(Block.Kind.ENSURE, text, origin(frame), holds.since(),
        () -> foresight.onWay(holds.since(), () -> frame.run(ensure.body())));
  }

  private Optional<Value> guard(Statement.Guard guard, Frame frame) {
    var watched = Watch.of(guard.condition(), frame.unguarded());
    var holds = truth(guard.condition(), watched.frame());
    if (!holds.value() && holds.since().isEmpty()) {
      var title = guard.message().map(message -> Evaluator.text(message, frame)).orElse("A guard failed");
      throw Failures.ofFalse(Code.GUARD_BROKEN, title, guard.condition(), watched, frame);
    }
    return foresight.block(Block.Kind.GUARD, shown(guard.condition().span()), origin(frame), holds.since(),
        () -> frame.run(guard.body()));
  }

  private Optional<Value> branch(Statement.If branch, Frame frame) {
    var holds = truth(branch.condition(), frame);
    var taken = holds.value() ? Optional.of(branch.then()) : branch.otherwise();
    if (holds.since().isEmpty() || taken.isEmpty()) {
      return taken.flatMap(frame::run);
    }
    try {
      return foresight.onWay(holds.since(), () -> frame.run(taken.get()));
    } catch (Unexpected unexpected) {
      if (frame.looks()) {
        throw new NotKnown(holds.since().get());
      }
      check(otherwise(branch.condition(), holds.value()), branch.span(), holds.since(), frame);
      return Optional.empty();
    }
  }

  /** What must be so for the way that was taken not to be. */
  private String otherwise(Expression condition, boolean holds) {
    return holds && condition instanceof Expression.Unary(var span, var operator, var operand)
        && operator == Expression.UnaryOperator.NOT
            ? shown(operand.span())
            : (holds ? "not " : "") + shown(condition.span());
  }

  private void bothWays(Statement.If branch, Frame frame, String since) {
    maybe(Block.Kind.IF, branch.condition(), origin(frame), since, () -> frame.run(branch.then()));
    branch.otherwise().ifPresent(otherwise -> maybe(Block.Kind.ELSE, branch.condition(), origin(frame), since,
        () -> frame.run(otherwise)));
  }

  private void maybe(Block.Kind kind, Expression condition, Map<String, String> facts, String since,
      Supplier<Optional<Value>> work) {
    foresight.block(kind, shown(condition.span()), facts, Optional.of(since), () -> {
      try {
        return foresight.onWay(Optional.of(since), work);
      } catch (Unexpected unexpected) {
        return Optional.<Value>empty();
      }
    });
  }

  static Map<String, String> origin(Frame frame) {
    if (frame.isInLibrary()) {
      return Map.of(Block.LIBRARY, "true");
    }
    return LibrarySource.isReadyMade(frame.module().unit().span().file().name())
        ? Map.of(Block.READY_MADE, "true")
        : Map.of();
  }

  /** What it repeats is planned only if the run is certain to need it. */
  private Optional<Value> lastCheck(WaitUntil wait, Frame frame) {
    Traced<Boolean> holds;
    try {
      holds = foresight.traced(new Polling(wait, frame)::look);
    } catch (NotKnown unknown) {
      return Optional.empty();
    }
    if (holds.value() || holds.since().or(foresight::way).isPresent()) {
      return Optional.empty();
    }
    return wait.repeating().map(WaitUntil.Repeating::body).flatMap(frame::run);
  }

  /**
   * It is checked once, and taken to come true, unless it is false before any change. Then the plan waits as the run would, if that is short.
   * A longer wait in a probe or in the library ends as it would if nothing changed.
   */
  private Optional<Value> waitUntil(WaitUntil wait, Frame frame) {
    var settings = foresight.traced(() -> new Polling(wait, frame));
    var polling = settings.value();
    var looked = foresight.traced(() -> {
      try {
        return Optional.of(polling.look());
      } catch (NotKnown unknown) {
        foresight.report(unknown.since());
        return Optional.<Boolean>empty();
      }
    });
    var since = looked.since().or(settings::since);
    boolean isFalse = looked.value().equals(Optional.of(false)) && since.or(foresight::way).isEmpty()
        && wait.repeating().isEmpty();
    boolean waits = isFalse && polling.timeout().compareTo(LONGEST_WAIT) <= 0;
    var holds = waits ? Optional.of(polling.run()) : looked.value().filter(any -> polling.wasAnswered());
    // What the library repeats may be as long as the cluster has partitions, and mostly probes what its condition has.
    boolean omitsBlock = wait.repeating().isEmpty() || (isAhead && frame.isInLibrary());
    foresight.block(
        nudges -> new PlanItem.Wait(reporter.hideSecrets(polling.condition()), polling.text(), frame.isInLibrary(),
            polling.times(), polling.every(), polling.timeout(), polling.values(), holds, nudges, since),
        () -> holds.orElse(false) && since.isEmpty() || omitsBlock
            ? Optional.<Value>empty()
            : foresight.onWay(Optional.of(since.orElse("its condition is checked")),
                () -> frame.run(wait.repeating().get().body())));
    boolean timesOut = waits
        ? !holds.get()
        : isFalse && (frame.isInLibrary() || (frame.looks() && wait.otherwise().isPresent()));
    if (timesOut && wait.otherwise().isEmpty()) {
      throw polling.timedOut();
    }
    return wait.otherwise().filter(any -> timesOut).flatMap(frame::run);
  }
}

package dev.upg.run.worstcase;

import dev.upg.language.check.EnterNames;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Value;

import java.util.List;
import java.util.Optional;

/** How long statements take. Each is noted; {@link dev.upg.run.eval} is what the rules follow. */
record Statements(Analysis analysis) {
  TimeBound run(Block block, Place place) {
    return run(block.statements(), place.inner());
  }

  TimeBound run(List<Statement> statements, Place place) {
    var time = TimeBound.ZERO;
    for (var statement : statements) {
      var own = run(statement, place);
      if (!place.around().inLook()) {
        analysis.note(statement, own);
      }
      time = time.plus(own);
    }
    return time;
  }

  private TimeBound run(Optional<Block> block, Place place) {
    return block.map(given -> run(given, place)).orElse(TimeBound.ZERO);
  }

  private TimeBound run(Statement statement, Place place) {
    var expressions = analysis.expressions;
    return switch (statement) {
      case Statement.Let let -> {
        var value = expressions.evaluate(let.value(), place);
        place.names().put(let.name().text(), value.value());
        yield value.time();
      }
      case Statement.Env env -> TimeBound.ZERO;
      case Statement.Evaluate evaluate -> expressions.time(evaluate.expression(), place);
      case Foreach loop -> loop(loop, place);
      case WaitUntil wait -> wait(wait, place);
      case Statement.Require require ->
        expressions.time(require.condition(), place).plus(expressions.time(require.message(), place));
      case Statement.Ensure ensure -> ensure(ensure, place);
      case Statement.Guard guard -> guard(guard, place);
      case Statement.With with -> with(with, place);
      case Statement.Step step -> expressions.time(step.title(), place).plus(run(step.body(), place));
      case Statement.Try attempt -> attempt(attempt, place);
      case Statement.If branch -> branch(branch, place);
      case Statement.Fail fail -> expressions.time(fail.message(), place);
      case Statement.Confirm confirm ->
        expressions.time(confirm.message(), place).plus(TimeBound.of(new TimeBound.Answer()));
      case Statement.Pause pause -> expressions.duration(pause.duration(), place);
      case Statement.Say say -> expressions.time(say.message(), place);
      case Statement.Return back -> {
        var value = back.value().map(given -> expressions.evaluate(given, place))
            .orElseGet(() -> Evaluated.at(AbstractValue.of(Value.NOTHING)));
        place.returned().add(value.value());
        yield value.time();
      }
    };
  }

  private TimeBound loop(Foreach loop, Place place) {
    var expressions = analysis.expressions;
    var items = expressions.evaluate(loop.items(), place);
    var list = items.value().asList(item -> analysis.limited.takes(loop, item, place));
    var one = analysis.limited.body(loop, items.value(), list.item(), place);
    var each = expressions.time(loop.where(), one).plus(expressions.time(loop.orderBy(), one))
        .plus(expressions.time(loop.spreadBy(), one)).plus(expressions.time(loop.groupBy(), one))
        .plus(expressions.time(loop.apartBy(), one));
    var asked = items.time().plus(each.times(list.count())).plus(expressions.time(loop.stopAfter(), place));
    long before = analysis.failures();
    loop.stopAfter().ifPresent(count -> analysis.mayFail(expressions.evaluate(count, place).value()));
    var body = run(loop.body(), analysis.limited.inBodyOf(loop, one));
    if (loop.hasSlots()) {
      var limit = loop.parallel().map(size -> expressions.evaluate(size, place));
      // Keys, lists, an order and failed nodes can each leave room for only one item.
      boolean isFree = !loop.isRestricted() && loop.spreadBy().isEmpty() && loop.orderBy().isEmpty()
          && analysis.failures() == 0;
      var waves = limit.filter(any -> isFree).map(size -> Batches.afterFirst(list.count(), size)).orElse(list.count());
      return asked.plus(limit.map(Evaluated::time).orElse(TimeBound.ZERO)).plus(body.times(waves));
    }
    if (loop.batch().isEmpty()) {
      return asked.plus(body.times(list.count()));
    }
    var sizes = loop.batch().get().sizes().stream().map(size -> expressions.evaluate(size, place)).toList();
    // Items that all share what they are spread by go one at a time.
    var batches = loop.spreadBy().isPresent()
        ? list.count()
        : Batches.count(list.count(), sizes, before, analysis.failures());
    return asked.plus(Evaluated.total(sizes).times(batches)).plus(body.times(batches));
  }

  /**
   * The last look begins when the time is over, or when the nudge or the look ends that began just before. However long a look began
   * before that, no probe in it goes on for more than the last look's time after it.
   */
  private TimeBound wait(WaitUntil wait, Place place) {
    var expressions = analysis.expressions;
    var settings = expressions.time(wait.times(), place).plus(expressions.time(wait.every(), place))
        .plus(expressions.time(wait.repeating().flatMap(WaitUntil.Repeating::every), place));
    var timeout = wait.timeout().map(given -> expressions.duration(given, place)).orElse(TimeBound.ZERO);
    var nudge = wait.repeating().map(repeating -> run(repeating.body(), place)).orElse(TimeBound.ZERO);
    if (!place.around().inLook()) {
      // Only to note how long its statements take when no wait is near its end.
      expressions.time(wait.condition(), place);
    }
    var lastLook = expressions.time(wait.condition(), place.inLook());
    return settings.plus(timeout).plus(nudge.max(lastLook)).plus(lastLook).plus(run(wait.otherwise(), place));
  }

  private TimeBound ensure(Statement.Ensure ensure, Place place) {
    var expressions = analysis.expressions;
    var look = expressions.time(ensure.condition(), place);
    var timeout = ensure.timeout().map(given -> expressions.duration(given, place)).orElse(TimeBound.ZERO);
    return look.plus(run(ensure.body(), place)).plus(timeout).plus(look);
  }

  /** Asked at first, again before each change, and at the end; what asks in the background meanwhile adds nothing. */
  private TimeBound guard(Statement.Guard guard, Place place) {
    var expressions = analysis.expressions;
    var check = expressions.time(guard.condition(), place);
    return check.plus(check).plus(expressions.time(guard.every(), place)).plus(expressions.time(guard.message(), place))
        .plus(run(guard.body(), place.guarded(check)));
  }

  /** The time of a scope's own code, and whether it may be entered at all. */
  record ScopeTime(TimeBound time, boolean mayEnter) {}

  private TimeBound with(Statement.With with, Place place) {
    var time = TimeBound.ZERO;
    boolean mayEnter = false;
    for (int i = 0; i < with.scopes().size(); i++) {
      var call = (Expression.Call) with.scopes().get(i);
      var scope = with.list(i).map(list -> forItems(call, list, place)).orElseGet(() -> called(call, place));
      time = time.plus(scope.time());
      mayEnter |= scope.mayEnter();
    }
    return time.plus(run(with.body(), mayEnter ? analysis.limited.inBodyOf(with, place) : place));
  }

  private ScopeTime forItems(Expression.Call call, Statement.ScopeList each, Place place) {
    var items = analysis.expressions.evaluate(each.items(), place);
    var list = items.value().asList(any -> true);
    if (list.count().equals(new Count.AtMost(0))) {
      return new ScopeTime(items.time(), false);
    }
    var one = called(call, place.with(each.variable().text(), list.item()));
    return new ScopeTime(items.time().plus(one.time().times(list.count())), one.mayEnter());
  }

  private ScopeTime called(Expression.Call call, Place place) {
    var resolution = place.module().resolution(call);
    var function = resolution.function().orElseThrow();
    var arguments = analysis.expressions.arguments(resolution, place);
    var inside = analysis.calls.inside(function, Evaluated.values(arguments), place.around());
    var own = scope((Declaration.Scope) function.declaration(), inside);
    return new ScopeTime(Evaluated.total(arguments).plus(own.time()), own.mayEnter());
  }

  /** Beginning, entering and leaving, which no wait cuts short. */
  ScopeTime scope(Declaration.Scope scope, Place inside) {
    var before = run(scope.before(), inside);
    if (scope.condition().isPresent()) {
      var condition = analysis.expressions.evaluate(scope.condition().get(), inside);
      before = before.plus(condition.time());
      if (!condition.value().truth().orElse(true)) {
        return new ScopeTime(before, false);
      }
    }
    EnterNames.of(scope).forEach(name -> inside.names().put(name, new AbstractValue.Unknown(name)));
    // A resumed run knows what was looked up before, and asks this instead.
    var held = analysis.expressions.time(scope.reentry().flatMap(Declaration.Reentry::unless), inside);
    var blocks = inside.within(Place.Work.OTHER);
    return new ScopeTime(before.max(held).plus(run(scope.enter(), blocks)).plus(run(scope.leave(), blocks.shielded())),
        true);
  }

  private TimeBound attempt(Statement.Try attempt, Place place) {
    var rescue = attempt.rescue().map(given -> run(given.body(), place.with(given.error().text(),
        new AbstractValue.Unknown("what went wrong")))).orElse(TimeBound.ZERO);
    return run(attempt.body(), place).plus(rescue).plus(run(attempt.always(), place.shielded()));
  }

  private TimeBound branch(Statement.If branch, Place place) {
    var condition = analysis.expressions.evaluate(branch.condition(), place);
    var decided = condition.value().truth();
    if (decided.isPresent()) {
      return condition.time().plus(decided.get() ? run(branch.then(), place) : run(branch.otherwise(), place));
    }
    return condition.time().plus(run(branch.then(), place).max(run(branch.otherwise(), place)));
  }
}

package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.OnResume;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Effect;
import dev.upg.run.effect.Effects;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.SecretAnswers;
import dev.upg.run.effect.Site;
import dev.upg.run.eval.ClosingChecks;
import dev.upg.run.eval.Context;
import dev.upg.run.eval.Environment;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Interpreter;
import dev.upg.run.eval.NotKnown;
import dev.upg.run.eval.ScopeCall;
import dev.upg.run.eval.Tries;
import dev.upg.run.history.History;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Renumbering;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Position;
import dev.upg.run.state.Request;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Goes through what earlier processes did, with recorded answers alone, except for secrets: it changes nothing, checks nothing and skips what it can't know.
 * That gives the requests of the completed changes as the sources have them now, the conditions of earlier checks, and the blocks that an abort has no record of.
 */
final class Retrace implements Interpreter, Effects {
  private final Context live;
  private final RunServices run;
  private final History history;
  private final Environment names;
  private final Optional<Place> goal;
  private final Set<Place> reached = new HashSet<>();
  private final Map<Place, Request> changes = new LinkedHashMap<>();
  private final Map<String, String> libraryTitles = new HashMap<>();
  private final Map<Place, ActiveScope> scopes = new HashMap<>();
  private final Map<Place, Always> always = new LinkedHashMap<>();

  private final Map<Place, Check> checks = new HashMap<>();
  private final Map<Place, Supplier<LapsedChecks>> withs = new HashMap<>();
  private final Set<Place> followed = new HashSet<>();

  private final Map<String, Optional<Value>> secrets = new HashMap<>();
  private final Map<CheckedModule, StatusProbe> statuses = new LinkedHashMap<>();

  /** The {@code always} of a {@code try} that was interrupted. */
  record Always(Block block, Frame frame) {}

  record Check(Expression condition, Frame frame) {}

  /** Of the whole playbook, as earlier processes left it. */
  Retrace(Frame top) {
    this(top.context().program().bound().program().unit().statements(), top, top.ledger().history());
  }

  Retrace(List<Statement> block, Frame frame, History recorded) {
    this(block, frame, recorded, Optional.empty());
  }

  /** Of the statements around a place, and of the variables that they can use. Earlier steps and other nodes' turns are left out. */
  static Retrace towards(Place goal, Frame top) {
    return new Retrace(top.context().program().bound().program().unit().statements(), top, top.ledger().history(),
        Optional.of(goal));
  }

  private Retrace(List<Statement> block, Frame frame, History recorded, Optional<Place> goal) {
    this.goal = goal;
    live = frame.context();
    history = recorded.withAllAnswers();
    run = live.run().retracing(history);
    Renumbering.places(history.all(Entry.class).toList())
        .forEach(place -> IntStream.rangeClosed(0, place.depth()).mapToObj(place::first).forEach(reached::add));
    var inside = frame.in(new Context(live.program().oneAtATime(), run, this, this)).shield().inner();
    names = inside.environment();
    try {
      inside.run(block);
    } catch (NotKnown unknown) {
      // What was found up to here counts.
    }
  }

  /** The variables of the block. */
  Environment names() {
    return names;
  }

  Optional<Check> check(Place place) {
    return Optional.ofNullable(checks.get(place));
  }

  /** Whether a statement that can change something comes after this one, or after one around it. */
  boolean isFollowed(Place statement) {
    return followed.stream().anyMatch(statement::isUnder);
  }

  Map<Place, Request> changes() {
    return changes;
  }

  /** The titles of the library's scripts among the changes, by {@link Request#what}. */
  Map<String, String> libraryTitles() {
    return libraryTitles;
  }

  Optional<ActiveScope> scope(Place place) {
    return Optional.ofNullable(scopes.get(place)).filter(ActiveScope::canLeave);
  }

  /** The checks in the block of a {@code with}. */
  Optional<LapsedChecks> checksIn(Place with) {
    return Optional.ofNullable(withs.get(with)).map(Supplier::get);
  }

  Map<Place, Always> always() {
    return always;
  }

  @Override
  public Optional<Value> run(List<Statement> statements, Frame frame) {
    var way = IntStream.range(0, statements.size())
        .filter(i -> goal.isPresent() && hasGoal(frame.position().statement(i)))
        .findFirst();
    boolean isKnown = way.isEmpty();
    for (int i = 0; i <= way.orElse(statements.size() - 1); i++) {
      var statement = statements.get(i);
      if (i < way.orElse(0) && !(statement instanceof Statement.Let)) {
        continue;
      }
      var at = Purposes.frame(statements, i, frame);
      if (at.position().recorded() && !at.looks()) {
        ClosingChecks.condition(statement)
            .ifPresent(condition -> checks.put(at.place(), new Check(condition, at.in(live))));
        if (statements.stream().skip(i + 1L).anyMatch(later -> Purposes.changes(later, frame.module()))) {
          followed.add(at.place());
        }
      }
      Optional<Value> returned = Optional.empty();
      try {
        returned = run(statement, at);
      } catch (NotKnown | Failure | ClassCastException unknown) {
        // After a skipped check or `return`, a value that the checker has narrowed may still be `none`.
        isKnown &= !Purposes.mayReturn(statement);
        if (statement instanceof Statement.Let let) {
          frame.environment().unknown(let.name().text(), "");
        }
      }
      if (returned.isPresent() && isKnown) {
        return returned;
      }
    }
    if (!isKnown) {
      throw new NotKnown("");
    }
    return Optional.empty();
  }

  private Optional<Value> run(Statement statement, Frame frame) {
    return switch (statement) {
      case Statement.Let let -> {
        Executor.let(let, frame);
        yield Optional.empty();
      }
      case Statement.Evaluate evaluate -> {
        Evaluator.evaluate(evaluate.expression(), frame);
        yield Optional.empty();
      }
      case Statement.Return back -> Optional.of(Evaluator.result(back, frame));
      case Statement.Step step -> frame.run(step.body());
      case Statement.Guard guard -> frame.run(guard.body());
      case Statement.Ensure ensure -> ifReached(Optional.of(ensure.body()), frame);
      case WaitUntil wait -> ifReached(wait.otherwise(), frame.then(Step.Part.ELSE));
      case Statement.If branch -> branch(branch, frame);
      case Statement.Try attempt -> attempt(attempt, frame);
      case Statement.With with -> with(with, frame);
      case Foreach loop -> loop(loop, frame);
      default -> Optional.empty();
    };
  }

  private boolean hasGoal(Position position) {
    return goal.filter(position::contains).isPresent();
  }

  private Optional<Value> ifReached(Optional<Block> block, Frame frame) {
    return block.filter(inner -> frame.position().recorded() && IntStream.range(0, inner.statements().size())
        .anyMatch(at -> reached.contains(frame.position().statement(at).place()))).flatMap(frame::run);
  }

  private Optional<Value> branch(Statement.If branch, Frame frame) {
    var otherwise = frame.then(Step.Part.ELSE);
    boolean holds;
    try {
      holds = Evaluator.holds(branch.condition(), frame);
    } catch (NotKnown | Failure unknown) {
      ifReached(Optional.of(branch.then()), frame);
      ifReached(branch.otherwise(), otherwise);
      throw unknown;
    }
    // An earlier process may have taken the other branch.
    ifReached(holds ? branch.otherwise() : Optional.of(branch.then()), holds ? otherwise : frame);
    return holds ? frame.run(branch.then()) : branch.otherwise().flatMap(otherwise::run);
  }

  private Optional<Value> attempt(Statement.Try attempt, Frame frame) {
    var place = frame.place();
    if (attempt.always().isPresent() && frame.position().recorded() && !history.isFinished(place)
        && !history.isCleanedUp(place) && history.mayHaveChanged(place)) {
      always.put(place, new Always(attempt.always().get(), frame.then(Step.Part.ALWAYS)));
    }
    var error = Tries.rescued(frame);
    var rescuing = frame.then(Step.Part.RESCUE).inner();
    attempt.rescue()
        .ifPresent(rescue -> rescuing.environment().set(rescue.error().text(), Value.text(error.orElse(""))));
    try {
      var returned = frame.run(attempt.body());
      if (error.isEmpty()) {
        return returned;
      }
    } catch (NotKnown unknown) {
      if (error.isEmpty()) {
        throw unknown;
      }
    }
    return attempt.rescue().flatMap(rescue -> rescuing.run(rescue.body()));
  }

  private Optional<Value> with(Statement.With with, Frame frame) {
    withs.put(frame.place(), () -> new LapsedChecks(with, frame.in(live)));
    if (goal.equals(Optional.of(frame.place()))) {
      return Optional.empty();
    }
    for (int i = 0; i < with.scopes().size(); i++) {
      try {
        for (var call : ScopeCall.of(with, i, frame)) {
          var scope = ActiveScope.called(call);
          scopes.put(scope.place(), scope.in(live));
          ifReached(Optional.of(scope.declaration().enter()), scope.inside().then(Step.Part.ENTER));
        }
      } catch (NotKnown | Failure unknown) {
        // Its block doesn't depend on it.
      }
    }
    return frame.then(Step.Part.BODY).run(with.body());
  }

  private Optional<Value> loop(Foreach loop, Frame frame) {
    var list = new LoopList(loop, frame);
    boolean isWhole = frame.looks() || !frame.position().recorded();
    var positions = new LoopPositions(loop, frame, List.of());
    for (var item : isWhole ? list.ofProbeFunction() : list.recorded().orElseGet(() -> unrecorded(list, frame))) {
      var inside = frame.forItem(loop, item.value()).at(frame.position().at(item.place()));
      if (isWhole || reached.contains(item.place())) {
        positions.set(item, inside);
        if (hasGoal(frame.position()) && !hasGoal(inside.position())) {
          continue;
        }
        var returned = (item.value().isInventoryNode() ? inside.onNode(item.value().show()) : inside)
            .run(loop.body());
        if (returned.isPresent()) {
          return returned;
        }
      }
    }
    return Optional.empty();
  }

  /** Older formats have no lists, so one that leads to a scope may have to be probed. */
  private List<LoopList.Item> unrecorded(LoopList list, Frame frame) {
    try {
      return list.merged(List.of(), list.evaluate(frame.unrecorded()));
    } catch (NotKnown | Failure unknown) {
      var nodes = list.merged(List.of(), List.of());
      boolean isNeeded = history.scopes().stream()
          .anyMatch(scope -> scope.saved().isEmpty() && scope.place().isUnder(frame.place()));
      return nodes.isEmpty() && isNeeded ? list.merged(List.of(), list.evaluate(frame.in(live).unrecorded())) : nodes;
    }
  }

  @Override
  public <X extends Exception> Value look(Effect<X> effect, Site site, Span at) {
    var ledger = run.ledger();
    var request = effect.request(run);
    return Optional.of(site.position()).filter(Position::recorded)
        .flatMap(position -> ledger.results().probe(ledger.key(position), request, position.purpose()))
        .flatMap(answer -> effect.isSecret()
            ? secrets.computeIfAbsent(request.digest(), any -> renew(effect, answer, (Frame) site, at))
            : effect.value(answer, at))
        .orElseThrow(() -> new NotKnown(""));
  }

  /** Empty if it is unavailable, which has then been reported. */
  private <X extends Exception> Optional<Value> renew(Effect<X> effect, Answer recorded, Frame frame, Span at) {
    try {
      return Optional.of(SecretAnswers.renew(effect, Optional.of(recorded), live.run().reporter(), at,
          () -> live.effects().look(effect, frame.in(live).unrecorded(), at)));
    } catch (Exception e) {
      if (e instanceof RuntimeException other && !(e instanceof Failure)) {
        throw other;
      }
      return Optional.empty();
    }
  }

  @Override
  public <X extends Exception> Value change(Effect<X> effect, Site site, Span at, OnResume onResume) {
    var key = run.ledger().key(site.position());
    var request = effect.request(run);
    if (site.position().recorded()) {
      changes.put(key, request);
      if (LibrarySource.contains(at)) {
        Lines.openingComment(run.reporter().hideSecrets(effect.text()))
            .ifPresent(title -> libraryTitles.put(request.what(), title));
      }
    }
    return history.answer(key)
        .or(() -> run.ledger().results().removed(request).flatMap(change -> history.answer(change.key())))
        .map(run.ledger().results()::opened)
        .flatMap(answer -> effect.value(answer, at)).orElseThrow(() -> new NotKnown(""));
  }

  /** That of each module that the run has called and that has one. */
  List<StatusProbe> statuses() {
    return List.copyOf(statuses.values());
  }

  @Override
  public Value call(CheckedFunction function, List<Value> arguments, Expression.Call call, Frame frame,
      Supplier<Value> body) {
    var module = function.module().host();
    if (!statuses.containsKey(module)) {
      StatusProbe.of(function.module(), function.signature().parameters(), arguments, frame.in(live))
          .ifPresent(status -> statuses.put(module, status));
    }
    var wereBound = Set.copyOf(statuses.keySet());
    var result = body.get();
    // The function that builds the probe's argument may have passed it to another before it was complete.
    statuses.values()
        .removeIf(status -> !wereBound.contains(status.module()) && status.takes(function.signature().result()));
    return result;
  }

  @Override
  public void versionSeen(Value.NodeRef node, Optional<String> before, Optional<String> after, Site site) {}

  @Override
  public Context ahead() {
    throw new IllegalStateException("nothing is probed ahead here");
  }
}

package dev.upg.lint.flow;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Checks;
import dev.upg.language.meaning.Gate;
import dev.upg.language.meaning.Proofs;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Tolerance;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** What goes down, and which gates find it healthy again. What happens in the user's own functions is attributed to the outermost call. */
public final class HealthPaths implements Paths<Health> {
  private final Functions functions;
  private final Commands commands;
  private final Predicate<Expression> counts;
  private final Optional<Rounds> rounds;
  private final Map<Expression, Expression> clashes = new LinkedHashMap<>();
  private final Map<Expression, Expression> nodeClashes = new LinkedHashMap<>();
  /** The commands that start what was stopped, each with its stop. A check between the two says nothing about the new process. */
  private final Map<String, Expression> starts = new HashMap<>();
  private final Map<String, Set<Span>> blocksByCondition = new HashMap<>();
  private Term function;
  /** Lazy, because only the rounds of a loop need it. */
  private Supplier<ServerPaths> server;
  /** In a `leave` block, an unknown command is taken to restore a setting. */
  private boolean restoring;
  private Optional<Expression> outerCall = Optional.empty();
  private Health onFailure = Health.WHOLE;

  /** {@code counts} says which calls and commands matter; the others take nothing down. */
  public HealthPaths(Functions functions, CheckedModule module, Predicate<Expression> counts) {
    this(functions, module, counts, Optional.empty());
  }

  HealthPaths(Functions functions, CheckedModule module, Predicate<Expression> counts, Optional<Rounds> rounds) {
    this.functions = functions;
    this.commands = functions.commands();
    this.counts = counts;
    this.rounds = rounds;
    this.function = Term.of(module.unit(), module);
    this.server = () -> ServerPaths.of(functions, module);
  }

  /** What an earlier round left down, by the change that takes the next server down. */
  public Map<Expression, Expression> clashes() {
    return clashes;
  }

  /** The same where only the node was checked. */
  public Map<Expression, Expression> nodeClashes() {
    return nodeClashes;
  }

  @Override
  public Health after(Node step, Health before) {
    rounds.ifPresent(loop -> loop.passes(step));
    onFailure = before;
    var now = before;
    var changes = functions.changes(step, function.module());
    for (var change : changes) {
      now = effect(change, now);
    }
    return switch (step) {
      case WaitUntil wait -> checked(wait, wait.condition(), true, now);
      case Statement.Ensure ensure -> checked(ensure, ensure.condition(), true, now);
      case Statement.Require require -> checked(require, require.condition(), true, now);
      case Statement.Evaluate probe when changes.isEmpty() && isUsers() -> effect(probe.expression(), now);
      case Statement.Let let when changes.isEmpty() && commands.has(Trait.CHECKS, function.at(let.value())) ->
        effect(let.value(), now);
      case Statement.Confirm ignored -> Health.WHOLE;
      default -> now;
    };
  }

  @Override
  public boolean mayHoldAtOnce(Statement check, Expression condition, Health before) {
    return !before.server().lacksStart() || server.get().mayHoldAtOnce(check, condition, before.server());
  }

  @Override
  public Health failed(Health before, Health after) {
    return onFailure;
  }

  @Override
  public Optional<Health> assuming(Statement.If branch, boolean holds, Health before) {
    var condition = branch.condition();
    if (function.at(condition).truth().equals(Optional.of(!holds))) {
      return Optional.empty();
    }
    if (functions.effect(condition, function.module()) == Effect.PURE) {
      // What went down under the same condition didn't go down on this path.
      var blocks = blocksByCondition.computeIfAbsent(condition.span().text(), any -> new HashSet<>());
      blocks.add(branch.then().span());
      if (!holds && before.down() != null && blocks.stream()
          .anyMatch(block -> block.end() < condition.span().start() && block.contains(before.down().span()))) {
        return Optional.of(before.passed(Gate.CLUSTER, Gate.NONE));
      }
    }
    var other = (holds ? branch.otherwise() : Optional.of(branch.then())).map(Block::statements).orElse(List.of());
    boolean isCheck = other.stream().anyMatch(Statement.Fail.class::isInstance)
        || Checks.gate(function.at(condition), !holds) == Gate.NONE;
    return Optional.of(isUsers() && isCheck ? checked(branch, condition, holds, before) : before);
  }

  @Override
  public Health left(Statement.With with, Health before) {
    boolean wasRestoring = restoring;
    restoring = true;
    var now = before;
    for (var call : with.scopes().reversed()) {
      var scope = function.at(call).callee();
      if (scope.isPresent() && scope.get().node() instanceof Declaration.Scope declared) {
        var left = inside(function.at(call), scope.get().at(declared.leave()), outerCall.orElse(call), now);
        // What the scope itself has taken down is down only if it was entered.
        boolean mayBeSkipped = !declared.condition().map(test -> scope.get().at(test).truth().orElse(false))
            .orElse(true)
            && commands.disruptions(function.at(call)).isEmpty();
        now = mayBeSkipped ? left.join(now) : left;
      }
    }
    restoring = wasRestoring;
    return now;
  }

  @Override
  public Health join(Health one, Health other) {
    return one.join(other);
  }

  /** The library marks its gates, so nothing else is taken for one there. */
  private boolean isUsers() {
    return !function.module().isLibrary();
  }

  Health checked(Statement statement, Expression condition, boolean wanted, Health before) {
    var check = function.at(condition);
    // A flawed check of the cluster lends nothing to a sound one of the node.
    if (readsMarks() && wanted && condition instanceof Expression.Binary both
        && both.operator() == BinaryOperator.AND) {
      return checked(statement, both.right(), true, checked(statement, both.left(), true, before));
    }
    if (before.equals(Health.WHOLE)) {
      return before;
    }
    // An inverted gate is judged too, so that no later step relies on it.
    boolean isInverted = readsMarks() && Tolerance.of(check, wanted) == Tolerance.INVERTED;
    return passed(isInverted ? Gate.CLUSTER : Checks.gate(check, wanted), check, wanted,
        () -> Proofs.atBest(statement, check, wanted), before);
  }

  private Health passed(Gate gate, Term check, boolean wanted, Supplier<Proof> proof, Health before) {
    if (gate == Gate.NONE || rounds.isEmpty()) {
      return before.passed(gate);
    }
    boolean isUp = before.down() == null
        || (rounds.get().clears(check, wanted, before.down(), false)
            && rounds.get().suffices(check, proof, before.down(), before.server()));
    boolean isEarlierUp = before.earlier() == null
        || (rounds.get().clears(check, wanted, before.earlier(), true)
            && rounds.get().suffices(check, proof, before.earlier(), before.earlierServer()));
    return before.passed(isUp ? gate : Gate.NONE, isEarlierUp ? gate : Gate.NONE);
  }

  /** Follows the stops and starts of the round's server. A supervisor may start it too, so nothing certain depends on this. */
  private Health changed(Term change, Expression site, UnaryOperator<Availability> after, Health before) {
    if (!readsMarks() || !isUsers() || !change.isChange() || before.down() == null) {
      return before;
    }
    var state = after.apply(before.server());
    return state.lacksStart() && !counts(change, site) ? before : before.with(state);
  }

  private Health effect(Expression effect, Health before) {
    var term = function.at(effect);
    var site = outerCall.orElse(effect);
    var callee = commands.unmarkedCallee(term);
    if (callee.isPresent()) {
      return inside(term, callee.get(), site, before);
    }
    var programs = commands.of(term);
    if (!programs.isEmpty()) {
      return script(term, programs, site, before);
    }
    var summary = term.called().map(functions::summary).orElse(Summary.NOTHING);
    var step = term.marks().step().filter(any -> readsMarks());
    var now = step.isPresent() ? before : before.passed(summary.firstGate());
    // What the library allows within a step says nothing about the playbook's loop.
    if (summary.disruptsWithin()
        && ((step.isPresent() && outerCall.isEmpty()) ? rounds.orElseThrow().concerns(term) : counts(term, site))) {
      var down = disrupted(site, now);
      if (summary.disrupts()) {
        now = down;
        starts.putIfAbsent(Mark.Step.START.word(), site);
      }
    }
    now = changed(term, site, state -> server.get().completed(term, state), now);
    if (step.isPresent() && step.get() != Mark.Step.CHECK) {
      now = stepped(step.get(), term, now);
    } else if (!summary.disrupts()) {
      boolean completes = !term.isChange() && term
          .calls(called -> called.declaration() instanceof Declaration.Function probe && probe.result().isEmpty());
      var gate = completes ? Checks.gate(term, true) : summary.gate();
      now = readsMarks() ? passed(gate, term, true, () -> proofOf(term), now) : now.passed(gate);
    }
    onFailure = now;
    return now;
  }

  /** What a call shows that ends with a check. */
  private static Proof proofOf(Term call) {
    var ofGates = Proofs.ofGates(call);
    return ofGates == Proof.NONE ? Proof.WEAK : ofGates;
  }

  /** A start needs a check after it. A verification relies on the check that it {@code @needs}, and other steps check nothing. */
  private Health stepped(Mark.Step step, Term call, Health before) {
    var stop = starts.get(step.word());
    if (stop != null && rounds.orElseThrow().concerns(call)) {
      return before.disrupted(stop);
    }
    return step == Mark.Step.VERIFY && rounds.flatMap(loop -> loop.flawAfter(before.down())).isEmpty()
        ? before.passed(Gate.CLUSTER)
        : before;
  }

  private boolean readsMarks() {
    return rounds.filter(Rounds::readsMarks).isPresent();
  }

  private Health inside(Term call, Term callee, Expression site, Health before) {
    var caller = function;
    var callersCall = outerCall;
    var callersServer = server;
    server = () -> callersServer.get().inside(call, callee);
    function = callee;
    outerCall = Optional.of(site);
    var ends = follow(Bodies.statements(callee.node()), before);
    function = caller;
    server = callersServer;
    outerCall = callersCall;
    onFailure = ends.failed().orElse(before);
    return ends.completed().reduce(Health::join).orElse(Health.WHOLE);
  }

  private Health script(Term script, List<Invocation> programs, Expression site, Health before) {
    boolean changes = script.isChange();
    boolean canFail = isUsers() && script.node() instanceof Expression.RemoteCommand command
        && command.accept().isEmpty();
    var now = before;
    for (int i = 0; i < programs.size(); i++) {
      var program = programs.get(i);
      var sent = programs.subList(0, i + 1);
      var stop = starts.get(program.text());
      if (changes
          && (commands.is(Trait.DISRUPTS, program)
              || (isUsers() && !restoring && rounds.filter(loop -> loop.suspects(program)).isPresent()))
          && counts(script, site)) {
        now = disrupted(site, now);
        starts.put(program.text().replace("stop", "start"), site);
      } else if (stop != null && isUsers() && counts(script, site)) {
        now = now.disrupted(stop);
      }
      now = changed(script, site, state -> server.get().sent(script, sent, state), now);
      onFailure = onFailure.join(now);
      // A probe whose result isn't used is there for its exit status, unless it only prints.
      if (canFail && (commands.is(Trait.CHECKS, program) || program.isPolled()
          || (!changes && !commands.is(Trait.PRINTS, program)))) {
        now = passed(commands.is(Trait.CLUSTER_WIDE, program) ? Gate.CLUSTER : Gate.NODE, script, true,
            () -> Proof.WEAK, now);
      }
    }
    return now;
  }

  private boolean counts(Term change, Expression site) {
    return counts.test(site) && rounds.map(loop -> loop.concerns(change)).orElse(true);
  }

  private Health disrupted(Expression by, Health before) {
    rounds.ifPresent(Rounds::disrupted);
    Optional.ofNullable(before.earlier()).ifPresent(earlier -> clashes.putIfAbsent(by, earlier));
    Optional.ofNullable(before.earlierNodeOnly()).ifPresent(earlier -> nodeClashes.putIfAbsent(by, earlier));
    return before.disrupted(by);
  }
}

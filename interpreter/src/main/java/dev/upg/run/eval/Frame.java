package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.command.Invocation;
import dev.upg.language.library.Library;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.meaning.Checks;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.language.value.Value;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Asking;
import dev.upg.run.effect.Observation;
import dev.upg.run.effect.Site;
import dev.upg.run.effect.Stopping;
import dev.upg.run.event.Reporter;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.ServerId;
import dev.upg.run.journal.Step;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Where a thread of the run stands: all that the evaluator is given. {@link Site} explains the components that effects see.
 *
 * @param module whose calls are being evaluated
 * @param watched the condition that is being asked: what it comes to is kept there
 * @param attended whether a person may be asked about a failure here; false where the playbook says what becomes of it
 * @param looks inside a function that may only look: nothing is told of what a plan meets there
 */
public record Frame(Context context, CheckedModule module, Environment environment, Optional<String> node,
    Section section, boolean shielded, BooleanSupplier cancelled, Optional<Watched> watched, Optional<Instant> deadline,
    List<Site.Guard> guards, Position position, boolean attended, boolean looks, Optional<Asking> asking,
    Observation observation) implements Site {

  /**
   * @param isOfScope whether this is in an {@code enter} or a {@code leave}
   * @param turns the outermost first
   * @param calls the functions and scopes whose code led here, the outermost first. The block of a {@code with} isn't in its scopes
   * @param about the innermost call that may say which server the work is for
   */
  record Section(Optional<String> step, boolean isDetail, boolean followsSuccess, boolean isOfScope, List<Turn> turns,
      List<CheckedFunction> calls, Optional<ServerCall> about) {
    static final Section TOP = new Section(Optional.empty(), false, false, false, List.of(), List.of(),
        Optional.empty());
  }

  /** A loop's work on an item that is a node, or holds exactly one. */
  record Turn(Foreach loop, String node) {
    static Optional<Turn> of(Foreach loop, Value item) {
      var nodes = item.nodes().stream().map(Value.NodeRef::name).distinct().toList();
      return nodes.size() == 1 ? Optional.of(new Turn(loop, nodes.getFirst())) : Optional.empty();
    }
  }

  static Frame top(Context context, CheckedModule module, Environment environment) {
    return new Frame(context, module, environment, Optional.empty(), Section.TOP, false,
        () -> false, Optional.empty(), Optional.empty(), List.of(), Position.NOWHERE, true, false, Optional.empty(),
        Observation.NONE);
  }

  public Frame at(Position position) {
    return new Frame(context, module, environment, node, section, shielded, cancelled, watched, deadline, guards,
        position, attended, looks, asking, observation);
  }

  public Frame then(Step step) {
    return at(position.then(step));
  }

  /** In something that is asked again whenever a run goes on. */
  public Frame unrecorded() {
    return at(position.unrecorded());
  }

  public Frame inner() {
    return with(environment.inner());
  }

  /** In a branch that is taken because of a condition. */
  public Frame because(Expression condition) {
    return with(environment.inner(condition));
  }

  public Frame with(Environment inner) {
    return called(module, inner);
  }

  /** Inside a function: its module, its names; the node, the step and the shield stay. */
  public Frame called(CheckedModule callee, Environment own) {
    return new Frame(context, callee, own, node, section, shielded, cancelled, watched, deadline, guards, position,
        attended, looks, asking, observation);
  }

  /** In one more function or scope, whose marks apply from here on. */
  public Frame calling(CheckedFunction function) {
    var calls = new ArrayList<CheckedFunction>(section.calls().size() + 1);
    calls.addAll(section.calls());
    calls.add(function);
    return inCalls(calls);
  }

  public Frame inCalls(List<CheckedFunction> calls) {
    return in(new Section(step(), isDetail(), section.followsSuccess(), section.isOfScope(), section.turns(), calls,
        section.about()));
  }

  /** In a call whose arguments may say which server the work is for. */
  public Frame about(CheckedFunction function, List<Value> arguments) {
    if (function.signature().kind().effect() == Effect.PURE) {
      return this;
    }
    return in(new Section(step(), isDetail(), section.followsSuccess(), section.isOfScope(), section.turns(),
        section.calls(), Optional.of(new ServerCall(function, arguments, section.about()))));
  }

  /** In a step of {@code rolling} for this node, the server of that member. */
  public Optional<ServerId> memberServer(String name) {
    return section.about().flatMap(call -> call.member(name, this));
  }

  @Override
  public Optional<ServerId> changedServer(String name) {
    return section.about().flatMap(call -> call.changed(name, this));
  }

  @Override
  public Optional<ServerId> reportedServer(String name) {
    return section.about().flatMap(call -> call.reported(name, this));
  }

  public Frame onNode(String name) {
    return new Frame(context, module, environment, Optional.of(name), section, shielded, cancelled, watched, deadline,
        guards, position, attended, looks, asking, observation);
  }

  @Override
  public Optional<String> step() {
    return section.step();
  }

  @Override
  public boolean isDetail() {
    return section.isDetail();
  }

  public Frame inStep(Statement.Step step, String title) {
    return in(new Section(Optional.of(title), isLibraryWork(step), section.followsSuccess(), section.isOfScope(),
        section.turns(), section.calls(), section.about()));
  }

  /** Whether the library does all the work of this step, so that its title says enough. */
  public boolean isLibraryWork(Statement.Step step) {
    return isInLibrary() || Children.any(step.body(), part -> reachesNodes(part, true))
        && !Children.any(step.body(), part -> reachesNodes(part, false) || part instanceof Expression.RemoteCommand
            || part instanceof WaitUntil wait && wait.text().isEmpty());
  }

  private boolean reachesNodes(Node part, boolean throughLibrary) {
    return part instanceof Expression.Call call && module.resolution(call).function()
        .filter(function -> function.signature().kind().effect() != Effect.PURE
            && function.declaration().span().file().name().startsWith(Library.PREFIX) == throughLibrary)
        .isPresent();
  }

  /** In the {@code enter} or {@code leave} of a scope. */
  public Frame inScope() {
    return inScope(false);
  }

  /** @param followsSuccess whether this is the {@code leave} after a block that ran to its end */
  public Frame inScope(boolean followsSuccess) {
    return in(new Section(step(), isDetail() || isInLibrary(), followsSuccess, true, section.turns(), section.calls(),
        section.about()));
  }

  /** Whether this is in a node's turn or in a scope, where a loop serves that work. */
  boolean isInOtherWork() {
    return section.isOfScope() || !section.turns().isEmpty();
  }

  private Frame in(Section inner) {
    return new Frame(context, module, environment, node, inner, shielded, cancelled, watched, deadline, guards,
        position, attended, looks, asking, observation);
  }

  public Frame shield() {
    return new Frame(context, module, environment, node, section, true, () -> false, watched, Optional.empty(),
        List.of(), position, attended, looks, asking, observation);
  }

  /** Shielded if this thread puts things back. A frame that is shielded already keeps the deadline of a wait that began since. */
  Frame shieldedIfRestoring() {
    return !shielded && stopping().isUndisturbed() ? shield() : this;
  }

  public Frame cancelledBy(AtomicBoolean flag) {
    return new Frame(context, module, environment, node, section, shielded,
        () -> flag.get() || cancelled.getAsBoolean(), watched, deadline, guards, position, attended, looks, asking,
        observation);
  }

  Frame watching(Watched condition) {
    return new Frame(context, module, environment, node, section, shielded, cancelled, Optional.of(condition), deadline,
        guards, position, attended, looks, asking, observation);
  }

  /** Inside a condition that is asked until then; a wait around this one may end sooner. */
  public Frame until(Instant end) {
    var sooner = deadline.filter(known -> known.isBefore(end)).orElse(end);
    return new Frame(context, module, environment, node, section, shielded, cancelled, watched, Optional.of(sooner),
        guards, position, attended, looks, asking, observation);
  }

  /** Where the playbook itself says what becomes of a failure. */
  public Frame unattended() {
    return new Frame(context, module, environment, node, section, shielded, cancelled, watched, deadline, guards,
        position, false, looks, asking, observation);
  }

  /** Inside a function that may only look. */
  public Frame looking() {
    return new Frame(context, module, environment, node, section, shielded, cancelled, watched, deadline, guards,
        position, attended, true, asking, observation);
  }

  public Frame guardedBy(Site.Guard guarding) {
    var more = new ArrayList<>(guards);
    more.add(guarding);
    return new Frame(context, module, environment, node, section, shielded, cancelled, watched, deadline,
        List.copyOf(more), position, attended, looks, asking, observation);
  }

  /** Where a guard asks: what it finds isn't for another guard to stop. */
  public Frame unguarded() {
    return new Frame(context, module, environment, node, section, shielded, cancelled, watched, deadline, List.of(),
        Position.NOWHERE, false, looks, Optional.empty(), Observation.NONE);
  }

  /** Where everything for an item of a list is evaluated. */
  Frame asking(Asking item) {
    return probing(Optional.of(item), observation);
  }

  public Frame in(Observation observation) {
    return probing(asking, observation);
  }

  private Frame probing(Optional<Asking> item, Observation shared) {
    return new Frame(context, module, environment, node, section, shielded, cancelled, watched, deadline, guards,
        position, attended, looks, item, shared);
  }

  /** For a check that must see the cluster as it is now. */
  public Observation freshObservation() {
    if (!program().sideBySide().shares()) {
      return Observation.NONE;
    }
    var recent = context.run().recent();
    return Interlocks.surround(this) ? recent.brief(observation()) : recent.fresh(observation());
  }

  /** Evaluates something in the observation that is open, or else in one of its own. Only the library's starts with recent answers. */
  public <T> T observing(Function<Frame, T> work) {
    if (observation().isOpen() || !program().sideBySide().shares()) {
      return work.apply(this);
    }
    try (var observation = isInLibrary() ? context.run().recent().continued() : freshObservation()) {
      return work.apply(in(observation));
    }
  }

  @Override
  public void discardAnswers() {
    observation().discard();
    context.run().recent().discard();
  }

  /** For the statements of a block. Outside the library, they may compare two samples of one probe. */
  public Frame sampling() {
    return observation().isOpen() && !isInLibrary() ? in(observation().block()) : this;
  }

  /** A statement of that block has ended. It has taken a sample if it keeps a value, or only lets time pass. */
  public void sampled(Statement statement) {
    if (!isInLibrary() && (statement instanceof Statement.Let || statement instanceof Statement.Evaluate)) {
      observation().nextSample();
    }
  }

  /** Waits. No answer from before is used afterwards. */
  public void sleep(Duration duration) {
    asking().ifPresent(Asking::beforeSleep);
    context.interpreter().beforeSleep(this);
    stopping().sleep(duration, this);
  }

  /** The frame of a lambda whose probes belong to the statement that uses it: they are journaled and shared there, and limited by a wait around it. */
  Frame usedIn(Frame user) {
    var used = shieldedIfRestoring().in(user.context).at(user.position).inCalls(user.section.calls())
        .probing(user.asking, user.observation);
    var own = context == user.context || user.asking().isEmpty()
        ? used
        : used.ahead(user.asking().get(), user.cancelled);
    return user.deadline.map(own::until).orElse(own);
  }

  /** The same for a thread that only asks ahead: what it finds out is told by the one that goes through the items. */
  Frame ahead(Asking item, BooleanSupplier unwanted) {
    return new Frame(context, module, environment, node, section, shielded,
        () -> unwanted.getAsBoolean() || cancelled.getAsBoolean(), Optional.empty(), deadline, List.of(),
        Position.NOWHERE, false, looks, Optional.of(item), observation);
  }

  /** The same names in another context: for probes ahead of the run, or after it. */
  public Frame in(Context other) {
    return new Frame(other, module, environment, node, section, shielded, cancelled, watched, deadline, guards,
        position, attended, looks, asking, observation);
  }

  /** Inside a loop, with its variable set. */
  public Frame forItem(Foreach loop, Value item) {
    var inner = inner();
    if (loop.isUnlimited()) {
      inner.environment().set(loop.variable().text(), item);
    } else {
      inner.environment().setItem(loop.variable().text(), item);
    }
    var turns = Stream.concat(section.turns().stream(), Turn.of(loop, item).stream()).toList();
    return inner
        .in(new Section(step(), isDetail(), section.followsSuccess(), section.isOfScope(), turns, section.calls(),
            section.about()));
  }

  /** Interprets a block, with names of its own. */
  public Optional<Value> run(Block block) {
    return inner().run(block.statements());
  }

  public Optional<Value> run(List<Statement> statements) {
    return context.interpreter().run(statements, this);
  }

  @Override
  public ChangeMeaning meaning(Span at, Supplier<List<Invocation>> programs) {
    return program().changes().of(section.calls(), at, programs);
  }

  @Override
  public boolean handsOver() {
    return section.calls().stream().anyMatch(Changes::handsOver);
  }

  @Override
  public boolean changesCluster() {
    return program().changes().isOfCluster(section.calls());
  }

  @Override
  public boolean finalizes() {
    return program().changes().finalizes(section.calls());
  }

  @Override
  public void admit(dev.upg.run.effect.Effect<?> change, Span at) {
    new DownNodes(this).admit(change.node(), change.text(), () -> meaning(at, change::programs), at);
  }

  @Override
  public void checkLast(dev.upg.run.effect.Effect<?> change, Span at) {
    context.interpreter().beforeChange(this, () -> meaning(at, change::programs));
  }

  @Override
  public void changeFailed() {
    new DownNodes(this).failed();
  }

  /** Records the verdict of the check that is here. */
  public void verdict(Expression condition, Entry.Gate.Verdict verdict) {
    ledger().verdicts().gate(position, Lines.oneLine(condition.span().text()), meaning(condition, true), verdict);
  }

  /** What a condition shows by having this value. */
  public CheckMeaning meaning(Expression condition, boolean value) {
    return program().checks().computeIfAbsent(Map.entry(condition.span(), value),
        any -> Checks.meaning(Term.of(condition, module), value));
  }

  /** Whether this is in the playbook or in one that it imports, not in a module. */
  public boolean isInPlaybook() {
    return module.isPlaybook();
  }

  /** Whether a loop here is a detail of a library function. One in an interface does the work of the file that implements it. */
  public boolean isInLibraryDetail() {
    return isInLibrary() && module.unit().members().isEmpty();
  }

  public boolean isInLibrary() {
    return module.unit().span().file().name().startsWith(Library.PREFIX);
  }

  Program program() {
    return context.program();
  }

  Clock clock() {
    return context.run().clock();
  }

  public Reporter reporter() {
    return context.run().reporter();
  }

  public Ledger ledger() {
    return context.run().ledger();
  }

  Stopping stopping() {
    return context.run().stopping();
  }
}

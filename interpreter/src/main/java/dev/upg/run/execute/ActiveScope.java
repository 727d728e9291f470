package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.EnterNames;
import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Stopped;
import dev.upg.run.eval.CallPath;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Caption;
import dev.upg.run.eval.Context;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.Globals;
import dev.upg.run.eval.ScopeCall;
import dev.upg.run.eval.ScopeSecrets;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.OpenScope;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scope with its arguments and saved values. The journal has all of it, so any process can leave it.
 *
 * @param shown its call as written
 * @param defaultCaption stands in for a missing {@code enter as}; empty if the call can be shown instead
 * @param at where a failure in it is reported
 */
record ActiveScope(CheckedFunction function, String shown, String defaultCaption, Span at, Frame inside) {
  /** Evaluates the arguments of one of a {@code with}'s calls, and the values that it saves, unless those are recorded. */
  static ActiveScope called(ScopeCall wanted) {
    var call = wanted.call();
    var scope = new ActiveScope(wanted.function(), wanted.shown(),
        LibrarySource.contains(call.span()) ? "the settings of " + wanted.function().qualifiedName() : "", call.span(),
        wanted.inside().then(wanted.step()));
    if (!scope.recall()) {
      scope.inside.run(scope.declaration().before());
      new ScopeSecrets(scope.declaration(), scope.inside).requireSaved();
    }
    return scope;
  }

  /** One that is in force, though its list no longer has its item. Empty unless the record has all its values. */
  static Optional<ActiveScope> kept(Entry.ScopeEntered entered, Expression.Call call, Frame with) {
    var function = with.module().resolution(call).function().orElseThrow();
    var inside = Calls.insideScope(function, Map.of(), with).at(with.position().at(entered.place()));
    var scope = new ActiveScope(function, entered.shown(), entered.enterText(), call.span(), inside);
    return scope.recall() && scope.ownNames().allMatch(inside.environment()::has)
        ? Optional.of(scope)
        : Optional.empty();
  }

  /** Empty if the record can't be read, or doesn't have what the scope's {@code leave} needs now. */
  static Optional<ActiveScope> recorded(Entry.ScopeEntered entered, Frame top) {
    var frame = entered.node().map(top::onNode).orElse(top).at(top.position().at(entered.place()))
        .inCalls(CallPath.to(entered.place().parent(), top.module()).calls());
    // Each binding of an interface has its own copy of a scope. If an edit has removed the call, only the name is left.
    var candidates = Stream.concat(CallPath.to(entered.place(), top.module()).calls().reversed().stream(),
        top.module().reachableFunctions());
    var scope = saved(entered, top)
        .flatMap(saved -> candidates
            .filter(
                function -> function.declaration() instanceof Declaration.Scope && name(function).equals(saved.type()))
            .findFirst()
            .map(function -> new ActiveScope(function, entered.shown(), entered.enterText(),
                function.declaration().span(), Calls.insideScope(function, saved.values(), frame))));
    scope.ifPresent(found -> new CurrentArgument(found.function, found.inside).update());
    scope.map(EnterValues::new).ifPresent(EnterValues::recall);
    return scope.filter(ActiveScope::canLeave);
  }

  private static Optional<Value.Fields> saved(Entry.ScopeEntered entered, Frame frame) {
    return entered.saved().flatMap(frame.ledger().results()::value)
        .map(value -> (Value.Fields) Globals.current(value, frame));
  }

  private static String name(CheckedFunction function) {
    return function.declaration().span().file().name() + " " + function.signature().name();
  }

  Declaration.Scope declaration() {
    return (Declaration.Scope) function.declaration();
  }

  Place place() {
    return inside.place();
  }

  ActiveScope in(Context context) {
    return new ActiveScope(function, shown, defaultCaption, at, inside.in(context));
  }

  /** Takes the recorded values, if the scope is in force and the journal has them all. */
  private boolean recall() {
    var saved = inside.ledger().history().scope(place())
        .flatMap(entered -> saved(entered, inside)).filter(record -> record.type().equals(name(function)));
    saved.ifPresent(record -> record.values().forEach(inside.environment()::set));
    new CurrentArgument(function, inside).update();
    return saved.isPresent() && variables().allMatch(inside.environment()::has);
  }

  /** Evaluates {@code enter if}. A scope that is in force has to be left, whatever that says now. */
  boolean applies() {
    return declaration().condition()
        .map(condition -> inside.ledger().history().scope(place()).isPresent()
            || Evaluator.holds(condition, inside.unrecorded()))
        .orElse(true);
  }

  boolean canLeave() {
    return ownNames().allMatch(name -> inside.environment().has(name) || !uses(declaration().leave(), name));
  }

  private static boolean uses(Node part, String name) {
    return Children.any(part,
        node -> (node instanceof Expression.NameUse use && use.name().equals(name))
            || (node instanceof Expression.RemoteCommand command
                && command.inherited().stream().anyMatch(env -> uses(env, name))));
  }

  private Stream<String> variables() {
    return declaration().before().stream().filter(Statement.Let.class::isInstance)
        .map(let -> ((Statement.Let) let).name().text());
  }

  private Stream<String> ownNames() {
    return Stream.concat(declaration().parameters().stream().map(parameter -> parameter.name().text()),
        Stream.concat(variables(), EnterNames.of(declaration()).stream()));
  }

  /** Includes the groups that the scope names, so that {@code kv[0]} stays the same node. */
  Entry entered(Instant now) {
    var groups = inside.context().program().bound().groups().keySet().stream()
        .filter(group -> inside.environment().has(group) && uses(declaration(), group));
    var values = new LinkedHashMap<String, Value>();
    Stream.concat(ownNames(), groups).forEach(name -> values.put(name, inside.environment().get(name)));
    if (inside.environment().has(ScopeCall.LABEL)) {
      values.put(ScopeCall.LABEL, inside.environment().get(ScopeCall.LABEL));
    }
    values.putAll(new CurrentArgument(function, inside).toSave());
    values.values().removeIf(Value.Function.class::isInstance);
    new ScopeSecrets(declaration(), inside).obtainedAgain().forEach(values::remove);
    return new Entry.ScopeEntered(now, place(), inside.node(), shown, before(),
        Optional.of(inside.ledger().results().storedOften(new Value.Fields(name(function), values))), caption(),
        ScopeCall.caption(declaration().leaveText(), inside), function.marks().has(Mark.Kind.HARMFUL),
        restoresNothing());
  }

  boolean restoresNothing() {
    return LibrarySource.contains(declaration().span())
        && declaration().leaveText().filter(text -> Caption.isEmpty(text, inside.shield())).isPresent();
  }

  /** The saved values, for whoever has to restore them manually. */
  private Map<String, String> before() {
    var values = new LinkedHashMap<String, String>();
    var produced = EnterNames.of(declaration()).stream()
        .filter(name -> inside.environment().has(name) && !(inside.environment().get(name) instanceof Value.None));
    Stream.concat(variables().filter(inside.environment()::has), produced)
        .forEach(name -> values.put(name, inside.reporter().hideSecrets(inside.environment().get(name).show())));
    return values;
  }

  /** Whether the library has entered it for its own work. */
  boolean isDetail() {
    return LibrarySource.contains(at);
  }

  /** Whether it is the library's, and {@code enter} calls a function that is a step. */
  boolean worksInSteps() {
    return LibrarySource.contains(declaration().span()) && Term.of(declaration().enter(), function.module())
        .reachesAction(called -> Children.any(called.declaration(), Statement.Step.class::isInstance));
  }

  /** Its call, unless it is the library's scope and has a caption. */
  String title() {
    return LibrarySource.contains(declaration().span()) && !caption().isEmpty() ? caption() : shown;
  }

  /** What {@code enter as} says; may be empty. */
  String caption() {
    return declaration().enterText().isEmpty() ? defaultCaption : ScopeCall.caption(declaration().enterText(), inside);
  }

  /** What follows the word "restored"; may be empty. The text of {@code enter as} alone would say the opposite. */
  private String restoredText() {
    // After Ctrl-C, a function in the text would otherwise stop the run before it has reported the outcome.
    if (declaration().leaveText().isPresent()) {
      return ScopeCall.caption(declaration().leaveText(), inside.shield());
    }
    var set = ScopeCall.caption(declaration().enterText(), inside.shield());
    return set.isEmpty() ? caption() : "the state before `" + set + "`";
  }

  OpenScope open() {
    return new OpenScope(shown, inside.node(), before(), caption(),
        ScopeCall.caption(declaration().leaveText(), inside),
        inside.ledger().state().isUnsure(place()), "", function.marks().has(Mark.Kind.HARMFUL), restoresNothing());
  }

  /** After a block that didn't complete. Returns why the scope isn't restored, if it isn't. */
  Optional<Failure> leave() {
    return leave(false, false);
  }

  /** The parameters are those of {@link Entry.ScopeLeaving}. */
  Optional<Failure> leave(boolean completed, boolean over) {
    var run = inside.context().run();
    var ledger = inside.ledger();
    ledger.keep(now -> new Entry.ScopeLeaving(now, place(), completed, over));
    var why = Optional.of("this is a bug in upg");
    try {
      run.stopping()
          .undisturbed(() -> inside.then(Step.Part.LEAVE).inScope(completed).shield().run(declaration().leave()));
      why = Optional.empty();
      return Optional.empty();
    } catch (Failure failure) {
      var gone = failure.goneNode().filter(ledger::isGivenUp);
      gone.ifPresent(node -> ledger.leftOut(place(), node));
      var failed = gone.isPresent() ? Optional.<Failure>empty() : Optional.of(failure.calledAt(at));
      why = failed.map(Failure::getMessage);
      return failed;
    } catch (Stopped stopped) {
      why = Optional.of("Stopped while restoring settings");
      return Optional.of(Failure.of(Code.LEAVE_FAILED, why.get(), at, "not restored"));
    } finally {
      left(completed, why);
    }
  }

  private void left(boolean completed, Optional<String> why) {
    var ledger = inside.ledger();
    var gone = ledger.leftOut(place()).stream().filter(ledger::isGivenUp).toList();
    gone.forEach(node -> ledger.notRestored(node, open().whole()));
    ledger.unfinished(place(), why.isPresent());
    var failure = why.orElse(gone.isEmpty() ? "" : "its node was given up");
    ledger.keep(now -> new Entry.ScopeLeft(now, place(), shown, completed, why.isEmpty(),
        inside.reporter().hideSecrets(failure)));
    inside.reporter()
        .report(now -> new RunEvent.ScopeLeft(now, inside.node(), shown, why.isEmpty() && gone.isEmpty(),
            restoredText(), (completed && isDetail()) || restoresNothing(),
            why.isPresent() && ledger.state().isUnsure(place()), worksInSteps()));
  }
}

package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.meaning.Availability.Transition;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.Proofs;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Transitions;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import java.util.List;
import java.util.stream.Stream;

/**
 * Follows one server's {@link Availability} through the user's functions, by the rules of a run.
 *
 * @param function the code that is followed
 * @param calls the functions and scopes that led to it, the outermost first
 */
record ServerPaths(Functions functions, Changes meanings, Term function,
    List<CheckedFunction> calls) implements Paths<Availability> {
  private static final List<Availability> BY_CAUTION = List.of(Availability.UP, Availability.IN_DOUBT,
      Availability.STARTED, Availability.PERHAPS_STARTED, Availability.DISRUPTED, Availability.STOPPED);

  static ServerPaths of(Functions functions, CheckedModule playbook) {
    return new ServerPaths(functions, functions.meanings(playbook), Term.of(playbook.unit(), playbook), List.of());
  }

  /** Inside the function or scope of this call, whose marks apply from here on. */
  ServerPaths inside(Term call, Term callee) {
    return new ServerPaths(functions, meanings, callee, Stream.concat(calls.stream(), call.called().stream()).toList());
  }

  /** After a command or a call has completed. */
  Availability completed(Term effect, Availability before) {
    var callee = effect.callee();
    if (callee.isPresent()) {
      var after = through(effect, callee.get(), before);
      return effect.isChange() ? after : checked(Proofs.ofGates(effect), after);
    }
    if (!effect.isChange()) {
      return checked(Proofs.ofGates(effect), checked(Proofs.ofCompleted(effect), before));
    }
    var ofLibrary = effect.called().isPresent() ? Transitions.ofLibraryCall(effect) : Transition.NONE;
    if (ofLibrary != Transition.NONE) {
      return before.after(ofLibrary);
    }
    return sent(effect, functions.commands().of(effect), before);
  }

  /** After these programs of a change. */
  Availability sent(Term change, List<Invocation> programs, Availability before) {
    // The library changes no server unless a mark says so.
    if (programs.isEmpty() && calls.stream().allMatch(outer -> Changes.of(outer).isEmpty())) {
      return before;
    }
    return before.after(meanings.of(calls, change.node().span(), () -> programs).transition());
  }

  private Availability through(Term call, Term body, Availability before) {
    return inside(call, body).follow(Bodies.statements(body.node()), before).completed().reduce(this::join)
        .orElse(before);
  }

  @Override
  public Availability after(Node step, Availability before) {
    var changes = functions.changes(step, function.module());
    var now = before;
    for (var change : changes) {
      now = completed(function.at(change), now);
    }
    return switch (step) {
      case WaitUntil wait -> checked(wait, wait.condition(), now);
      case Statement.Ensure ensure -> checked(ensure, ensure.condition(), now);
      case Statement.Require require -> checked(require, require.condition(), now);
      case Statement.Evaluate probe when changes.isEmpty() -> completed(function.at(probe.expression()), now);
      default -> now;
    };
  }

  @Override
  public boolean mayHoldAtOnce(Statement check, Expression condition, Availability before) {
    return !before.lacksStart() || !Proofs.atBest(check, function.at(condition), true).isAtLeast(Proof.CHECK);
  }

  private Availability checked(Statement check, Expression condition, Availability before) {
    return checked(Proofs.atBest(check, function.at(condition), true), before);
  }

  /** A sufficient check shows that there was a start. Whether it covers the server is for {@link HealthPaths} to decide. */
  private static Availability checked(Proof proof, Availability before) {
    return before.isOutage() && before.isUpAfter(proof) ? Availability.STARTED : before;
  }

  @Override
  public Availability left(Statement.With with, Availability before) {
    var now = before;
    for (var call : with.scopes().reversed()) {
      var scope = function.at(call).callee();
      if (scope.isPresent() && scope.get().node() instanceof Declaration.Scope declared) {
        now = through(function.at(call), scope.get().at(declared.leave()), now);
      }
    }
    return now;
  }

  @Override
  public Availability join(Availability one, Availability other) {
    return either(one, other);
  }

  /** The state that needs more to be up again. */
  static Availability either(Availability one, Availability other) {
    return BY_CAUTION.indexOf(one) >= BY_CAUTION.indexOf(other) ? one : other;
  }
}

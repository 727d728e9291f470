package dev.upg.run.eval;

import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.meaning.Availability.Transition;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.tree.Foreach;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Moment.Recovery.Progress;
import dev.upg.run.state.Notes;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What a rollback knows of one node. It is journaled, so it outlasts a resume. */
record DownNode(String name, Frame frame) {
  private record State(Progress progress, boolean hasFailed, Optional<Availability> server) {}

  /** Whether it has come just so far, and hasn't failed since. */
  boolean is(Progress progress) {
    var state = state();
    return state.progress() == progress && !state.hasFailed();
  }

  boolean hasFailed() {
    return state().hasFailed();
  }

  /** Empty while the server is as the undone run has left it. */
  Optional<Availability> server() {
    return state().server();
  }

  boolean isUpAfter(Proof check) {
    return server().orElseGet(this::asLeft).isUpAfter(check);
  }

  /** A playbook without a start that upg recognizes must bring the node back with some other command. */
  private Availability asLeft() {
    return frame.program().changes().transitions().hasKnownStart() ? Availability.STOPPED : Availability.IN_DOUBT;
  }

  void follow(Transition change) {
    var before = server().orElseGet(this::asLeft);
    if (before.after(change) != before || change.beginsOutage()) {
      update(state -> new State(state.progress(), state.hasFailed(), Optional.of(before.after(change))));
    }
  }

  /** It gets a change that is no mere setting. Only a stop or a start outdates the check that has found it up. */
  void changed(ChangeMeaning change) {
    boolean outdatesChecks = change.takesDown() || change.kind() == ChangeMeaning.Kind.STARTS;
    if (is(Progress.UNTOUCHED) || (is(Progress.UP) && outdatesChecks)) {
      update(state -> new State(Progress.CHANGED, false, state.server()));
    }
  }

  void foundUp() {
    update(state -> new State(Progress.UP, false, Optional.of(Availability.UP)));
  }

  /** A failure before its first change leaves it as it was. */
  void failed() {
    update(state -> new State(state.progress(), state.progress() != Progress.UNTOUCHED, state.server()));
  }

  /** What has failed runs again now. */
  void retried() {
    update(state -> new State(state.progress(), false, state.server()));
  }

  void failedCheckOf(Foreach loop) {
    notes().once(failedCheck(loop), frame.ledger());
  }

  boolean hasFailedCheckOf(Foreach loop) {
    return notes().has(failedCheck(loop));
  }

  private Moment.FailedCheck failedCheck(Foreach loop) {
    return new Moment.FailedCheck(frame.ledger().time(), name, loop.span().file().name(), loop.span().start());
  }

  void interlocked() {
    notes().once(new Moment.Interlocked(frame.ledger().time(), name), frame.ledger());
  }

  boolean isInterlocked() {
    return notes().has(new Moment.Interlocked(frame.ledger().time(), name));
  }

  boolean isInLimit() {
    return frame.program().bound().limit().map(names -> names.contains(name)).orElse(true);
  }

  private State state() {
    return notes().recovery(name).map(last -> new State(last.progress(), last.hasFailed(), last.server()))
        .orElseGet(() -> new State(Progress.UNTOUCHED, false, Optional.empty()));
  }

  private void update(UnaryOperator<State> change) {
    // The items of an inner loop may work on one node at the same time.
    synchronized (notes()) {
      var before = state();
      var after = change.apply(before);
      if (!after.equals(before)) {
        notes().record(
            new Moment.Recovery(frame.ledger().time(), name, after.progress(), after.hasFailed(), after.server()),
            frame.ledger());
      }
    }
  }

  private Notes notes() {
    return frame.ledger().notes();
  }
}

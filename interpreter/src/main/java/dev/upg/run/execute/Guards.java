package dev.upg.run.execute;

import dev.upg.language.diagnostic.Note;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Frame;
import java.util.Optional;

/** {@code guard}: what must hold all through a block. */
final class Guards {
  private final RunServices run;
  private final HealthGates gates;

  Guards(RunServices run, HealthGates gates) {
    this.run = run;

    this.gates = gates;
  }

  Optional<Value> run(Statement.Guard guard, Frame frame) {

    var guarding = new Guarding(guard, frame, run);
    gates.guards(guard.condition(), frame);
    guarding.ask();
    var looking = guarding.lookInBackground();
    Optional<Value> returned;
    try {
      returned = frame.guardedBy(guarding).run(guard.body());
    } catch (Failure failure) {
      throw failure.isOf(guarding) ? failure.withoutCalls() : beside(failure, guarding);
    } finally {
      looking.close();
    }
    guarding.end();
    return returned;
  }

  /** What went wrong first counts; that the guard is broken, too, is told beside it. */
  private static Failure beside(Failure first, Guarding guarding) {
    return guarding.breach()
        .map(breach -> first.with(first.bare().with(new Note("also", breach.getMessage())))).orElse(first);
  }
}

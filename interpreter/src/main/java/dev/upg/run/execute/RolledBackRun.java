package dev.upg.run.execute;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.bind.Bound;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;

/** The run that a rollback undoes. */
@FunctionalInterface
public interface RolledBackRun {
  /**
   * Aborts it, unless it has ended, and returns why that failed.
   *
   * @param abort makes the abort from the run's own playbook and journal
   */
  Optional<Diagnostic> close(BiFunction<Bound, Recording, Run> abort) throws IOException, InterruptedException;
}

package dev.upg.run.session;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.journal.RunFiles;
import java.io.IOException;
import java.util.List;

/** Whoever asks for a run: shows it, answers its questions, and may stop it. The command line is one. */
public interface FrontEnd {
  /** Problems that were found before the run. */
  void show(List<Diagnostic> diagnostics);

  /** Something to know that doesn't prevent the run. */
  void hint(String text);

  /** What upg is doing while that takes a moment. */
  default void progress(String text) {}

  /** What upg does from now on. A terminal shows it while there is no other output. */
  default void activity(String text) {}

  /** Why nothing was run, or why the run's records are incomplete. */
  void error(String text);

  /** Answers questions that aren't the playbook's. */
  Confirmation person();

  /** Whether the playbook's own questions will get an answer. */
  boolean canConfirm();

  /** The {@code confirm} statements that the operator has approved by name. */
  default List<String> approved() {
    return List.of();
  }

  /** Secrets to mask that aren't among the playbook's inputs. */
  default List<String> credentials() {
    return List.of();
  }

  /** From now on requests to stop go there. False when one has come already: then it must not start. */
  boolean attach(Stoppable work);

  /** Requests a stop, as Ctrl-C does. From any thread. */
  void stop(String why);

  /** The run has its folder and the cluster's lock. */
  Observer observe(RunFiles folder) throws IOException;

  /** Follows one run. */
  interface Observer extends EventListener, AutoCloseable {
    Operator operator();

    /**
     * The journal says that this process works on the run.
     *
     * @param how {@code run}, {@code resume} or {@code abort}
     */
    default void started(String how) throws IOException {}

    /** May steer the run while it executes. */
    default RunEvent.Outcome execute(Run run) {
      return run.execute();
    }

    /** The journal has the run's end. */
    default void ended() {}

    @Override
    default void close() throws IOException {}
  }
}

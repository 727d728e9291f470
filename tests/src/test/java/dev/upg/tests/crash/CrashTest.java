package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.Run;
import dev.upg.run.history.History;
import dev.upg.run.journal.JournalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three nodes that are folders of this machine, and a playbook of every kind of statement that the journal knows. {@link RehearsalsTest} cuts it at each entry. */
@Execution(ExecutionMode.CONCURRENT)
final class CrashTest {
  @TempDir
  private Path folder;

  @Test
  void undisturbedItEndsAsItShould() throws IOException {
    var state = new State(folder);
    try (var journal = state.run.begin(); var machines = FolderRun.machines()) {
      assertEquals(Outcome.SUCCEEDED, state.run.run(journal, machines, History.none(), 1, false));
    }
    state.assertUpgraded();
  }

  @Test
  void aConnectionThatBreaksAtEachChangeIsFoundAgain() throws IOException {
    var state = new State(folder);
    try (var journal = state.run.begin(); var machines = new LosingConnections(FolderRun.machines())) {
      assertEquals(Outcome.SUCCEEDED, state.run.run(journal, machines, History.none(), 1, false));
    }
    state.assertUpgraded();
  }

  /** A scope is entered and a change is cut: whoever is stopped before he has found out about the change has put nothing back. */
  @Test
  void anAbortThatIsStoppedWhileItLooksForAnEndFails() throws IOException {
    var state = new State(Files.createDirectories(folder.resolve("stopped")));
    var history = History.none();
    for (int at = 2; history.open().isEmpty() || history.scopes().isEmpty(); at++) {
      state = new State(Files.createDirectories(folder.resolve("stopped-" + at)));
      state.run.runAndDie(at, true);
      history = History.of(JournalFile.read(state.run.journal()).entries());
    }
    var contents = JournalFile.read(state.run.journal());
    var stopped = new AtomicReference<Run>();
    try (var journal = JournalFile.append(state.run.journal(), contents);
        var machines = new LosingConnections(FolderRun.machines(), () -> stopped.get().stop("a test"))) {
      stopped.set(state.run.prepared(journal, machines, history, 2, true));
      assertEquals(Outcome.FAILED, stopped.get().execute());
    }
    try (var journal = JournalFile.append(state.run.journal(), JournalFile.read(state.run.journal()));
        var machines = FolderRun.machines()) {
      var next = History.of(JournalFile.read(state.run.journal()).entries());
      assertEquals(Outcome.ABORTED, state.run.run(journal, machines, next, 3, true));
    }
    state.assertPutBack();
  }

  /** The three nodes of one run. */
  private static final class State {
    private final FolderRun run;
    private final List<NodeFolder> nodes = new ArrayList<>();

    State(Path folder) throws IOException {
      for (var name : NodeFolder.NAMES) {
        nodes.add(NodeFolder.create(name, folder.resolve(name)));
      }
      run = new FolderRun(folder, NodeFolder.PLAYBOOK, NodeFolder.NAMES);
    }

    void assertUpgraded() throws IOException {
      for (var node : nodes) {
        assertEquals(List.of(), node.problems());
      }
      run.assertNoJobs();
    }

    void assertPutBack() throws IOException {
      for (var node : nodes) {
        assertTrue(node.isPutBack(), node.log()::toString);
      }
    }
  }
}

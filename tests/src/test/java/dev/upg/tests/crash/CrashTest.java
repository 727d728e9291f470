package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.Run;
import dev.upg.run.journal.History;
import dev.upg.run.journal.JournalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three nodes that are folders of this machine, and a playbook of every kind of statement that the journal knows. */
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

  /** One point in so many is tried; {@code -Dcrash.step=1} tries all. */
  private static final int STEP = Integer.getInteger("crash.step", 12);
  private static final int FIRST = new Random(FolderRun.SEED).nextInt(STEP);

  @Test
  void cutSomewhereItGoesOnOrCanBeAborted() throws IOException {
    var random = new Random(FolderRun.SEED);
    int at = 2 + random.nextInt(entries() - 1);
    System.out.println("crash test: entry " + at + ", -Dcrash.seed=" + FolderRun.SEED);
    cutAndGoOn(at, random.nextBoolean());
    cutAndAbort(at);
  }

  /** Two disasters in one run, which a rehearsal never combines: a kill, then a resume that loses its connection at every change. */
  @Thorough
  @TestFactory
  Stream<DynamicTest> cutAnywhereItGoesOn() throws IOException {
    int entries = entries();
    return IntStream.rangeClosed(2, entries).filter(at -> at % STEP == FIRST).boxed()
        .flatMap(at -> Stream.of(true, false)
            .map(written -> DynamicTest.dynamicTest("entry " + at + (written ? " written" : " not written"),
                () -> cutAndGoOn(at, written))));
  }

  @Thorough
  @TestFactory
  Stream<DynamicTest> cutAnywhereItCanBeAborted() throws IOException {
    int entries = entries();
    return IntStream.rangeClosed(2, entries).filter(at -> at % (2 * STEP) == FIRST).boxed()
        .map(at -> DynamicTest.dynamicTest("entry " + at, () -> cutAndAbort(at)));
  }

  private int entries() throws IOException {
    var state = new State(Files.createDirectories(folder.resolve("count")));
    try (var journal = state.run.begin(); var machines = FolderRun.machines()) {
      state.run.run(journal, machines, History.none(), 1, false);
    }
    return JournalFile.read(state.run.journal()).entries().size() - 1;
  }

  private void cutAndGoOn(int at, boolean written) throws IOException {
    var state = new State(Files.createDirectories(folder.resolve("cut-" + at + written)));
    state.run.runAndDie(at, written);
    var contents = JournalFile.read(state.run.journal());
    try (var journal = JournalFile.append(state.run.journal(), contents);
        var machines = new LosingConnections(FolderRun.machines())) {
      assertEquals(Outcome.SUCCEEDED, state.run.run(journal, machines, History.of(contents.entries()), 2, false));
    }
    state.assertUpgraded();
  }

  private void cutAndAbort(int at) throws IOException {
    var state = new State(Files.createDirectories(folder.resolve("abort-" + at)));
    state.run.runAndDie(at, true);
    var changes = state.changes();
    var contents = JournalFile.read(state.run.journal());
    try (var journal = JournalFile.append(state.run.journal(), contents); var machines = FolderRun.machines()) {
      state.run.run(journal, machines, History.of(contents.entries()), 2, true);
    }
    state.assertPutBack();
    assertEquals(changes, state.changes(), "an abort does nothing new");
    state.run.assertNoJobs();
  }

  /** A scope is entered and a change is cut: whoever is stopped before he has found out about the change has put nothing back. */
  @Test
  void anAbortThatIsStoppedWhileItLooksForAnEndFails() throws IOException {
    var state = new State(Files.createDirectories(folder.resolve("stopped")));
    var history = History.none();
    for (int at = 2; history.open().isEmpty() || history.enteredScopes().isEmpty(); at++) {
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

    /** All that was done on the nodes but putting back. */
    List<String> changes() throws IOException {
      return logs().lines().filter(line -> !line.isEmpty() && !line.equals("leave")).toList();
    }

    String logs() throws IOException {
      var logs = new StringBuilder();
      for (var node : nodes) {
        logs.append(node.name()).append('\n').append(node.read("log")).append('\n');
      }
      return logs.toString();
    }

    void assertPutBack() throws IOException {
      for (var node : nodes) {
        assertTrue(node.isPutBack(), node.log()::toString);
      }
    }
  }
}

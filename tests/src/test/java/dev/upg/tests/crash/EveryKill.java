package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.history.History;
import dev.upg.run.journal.JournalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Kills a playbook before each of its journal entries, then resumes or aborts it. Its group {@code web} has the nodes a and b. */
public final class EveryKill {
  private EveryKill() {}

  /** Each time, {@code check} gets the directory that holds the nodes' homes. */
  public static void of(String playbook, Path parent, boolean aborts, ThrowingConsumer<Path> check) throws IOException {
    for (int at = 2;; at++) {
      var folder = Files.createDirectory(parent.resolve("kill-" + at));
      Files.createDirectory(folder.resolve("a"));
      Files.createDirectory(folder.resolve("b"));
      var run = new FolderRun(folder, Files.writeString(folder.resolve("cut.upg"), playbook), List.of("a", "b"));
      var undisturbed = run.runAndDie(at, false);
      if (undisturbed.isPresent()) {
        assertEquals(Outcome.SUCCEEDED, undisturbed.get());
        return;
      }
      var contents = JournalFile.read(run.journal());
      try (var journal = JournalFile.append(run.journal(), contents); var machines = FolderRun.machines()) {
        var outcome = run.run(journal, machines, History.of(contents.entries()), 2, aborts);
        var story = "killed before entry " + at + " of\n" + Files.readString(run.journal());
        assertEquals(aborts ? Outcome.ABORTED : Outcome.SUCCEEDED, outcome, story);
        assertDoesNotThrow(() -> check.accept(folder), story);
      }
    }
  }
}

package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.history.History;
import dev.upg.run.journal.JournalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The connection drops before a stop reaches its node. The last check is out of date by the time that upg has reconnected. */
final class ResentStopTest {
  private Path healthy;
  private Path log;
  private FolderRun run;

  @BeforeEach
  void write(@TempDir Path folder) throws IOException {
    var home = Files.createDirectory(folder.resolve("a"));
    healthy = Files.createFile(home.resolve("healthy"));
    log = home.resolve("log");
    var playbook = Files.writeString(folder.resolve("stop.upg"), """
        playbook "Stop"
        type Server = node { home: path }
        inventory { group web: Server { nodes 1.. } }
        probe is_spare(node: Server) { probe node in node.home "echo check >> log; test -e healthy" }
        ## @interlock is_spare, is_spare
        action last_check(node: Server) { is_spare(node) }
        ## @disrupts
        action halt(node: Server) { remote node in node.home "echo stop >> log" }
        foreach node in web { last_check(node); halt(node) }
        """);
    run = new FolderRun(folder, playbook, List.of("a"));
  }

  @Test
  void itIsNotSentToAClusterThatHasChangedAndAResumeSendsItOnce() throws IOException {
    try (var journal = run.begin();
        var machines = new LosingConnections(FolderRun.machines(), () -> assertTrue(healthy.toFile().delete()))) {
      assertEquals(Outcome.FAILED, run.run(journal, machines, History.none(), 1, false));
    }
    assertEquals(0, stops());
    assertTrue(History.of(JournalFile.read(run.journal()).entries()).open().isEmpty(), "the stop is in doubt");
    Files.createFile(healthy);
    assertEquals(Outcome.SUCCEEDED, run.goOn(2, false));
    assertEquals(1, stops());
  }

  private long stops() throws IOException {
    return Files.readAllLines(log).stream().filter("stop"::equals).count();
  }
}

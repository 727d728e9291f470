package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Thorough;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import dev.upg.tests.crash.Rehearsal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@link WayBack} on the models, over SSH and on a clock that skips waits. {@code servers.txt} has it for the other databases. */
@Thorough
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Execution(ExecutionMode.CONCURRENT)
final class ModelsWayBackTest {
  @TempDir
  private Path folder;

  @Test
  void pegasus() throws Exception {
    prove("pegasus");
  }

  @Test
  void openmldb() throws Exception {
    prove("openmldb");
  }

  @Test
  void dolphindb() throws Exception {
    prove("dolphindb");
  }

  private void prove(String database) throws Exception {
    var playbook = Programs.ROOT.resolve("playbooks/" + database + "/upgrade.upg");
    var clock = Clock.leaping();
    try (var cluster = new Rehearsal(playbook.toString(), Map.of()).database()
        .plan(new PracticeOptions(clock, List.of(), PracticeShape.USUAL)).start()) {
      var wayBack = new WayBack(cluster, playbook, folder, (status, arguments) -> {
        var result = AuditedJournal.session(folder).on(clock).run(arguments.toArray(String[]::new));
        assertEquals(status, result.code(), result::seen);
        return result.seen();
      });
      wayBack.prove(Optional.empty());
      assertEquals(Optional.empty(), cluster.control().lostWrites());
    }
  }
}

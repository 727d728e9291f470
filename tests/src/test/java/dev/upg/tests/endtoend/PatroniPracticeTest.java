package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * PostgreSQL streams before Patroni reports it as running. If the practice cluster's {@code check} asked only
 * PostgreSQL, a run could start while its preflight still fails.
 */
@Thorough
final class PatroniPracticeTest {
  @Test
  void aMemberIsHealthyOnlyIfPatroniSaysSo(@TempDir Path folder) throws IOException {
    var context = new PracticeFolders.Context(folder, name -> Optional.ofNullable(System.getenv(name)),
        System.out::println);
    try (var cluster = PracticeClusters.in(Programs.ROOT.resolve("playbooks/patroni/practice"), context)
        .plan(new PracticeOptions(Clock.system(), List.of(), PracticeShape.USUAL, true)).start()) {
      var control = cluster.control();
      assertTrue(control.server("pg-2").running());
      var patroni = ProcessHandle.allProcesses().filter(process -> isPatroni(process, cluster.homes().get("pg-2")))
          .toList();
      assertEquals(1, patroni.size());

      // After SIGKILL, PostgreSQL goes on streaming.
      patroni.getFirst().destroyForcibly();
      patroni.getFirst().onExit().join();

      assertFalse(control.server("pg-2").running());
      assertTrue(control.server("pg-3").running());
    }
  }

  private static boolean isPatroni(ProcessHandle process, Path home) {
    try {
      return process.info().commandLine().orElse("").endsWith("patroni patroni.yml")
          && Files.isSameFile(Path.of("/proc/" + process.pid() + "/cwd"), home);
    } catch (IOException gone) {
      return false;
    }
  }
}

package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

@Thorough
final class WarmUpTest {
  /** What it doesn't come to is loaded slowly at each start, and nobody is told. */
  @Test
  void itChecksFailsAndGoesOn(@TempDir Path folder) throws IOException, InterruptedException {
    var playbook = Path.of(System.getProperty("upg.root"), "playbooks/pegasus/settings.upg");
    try (var warmUp = UpgProcess.startWarmUp(folder, playbook.toString())) {
      int code = warmUp.end();
      assertEquals(0, code, warmUp.seen());
      assertTrue(warmUp.seen().contains("no problems in 1 file"), warmUp.seen());
      assertTrue(warmUp.seen().contains("it goes on later"), warmUp.seen());
      assertTrue(warmUp.seen().contains("Resuming"), warmUp.seen());
    }
  }
}

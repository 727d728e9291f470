package dev.upg.practice;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class FrozenProcessesTest {
  @Test
  void onlyTheHostsServerHangsAndItContinuesDespiteAnInterrupt(@TempDir Path folder) throws Exception {
    var host = folder.toRealPath().resolve("db-1");
    var server = startServer(host);
    var neighbor = startServer(host.resolveSibling("db-10"));
    var client = new ProcessBuilder("sleep", "600").directory(host.toFile()).start();
    try {
      var frozen = FrozenProcesses.in(host);
      while (!isSuspended(server)) {
        assertFalse(Thread.interrupted(), "the server is still running");
      }
      assertFalse(isSuspended(neighbor) || isSuspended(client.toHandle()));
      Thread.currentThread().interrupt();
      frozen.thaw();
      assertTrue(Thread.interrupted());
      assertFalse(isSuspended(server));
    } finally {
      server.destroyForcibly();
      neighbor.destroyForcibly();
      client.destroyForcibly();
    }
  }

  private static ProcessHandle startServer(Path home) throws IOException, InterruptedException {
    new ProcessBuilder("setsid", "sh", "-c", "sleep 600 > /dev/null 2>&1 & echo $! > pid")
        .directory(Files.createDirectory(home).toFile()).start().waitFor();
    return ProcessHandle.of(Long.parseLong(Files.readString(home.resolve("pid")).strip())).orElseThrow();
  }

  private static boolean isSuspended(ProcessHandle process) throws IOException {
    return Files.readString(Path.of("/proc/" + process.pid() + "/stat")).contains(") T ");
  }
}

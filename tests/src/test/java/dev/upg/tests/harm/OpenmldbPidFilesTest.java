package dev.upg.tests.harm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.tests.library.OnThisMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenMLDB's {@code start.sh stop} signals whatever its PID files name. Here they name another installation's tablet. */
class OpenmldbPidFilesTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "Stop"
      use openmldb_server as server
      inventory { group host { nodes 1..; home: path } }
      %s
      """);
  private static final String STOP = "server.stop(host[0], \"tablet\", 20s)";

  @TempDir
  private Path scratch;
  private final List<Process> started = new ArrayList<>();
  private Path home;
  private Process other;

  @BeforeEach
  void installTwice() throws IOException {
    home = install("tablet");
    other = start(install("tablet-2"));
  }

  @AfterEach
  void stop() {
    started.forEach(Process::destroyForcibly);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tablet.pid", "tablet.pid.child"})
  void aStalePidIsNotSignaled(String file) throws Exception {
    var own = start(home);
    Files.writeString(home.resolve("bin").resolve(file), other.pid() + "\n");
    MACHINE.said(home, STOP);
    assertTrue(own.waitFor(1, TimeUnit.MINUTES));
    assertResponds(other);
  }

  @Test
  void aStoppedTabletsPidIsNotSignaled() throws IOException {
    var file = Files.writeString(home.resolve("bin/tablet.pid"), other.pid() + "\n");
    MACHINE.said(home, STOP);
    assertFalse(Files.exists(file));
    assertResponds(other);
  }

  /** The link's target is the other tablet's PID file, or has no PID. */
  @ParameterizedTest
  @ValueSource(strings = {"%d\n", "", "not a PID\n"})
  void theTargetOfALinkedPidFileIsKept(String format) throws Exception {
    var own = start(home);
    var text = format.replace("%d", Long.toString(other.pid()));
    var target = Files.writeString(scratch.resolve("shared.pid"), text);
    Files.createSymbolicLink(home.resolve("bin/tablet.pid"), target);
    MACHINE.said(home, STOP);
    assertTrue(own.waitFor(1, TimeUnit.MINUTES));
    assertEquals(text, Files.readString(target));
    assertResponds(other);
  }

  private Path install(String name) throws IOException {
    var bin = Files.createDirectories(scratch.resolve(name).resolve("bin"));
    Files.writeString(bin.resolve("start.sh"), """
        for file in "bin/$2.pid" "bin/$2.pid.child"; do
          if [ -f "$file" ]; then kill "$(cat "$file")"; rm "$file"; fi
        done
        """);
    var program = Files.writeString(bin.resolve("openmldb"), "#!/bin/sh\nwhile read -r line; do echo; done\n");
    Executable.make(program);
    return scratch.resolve(name);
  }

  private Process start(Path directory) throws IOException {
    var process = new ProcessBuilder("sh", "-c", "exec ./bin/openmldb --flagfile=./conf/tablet.flags")
        .directory(directory.toFile()).start();
    started.add(process);
    assertResponds(process);
    return process;
  }

  private static void assertResponds(Process process) throws IOException {
    process.getOutputStream().write('\n');
    process.getOutputStream().flush();
    assertEquals('\n', process.getInputStream().read());
  }
}

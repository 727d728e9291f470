package dev.upg.tests.openmldb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Executable;
import dev.upg.tests.library.OnThisMachine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes under a shell, as {@code ssh} and {@code mon} leave them: the shell has the component's command line, too. */
class ComponentProcessesTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "Processes"
      use openmldb
      use openmldb_server as server
      inventory { group host { nodes 1..; home: path } }
      say "${%s}"
      """);
  private static final String TABLET = "./bin/openmldb --flagfile=./conf/tablet.flags";

  @TempDir
  private Path home;
  private Process shell;

  @AfterEach
  void stop() {
    if (shell != null) {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }

  /** It also reports a slow start as failed, so only the wait for the component decides. */
  @Test
  void aStartScriptThatExitsWithOneDoesNotFailTheStart() throws IOException {
    Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("start.sh"), "echo \"$*\" > called; exit 1\n");
    assertEquals(List.of(), new OnThisMachine("""
        playbook "Start"
        use openmldb
        inventory { group host { nodes 1..; home: path } }
        %s
        """).said(home, "openmldb.process(host[0], \"tablet\").start()"));
    assertEquals("start tablet\n", Files.readString(home.resolve("called")));
  }

  private void program(String name, String script) throws IOException {
    var file = home.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Executable.make(file);
  }

  /** Returns the process ID of the component, which uses a megabyte more memory than its shell. */
  private long start(String program, String command) throws IOException {
    program(program, "data=$(printf %01000000d 0)\necho up\nread -r line");
    shell = new ProcessBuilder("sh", "-c", command + " ; :").directory(home.toFile()).redirectErrorStream(true).start();
    assertEquals("up", shell.inputReader().readLine());
    return shell.children().findFirst().orElseThrow().pid();
  }

  @Test
  void theShellThatStartedATabletIsNotATablet() throws IOException {
    long tablet = start("bin/openmldb", TABLET);
    assertEquals(List.of("[" + tablet + "]"), MACHINE.said(home, "server.processes(host[0], \"tablet\")"));
  }

  @Test
  void theShellThatStartedATaskmanagerIsNotATaskmanager() throws IOException {
    long manager = start("taskmanager/bin/taskmanager.sh", "cd taskmanager/bin && sh ./taskmanager.sh");
    assertEquals(List.of("[" + manager + "]"), MACHINE.said(home, "server.processes(host[0], \"taskmanager\")"));
  }

  /** A standby reports no version, so this is all that shows one that was started before the installation. */
  @Test
  void aTaskmanagerWhoseFilesWereMovedAwayRunsTheEarlierVersion() throws IOException {
    start("taskmanager/bin/taskmanager.sh", "cd taskmanager/bin && sh ./taskmanager.sh");
    program("bin/openmldb", "echo openmldb version 0.9.2");
    program("bin/.packages/old-1/openmldb", "echo openmldb version 0.8.5");
    for (var folder : List.of("bin", "taskmanager")) {
      Files.createDirectories(home.resolve(folder + "/.packages/old-1"));
      Files.writeString(home.resolve(folder + "/.packages/previous"), "old-1\n");
    }
    // Like a standby's port, it refuses connections.
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress("127.0.0.1", 0));
      var standby = new OnThisMachine("""
          playbook "Standby"
          use openmldb
          inventory { group host { nodes 1..; home: path; endpoint: string = "127.0.0.1:PORT" } }
          let cluster = openmldb.Cluster([], [], [], host, "", "", 10s, "direct")
          say "${%s ?? version("0")}"
          """.replace("PORT", Integer.toString(closed.getLocalPort())));
      assertEquals(List.of("0.9.2"), standby.said(home, "cluster.running_version(host[0])"));
      Files.move(home.resolve("taskmanager/bin"), home.resolve("taskmanager/.packages/old-1/bin"));
      assertEquals(List.of("0.8.5"), standby.said(home, "cluster.running_version(host[0])"));
    }
  }

  @Test
  void freeMemoryCountsTheTabletAndNotItsShell() throws IOException {
    long tablet = start("bin/openmldb", TABLET);
    Files.writeString(home.resolve("bin/tablet.pid.child"), shell.pid() + "\n");
    Files.writeString(Files.createDirectory(home.resolve("conf")).resolve("tablet.flags"), "--max_memory_mb=32\n");
    long free = Long.parseLong(MACHINE.said(home, "openmldb.free_memory(host[0])").getFirst());
    var status = Files.readString(Path.of("/proc/" + tablet + "/status"));
    long used = Long.parseLong(status.replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
    assertEquals(32 * 1024 - used, free / 1024.0, 256);
  }
}

package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which processes {@code proc.running_from} tells apart: real ones of this machine. */
class RunningFromTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "Processes"
      use proc
      inventory { group host { nodes 1..; home: path } }
      say "${proc.running_from(host[0], host[0].home, %s)}"
      """);
  private static final String SERVER = "what: \"this server\", patterns: [\"*keeper*-role replica *\"], ";

  @TempDir
  private Path folder;

  private Path home;
  private final Collection<Process> started = new ArrayList<>();

  @BeforeEach
  void aHomeWithABlank() throws IOException {
    home = Files.createDirectories(folder.toRealPath().resolve("the home"));
  }

  @AfterEach
  void end() {
    started.forEach(Process::destroyForcibly);
  }

  /** A process that waits for its input, with this program and these words on its command line. */
  private long start(Path place, String program, String... words) throws IOException {
    Files.createDirectories(place);
    var file = Files.writeString(place.resolve(program), "#!/bin/sh\necho up\nread -r line\n");
    Executable.make(file);
    var process = new ProcessBuilder(Stream.concat(Stream.of("./" + program), Stream.of(words)).toList())
        .directory(place.toFile()).start();
    started.add(process);
    assertEquals('u', process.getInputStream().read());
    return process.pid();
  }

  private void assertFinds(String asked, Long... pids) throws IOException {
    assertEquals(List.of(List.of(pids).toString()), MACHINE.said(home, asked));
  }

  @Test
  void thoseWithTheCommandAndTheFolder() throws IOException {
    long meant = start(home.resolve("bin"), "keeper", "-role", "replica");
    start(home.resolve("bin"), "keeper", "-role", "meta");
    start(home.resolve("bin/deeper"), "keeper", "-role", "replica");
    start(folder.resolve("another/bin"), "keeper", "-role", "replica");
    assertFinds(SERVER + "folders: [\"bin\"]", meant);
    assertFinds(SERVER + "folders: [\"bin\"], except: [\"*-role re*\"]");
    assertFinds(SERVER + "folders: [\"lib\"]");
  }

  @Test
  void thoseBelowAFolderAndThoseWhoseFolderIsGone() throws IOException {
    long meant = start(home.resolve("bin"), "keeper", "-role", "replica");
    Files.createDirectories(home.resolve(".packages"));
    Files.move(home.resolve("bin"), home.resolve(".packages/1"));
    assertFinds(SERVER + "folders: [\"bin\"]");
    assertFinds(SERVER + "folders: [\"bin\"], below: [\".packages\"]", meant);
    Files.move(home.resolve(".packages/1"), home.resolve("bin"));
    Files.delete(home.resolve("bin/keeper"));
    Files.delete(home.resolve("bin"));
    assertFinds(SERVER + "folders: [\"bin\"]", meant);
  }

  /** As `ssh host 'cd …; ./keeper … &'` leaves it: its command line has all of the server's. */
  @Test
  void notTheShellThatStartsOne() throws IOException {
    long meant = start(home.resolve("bin"), "keeper", "-role", "replica");
    var shell = new ProcessBuilder("sh", "-c", "./keeper -role replica ; :").directory(home.resolve("bin").toFile())
        .start();
    started.add(shell);
    assertEquals('u', shell.getInputStream().read());
    var child = shell.children().findFirst().orElseThrow();
    child.onExit().thenRun(shell::destroy);
    assertFinds(SERVER + "folders: [\"bin\"], programs: [\"keeper\"]", meant, child.pid());
    child.destroyForcibly();
  }

  @Test
  void foldersMayBeAbsolute() throws IOException {
    var place = folder.toRealPath().resolve("else where/bin");
    long meant = start(place, "keeper", "-role", "replica", folder.toString());
    var server = "what: \"it\", patterns: [\"*keeper*%s *\"], programs: [\"keeper\"], ".formatted(folder);
    assertFinds(server + "folders: [\"%s\"]".formatted(place), meant);
    assertFinds(server + "folders: [\"%s\"]".formatted(place.getParent()));
    for (var above : List.of(place, place.getParent() + "/", "/")) {
      assertFinds(server + "folders: [], below: [\"%s\"]".formatted(above), meant);
    }
    assertFinds(server + "folders: [], below: [\"%s\"]".formatted(home));
  }

  @Test
  void thoseThroughALinkedFolder() throws IOException {
    long meant = start(folder.toRealPath().resolve("elsewhere"), "keeper", "-role", "replica");
    Files.createSymbolicLink(home.resolve("bin"), folder.resolve("elsewhere"));
    assertFinds(SERVER + "folders: [\"bin\"]", meant);
  }

  @Test
  void notThoseWhoseProgramOnlyContainsTheName() throws IOException {
    start(home.resolve("bin"), "keeper2", "-role", "replica");
    assertFinds(SERVER + "folders: [\"bin\"], programs: [\"keeper\", \"keep\", \"as\"]");
  }

  /** The script runs with a `readlink` that fails, as it does for another user's process. */
  @Test
  void aProcessThatCannotBeInspectedIsAnError() throws IOException {
    start(home.resolve("bin"), "keeper", "-role", "replica");
    var asked = SERVER + "folders: [\"bin\"], programs: [\"keeper\"]";
    var said = MACHINE.said(home, "readlink() { return 1; }\n", asked).toString();
    assertTrue(said.contains("may be this server, but its working directory can't be read"), said);
  }

  /**
   * The first process of a PID namespace stays in the middle of its exit until the others are reaped, and {@code cat} reaps none. It is
   * killed between the listing and the inspection.
   */
  @Gate
  @Test
  void aProcessThatIsSlowToExitIsNotFound() throws IOException {
    start(home.resolve("bin"), "keeper");
    var namespace = new ProcessBuilder("unshare", "--pid", "sh", "-c",
        "exec 3<&0; ./keeper -role replica <&3 & cat <&3 & echo up; exec cat").directory(home.resolve("bin").toFile())
        .start();
    started.add(namespace);
    assertEquals(6, namespace.getInputStream().readNBytes(6).length, "both say `up`");
    assertEquals(List.of("[]"), MACHINE.said(home, """
        readlink() { kill -KILL "$pid"; while command readlink "$1" > /dev/null; do :; done; return 1; }
        """, SERVER + "folders: [\"bin\"], programs: [\"keeper\"]"));
  }

  /** Each of the other processes matches the pattern, but runs another program. */
  @Test
  void otherProcessesAreNotInspected() throws IOException {
    long meant = start(home.resolve("bin"), "keeper", "-role", "replica");
    for (int i = 0; i < 3; i++) {
      start(home.resolve("bin"), "other", "keeper", "-role", "replica");
    }
    var log = folder.resolve("inspected");
    assertEquals(List.of("[" + meant + "]"),
        MACHINE.said(home, "readlink() { echo \"$1\" >> '" + log + "'; command readlink \"$1\"; }\n",
            SERVER + "folders: [\"bin\"], programs: [\"keeper\"]"));
    assertEquals(List.of("/proc/" + meant + "/cwd"), Files.readAllLines(log));
  }

  @Test
  void thoseWithALineBreakInAnArgument() throws IOException {
    long meant = start(home.resolve("bin"), "keeper", "-banner", "one\ntwo", "-role", "replica");
    assertFinds(SERVER + "folders: [\"bin\"], programs: [\"keeper\"]", meant);
  }

  /** `ps` cuts at the width of the terminal that a shell was told of. */
  @Test
  void thoseWithALongCommandLine() throws IOException {
    long meant = start(home.resolve("bin"), "keeper", "-cp", "lib/one.jar:lib/another.jar", "-role", "replica");
    assertEquals(List.of(List.of(meant).toString()),
        MACHINE.said(home, "export COLUMNS=40\n", SERVER + "folders: [\"bin\"]"));
  }
}

package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.SudoLogin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts on a node remove, overwrite and kill only what is upg's own. */
final class NodeHarmTest {
  @TempDir
  Path home;

  private Path file(String name, String text) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    return Files.writeString(home.resolve(name), text);
  }

  private int run(NodeScript script, String... arguments) throws Exception {
    var process = start(script.with(List.of(arguments)));
    process.getInputStream().readAllBytes();
    return process.waitFor();
  }

  private Process start(String script) throws IOException {
    var command = new ProcessBuilder("sh", "-c", script).directory(home.toFile())
        .redirectInput(file("input", "new\n").toFile()).redirectErrorStream(true);
    command.environment().put("HOME", home.toString());
    command.environment().put("UPG_LOCK_DIR", home.toString());
    command.environment().put("upg_k", NodeScript.KEEPER.text());
    return command.start();
  }

  /** The job's `pid` names a server, as it may after a reboot. Ctrl-C comes while upg reads the job's output. */
  @ParameterizedTest
  @ValueSource(strings = {"0 end\n", ""})
  void stoppingKillsNothingByTheProcessIdOfAJobThatIsOver(String code) throws Exception {
    var server = new ProcessBuilder("sh", "-c", "exec 3<&0; cat <&3 & echo up; wait").start();
    try (var machine = new ProcessMachine(home, "dash")) {
      assertEquals("up\n", new String(server.getInputStream().readNBytes(3), StandardCharsets.UTF_8));
      var worker = server.children().findFirst().orElseThrow();
      file(".upg/jobs/old/pid", server.pid() + "\n");
      file(".upg/jobs/old/code", code);
      file(".upg/jobs/old/err", "");
      file(".upg/jobs/old/out", "line\n".repeat(200_000));
      var runner = machine.runner();
      var reader = Thread.currentThread();
      var once = new AtomicBoolean();
      assertThrows(InterruptedException.class,
          () -> runner.attach("old", Duration.ofMinutes(1), SudoLogin.NONE, (stream, line) -> {
            if (!once.getAndSet(true)) {
              reader.interrupt();
            }
          }));
      assertTrue(worker.isAlive());
    } finally {
      server.getOutputStream().close();
      server.waitFor();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "..", "HOME/.upg/jobs/", "HOME/.upg/jobs/.."})
  void forgettingAJobWithoutAnIdRemovesNoOther(String id) throws Exception {
    var other = file(".upg/jobs/other/code", "0 end\n");
    assertNotEquals(0, run(NodeScript.FORGET, id.replace("HOME", home.toString())));
    assertTrue(Files.exists(other));
  }

  /** {@code .} is the job's directory itself. */
  @ParameterizedTest
  @ValueSource(strings = {".", "user", "out", "err", "room", "in", "more", "start", "pid", "code"})
  void aJobWritesThroughNoLink(String name) throws Exception {
    var data = file("data/out", "rows");
    var link = home.resolve(".upg/jobs/one").resolve(name).normalize();
    Files.createDirectories(link.getParent());
    Files.createSymbolicLink(link, name.equals(".") ? data.getParent() : data);
    assertEquals(255, run(NodeScript.SINGLE, "one", "-", "whole", "4", "restore", "touch ran"));
    assertEquals("rows", Files.readString(data));
    assertEquals(List.of("out"), List.of(data.getParent().toFile().list()));
    assertFalse(Files.exists(home.resolve("ran")));
  }

  @Test
  void aJobThatHasRunIsNotOverwritten() throws Exception {
    assertEquals(0, run(NodeScript.SINGLE, "one", "-", "none", "0", "echo first"));
    assertEquals(255, run(NodeScript.SINGLE, "one", "-", "none", "0", "echo second"));
    assertEquals("first\n", Files.readString(home.resolve(".upg/jobs/one/out")));
  }

  @Test
  void noJobStartsWithoutAHomeOrAnId() throws Exception {
    var process = start("HOME=;" + NodeScript.SINGLE.with(List.of("one", "-", "none", "0", "touch ran")));
    assertTrue(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains("HOME is not set"));
    assertEquals(255, process.waitFor());
    assertThrows(IllegalArgumentException.class, () -> Command.of("true", Duration.ofMinutes(1)).asJob(""));
  }

  /** The connection is lost, and the job outlasts the ticker. `kill` spares the outer shell, so that the test can wait for it. */
  @Test
  void aLostConnectionSignalsNoProcessThatHasExited() throws Exception {
    file("job", """
        until [ -s ticker ]; do sleep 0.05; done
        while kill -0 "$(cat ticker)"; do echo output; sleep 0.05; done""");
    var process = start("""
        wait() { read -r own rest < /proc/self/stat; echo $own > "$HOME/ticker"; command wait "$@"; }
        kill() { [ "$1" = $$ ] || command kill "$@" || echo "$*" >> "$HOME/missed"; }
        """ + NodeScript.SINGLE.with(List.of("one", "-", "none", "0", "sh job")));
    process.getInputStream().close();
    process.waitFor();
    assertEquals("0 end\n", Files.readString(home.resolve(".upg/jobs/one/code")));
    assertFalse(Files.exists(home.resolve("missed")));
  }

  @Test
  void forgettingAJobFollowsNoLink() throws Exception {
    var data = file("data/table", "rows");
    Files.createSymbolicLink(file(".upg/jobs/one/code", "").resolveSibling("out"), data.getParent());
    Files.createSymbolicLink(home.resolve(".upg/jobs/two"), data.getParent());
    assertEquals(0, run(NodeScript.FORGET, "one", "two"));
    assertEquals("rows", Files.readString(data));
  }

  @Test
  void removingAnUnsentJournalWithoutARunRemovesNoOther() throws Exception {
    var other = file(".upg/unsent/other/000000001", "entries");
    assertNotEquals(0, run(NodeScript.JOURNAL, "remove", ""));
    assertEquals(0, run(NodeScript.JOURNAL, "remove", "own"));
    assertTrue(Files.exists(other));
  }

  @Test
  void aDirectoryThatIsNotMountedIsNoProofThatThereIsNoJobOrJournal() throws Exception {
    assertEquals(0, run(NodeScript.JOURNAL, "load", "own"));
    Files.createSymbolicLink(home.resolve(".upg"), home.resolve("disk/upg"));
    assertNotEquals(0, run(NodeScript.JOURNAL, "load", "own"));
    var status = start(NodeScript.STATUS.with(List.of("one"))).getInputStream().readAllBytes();
    assertTrue(new String(status, StandardCharsets.UTF_8).contains("job closed"));
  }

  @Test
  void anUploadWritesThroughNoLink() throws Exception {
    var data = file("data/table", "rows");
    Files.createSymbolicLink(home.resolve("soft.part"), data);
    Files.createLink(home.resolve("hard.part"), data);
    Files.createSymbolicLink(home.resolve("dangling.part"), data.resolveSibling("absent"));
    for (var part : List.of("soft.part", "hard.part", "dangling.part")) {
      assertEquals(0, run(NodeScript.UPLOAD, part));
      assertEquals("new\n", Files.readString(home.resolve(part)));
    }
    assertEquals("rows", Files.readString(data));
    assertFalse(Files.exists(data.resolveSibling("absent")));
  }

  @Test
  void theLockChangesNothingBehindALink() throws Exception {
    var data = file("data/key", "run=own\n");
    var locks = Files.createSymbolicLink(home.resolve("upg-lock"), data.getParent());
    assertEquals(90, run(NodeScript.LOCK, "release", "key", "", "own"));
    Files.delete(locks);
    Files.createSymbolicLink(Files.createDirectory(locks).resolve("key"), data);
    Files.createSymbolicLink(locks.resolve("record"), data);
    assertEquals(0, run(NodeScript.LOCK, "hold", "key", "record", "own", "", "run=own\n"));
    assertEquals(0, run(NodeScript.LOCK, "release", "key", "record", "own"));
    assertEquals("run=own\n", Files.readString(data));
  }
}

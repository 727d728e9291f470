package dev.upg.tests.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Gate;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What counts as a second restart, if a trial does something that the undisturbed run didn't. */
@Gate
final class RestartsTest {
  private static final List<String> TWICE = List.of("kv-1 was restarted 2 times, expected once");
  /** Like a hand-over, it leaves the server unhealthy for two checks. */
  private static final String HAND_OVER = "echo 2 > lag";
  /** Replaces the host's process, and returns once the new one listens. That has a worker, which shares its socket. */
  private static final String RESPAWN = """
      import os, signal, socket
      old, port = map(int, open("process").read().split()) if os.path.exists("process") else (0, 0)
      if old:
          os.killpg(old, signal.SIGKILL)
      server = socket.create_server(("127.0.0.1", port), reuse_port=True)
      new = os.fork()
      if new == 0:
          os.setsid()
          os.fork()
          signal.pause()
      print(new, server.getsockname()[1], file=open("process", "w"))
      """;
  private static final String REPLACE = "python3 $PRACTICE/respawn.py > /dev/null 2>&1 < /dev/null";

  private enum Servers {
    MODEL, WITHOUT_PROCESSES, WITH_PROCESSES,
    /** The process that listens is not restarted with the server. */
    BEHIND_PROXIES
  }

  @TempDir
  private Path directory;

  @Test
  void aHandOverIsNoRestart() throws IOException {
    var result = rehearse(Servers.WITH_PROCESSES, HAND_OVER);
    assertEquals(List.of(), violations(result));
    assertEquals(List.of(), notes(result));
  }

  @Test
  void aRestartThatNoCheckSeesCounts() throws IOException {
    assertEquals(TWICE, violations(rehearse(Servers.WITH_PROCESSES, REPLACE)));
  }

  @Test
  void withoutProcessesOnlyKnownRestartsCountAndANoteSaysSo() throws IOException {
    var result = rehearse(Servers.WITHOUT_PROCESSES, HAND_OVER);
    assertEquals(List.of(), violations(result));
    assertEquals(List.of("Only known stop and restart commands counted as restarts of kv-1, kv-2, kv-3"),
        notes(result));
  }

  @Test
  void aProcessThatOutlivesARestartIsNotTheServer() throws IOException {
    var result = rehearse(Servers.BEHIND_PROXIES, "./kv restart");
    assertEquals(TWICE, violations(result));
    assertEquals(List.of("Only known stop and restart commands counted as restarts of kv-1"), notes(result));
  }

  @Test
  void onAModelEveryOutageCounts() throws IOException {
    var result = rehearse(Servers.MODEL, HAND_OVER);
    assertEquals(TWICE, violations(result));
    assertEquals(List.of(), notes(result));
  }

  /** The command runs before kv-1's restart, and only in the trial. */
  private RehearsalResult rehearse(Servers servers, String command) throws IOException {
    var toy = new ToyRehearsal(directory);
    Files.writeString(toy.file("respawn.py"), RESPAWN);
    edit(toy.file("cluster.yml"), "model: true", "model: " + (servers == Servers.MODEL));
    if (servers == Servers.WITH_PROCESSES) {
      edit(toy.file("kv"), "  show installed", "  " + REPLACE + "\n  show installed");
    } else if (servers == Servers.BEHIND_PROXIES) {
      edit(toy.file("start"), "./kv start", REPLACE + " && ./kv start");
    }
    return toy.run("""
        remote kv[0] "if ! mkdir '%s'; then %s; fi"
        wait until healthy(kv) every 200ms timeout 1m
        restart(kv[0]); wait until healthy(kv) every 200ms timeout 1m
        remote kv[1] "true"
        """.formatted(directory.resolve("ran"), command), 1, "kill:27");
  }

  private static void edit(Path file, String old, String text) throws IOException {
    Files.writeString(file, Files.readString(file).replace(old, text));
  }

  private static List<String> violations(RehearsalResult result) {
    assertEquals(List.of(), result.undisturbed().violations());
    assertEquals(1, result.trials().size());
    return result.trials().getFirst().violations().stream().map(Violation::message).toList();
  }

  private static List<String> notes(RehearsalResult result) {
    return result.unsupported().stream().filter(note -> note.contains("restarts")).map(note -> note.split(":", 2)[0])
        .toList();
  }
}

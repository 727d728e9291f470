package dev.upg.show.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.RunFolder;
import dev.upg.transport.host.OutputListener.Stream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunLogTest {
  private static final Path EXPECTED = Path.of("src/test/resources/view");

  @TempDir
  private Path folder;

  @Test
  void everyCommandAllItsOutputAndEveryPollIsWritten() throws IOException {
    var log = RunLog.open(new RunFolder(folder), ZoneOffset.UTC);
    Recorded.failing().forEach(log::on);
    log.close();
    var lines = Files.readAllLines(folder.resolve("run.log"));
    assertEquals(40, lines.stream().filter(line -> line.contains("wait 1 polled")).count());
    assertEquals(41, lines.stream().filter(line -> line.matches(".*  \\d+\\| .*")).count());
    Golden.compare(EXPECTED.resolve("run.log.txt"), String.join("\n", lines.subList(0, 14)) + "\n…\n"
        + String.join("\n", lines.subList(lines.size() - 24, lines.size())));
    assertTrue(log.failure().isEmpty());
  }

  @Test
  void aProbesScriptIsWrittenOnceAndAChangesEachTime() throws IOException {
    var script = "# find it\ngrep kv";
    try (var log = RunLog.open(new RunFolder(folder), ZoneOffset.UTC)) {
      int id = 0;
      for (var text : List.of(script, script, script + "2", "uptime", "uptime")) {
        log.on(new RunEvent.CommandStarted(Instant.EPOCH, ++id, "kv-1", false, text, Optional.empty(), false));
      }
      log.on(new RunEvent.CommandStarted(Instant.EPOCH, ++id, "kv-1", true, script, Optional.empty(), false));
    }
    assertEquals("""
        command 1 (probe): # find it
        grep kv
        command 2 (probe): # find it (the script of command 1)
        command 3 (probe): # find it
        grep kv2
        command 4 (probe): uptime
        command 5 (probe): uptime
        command 6 (change): # find it
        grep kv
        """, Files.readString(folder.resolve("run.log")).replaceAll("(?m)^(.* kv-1)? +", ""));
  }

  /** The journal has them all. */
  @Test
  void noLineListsThousandsOfNodes() throws IOException {
    var nodes = IntStream.rangeClosed(1, 2_000).mapToObj(i -> "node-" + i).toList();
    var file = folder.resolve("run.log");
    try (var log = RunLog.open(new RunFolder(folder), ZoneOffset.UTC)) {
      log.on(new RunEvent.RunResumed(Instant.EPOCH, false, nodes, List.of("node-1")));
      log.on(new RunEvent.LoopStarted(Instant.EPOCH, "foreach node in db", nodes, nodes.subList(0, 10), false,
          List.of(), List.of(), 0, ""));
    }
    assertEquals(List.of("resuming; already done: node-1, node-2, node-3 and 1,997 more; in progress: node-1",
        "loop foreach node in db: node-1, node-2, node-3 and 1,997 more; skipped: " + String.join(", ", nodes.subList(
            0, 10))),
        Files.readAllLines(file).stream().map(line -> line.replaceFirst("^[-0-9]+ [:.0-9]+  ", "")).toList());
  }

  /** Of a command with much output, a long wait, and the command after them. */
  @Test
  void aLongLogKeepsTheStartAndEndOfEachThingAndSaysWhatIsMissing() throws IOException {
    var file = folder.resolve("run.log");
    var at = Instant.parse("2026-11-21T14:02:11Z");
    try (var log = new RunLog(new RunFolder(folder), ZoneOffset.UTC, new LogDetails.Limits(2000, 200, 200))) {
      command(log, at, 1, true, 5_000);
      log.on(new RunEvent.WaitStarted(at, 2, Optional.of("kv-1"), "healthy(node)", Duration.ofDays(7), "", false));
      for (int poll = 0; poll < 3_000; poll++) {
        command(log, at.plusSeconds(poll / 10), 3 + poll, false, 1);
      }
      log.on(new RunEvent.WaitEnded(at, 2, Optional.of("kv-1"), "healthy(node)", true, Map.of(), 3_000,
          Duration.ofDays(6), "", Optional.empty()));
      command(log, at, 70_000, true, 3);
    }
    var text = Files.readString(file);
    assertTrue(text.length() < 12_000, text);
    var lines = text.lines().map(line -> line.replaceFirst("^[-0-9]+ [:.0-9]+  kv-1  ", "")).toList();
    assertEquals("command 1 (change): ./kv", lines.getFirst());
    assertEquals(List.of("1| line 1", "1| line 2"), lines.subList(1, 3));
    assertEquals(List.of("1| line 5000", "command 1 finished: exit 0 after 1s"), lines.subList(lines.indexOf(
        "1| line 5000"), lines.indexOf("1| line 5000") + 2));
    assertTrue(lines.containsAll(List.of("command 3 (probe): ./kv", "command 3002 finished: exit 0 after 1s")), text);
    assertEquals(List.of("command 70000 (change): ./kv", "70000| line 1", "70000| line 2", "70000| line 3",
        "command 70000 finished: exit 0 after 1s"), lines.subList(lines.size() - 5, lines.size()));
    long missing = lines.stream().filter(line -> line.startsWith("… ")).mapToLong(line -> Long.parseLong(line
        .replaceAll("\\D", ""))).sum();
    long notes = lines.stream().filter(line -> line.startsWith("… ")).count();
    assertEquals(5_002 + 2 + 9_000 + 5, lines.size() - notes + missing);
  }

  private static void command(RunLog log, Instant at, long id, boolean changes, int lines) {
    log.on(new RunEvent.CommandStarted(at, id, "kv-1", changes, "./kv", Optional.empty(), false));
    for (int line = 1; line <= lines; line++) {
      log.on(new RunEvent.CommandOutput(at, id, "kv-1", Stream.STDOUT, "line " + line));
    }
    log.on(new RunEvent.CommandEnded(at, id, "kv-1", Optional.of(0), Duration.ofSeconds(1)));
  }

  @Test
  void aLineOfGigabytesIsCut() throws IOException {
    var file = folder.resolve("run.log");
    try (var log = new RunLog(new RunFolder(folder), ZoneOffset.UTC, new LogDetails.Limits(2000, 200, 200))) {
      log.on(new RunEvent.CommandOutput(Instant.EPOCH, 1, "kv-1", Stream.STDOUT, "x".repeat(100_000)));
    }
    assertTrue(Files.readString(file).endsWith("xx… (99834 more characters)\n"), Files.readString(file));
  }

  @Test
  void aLineIsOnTheDiskBeforeTheNextThingHappens() throws IOException {
    try (var log = RunLog.open(new RunFolder(folder), ZoneOffset.UTC)) {
      log.on(Recorded.failing().getFirst());
      assertTrue(Files.readString(folder.resolve("run.log")).contains("run started"));
    }
  }
}

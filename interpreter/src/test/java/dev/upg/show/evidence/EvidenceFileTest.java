package dev.upg.show.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.RunFolder;
import dev.upg.show.view.Recorded;
import dev.upg.show.view.RunLog;
import dev.upg.transport.host.OutputListener.Stream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EvidenceFileTest {
  @TempDir
  private Path folder;

  @Test
  void aFullDiskIsToldAndEndsNothing() throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/full")), "/dev/full is missing, so a full disk isn't tried");
    Files.createSymbolicLink(folder.resolve("evidence.jsonl"), Path.of("/dev/full"));
    try (var evidence = EvidenceFile.open(new RunFolder(folder))) {
      assertTrue(evidence.failure().isEmpty());
      Recorded.failing().forEach(evidence::on);
      assertTrue(evidence.failure().isPresent());
    }
  }

  @Test
  void aFolderThatIsGoneIsTold() {
    try (var evidence = EvidenceFile.open(new RunFolder(folder.resolve("none")))) {
      Recorded.failing().forEach(evidence::on);
      assertTrue(evidence.failure().isPresent());
    }
  }

  @Test
  void aResumeAddsALineBreakOnlyAfterHalfALine() throws IOException {
    var file = folder.resolve("evidence.jsonl");
    for (var left : List.of("", "", "{\"half")) {
      Files.writeString(file, left, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      try (var evidence = EvidenceFile.open(new RunFolder(folder))) {
        evidence.on(new RunEvent.Said(Recorded.at(0), Optional.empty(), "hello"));
      }
    }
    var lines = Files.readAllLines(file);
    assertEquals(List.of(lines.getFirst(), lines.getFirst(), "{\"half", lines.getFirst()), lines);
  }

  @Test
  void aProbesRepeatedOutputIsStoredOnceAndReadWhole() throws IOException {
    var table = "x".repeat(1000);
    var outputs = List.of(List.of(table, "a"), List.of(table, "a"), List.of(table, "a"), List.of(table, "b"),
        List.of(table), List.of(table, "b"));
    try (var evidence = EvidenceFile.open(new RunFolder(folder));
        var log = RunLog.open(new RunFolder(folder), ZoneOffset.UTC)) {
      var events = new ArrayList<RunEvent>();
      for (int id = 0; id < outputs.size(); id++) {
        events.add(new RunEvent.CommandStarted(Recorded.at(id), id, "kv-1", false, "list", Optional.empty(), false));
        for (var line : outputs.get(id)) {
          events.add(new RunEvent.CommandOutput(Recorded.at(id), id, "kv-1", Stream.STDOUT, line));
        }
        events.add(new RunEvent.CommandEnded(Recorded.at(id), id, "kv-1", Optional.of(0), Duration.ZERO));
      }
      events.forEach(evidence::on);
      events.forEach(log::on);
    }
    assertEquals(outputs, EvidenceReader.read(new RunFolder(folder)).commands().stream()
        .map(command -> command.output().stream().map(Evidence.Line::text).toList()).toList());
    for (var file : List.of("evidence.jsonl", "run.log")) {
      assertEquals(4, Files.readAllLines(folder.resolve(file)).stream().filter(line -> line.contains(table)).count());
    }
    assertTrue(Files.readString(folder.resolve("run.log")).contains("command 2 printed the same as command 0"));
  }

  /** The beginning and the last lines are kept, and what lies between is counted. */
  @Test
  void aLongOutputIsBounded() throws IOException {
    var file = folder.resolve("evidence.jsonl");
    try (var evidence = EvidenceFile.open(new RunFolder(folder))) {
      evidence.on(new RunEvent.CommandStarted(Recorded.at(0), 1, "kv-1", true, "cat", Optional.empty(), false));
      for (int i = 0; i < 10_000; i++) {
        evidence.on(new RunEvent.CommandOutput(Recorded.at(0), 1, "kv-1", Stream.STDOUT, "line " + i));
      }
      evidence.on(new RunEvent.CommandEnded(Recorded.at(1), 1, "kv-1", Optional.of(0), Duration.ofSeconds(1)));
    }
    var command = EvidenceReader.read(new RunFolder(folder)).commands().getFirst();
    assertEquals(10_000, command.output().size() + command.leftOutLines());
    assertEquals("line 0", command.output().getFirst().text());
    assertEquals("line 9999", command.output().getLast().text());
    assertEquals(1, command.output().stream().filter(Evidence.Line::gapBefore).count());
    assertTrue(Files.size(file) < 100_000, "size: " + Files.size(file));
  }
}

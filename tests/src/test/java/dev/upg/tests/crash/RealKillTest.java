package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.Sample;
import dev.upg.Sampled;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.clusters.host.SshHosts;
import dev.upg.practice.CommandWatcher;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.Step;
import dev.upg.tests.endtoend.UpgProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A rehearsal simulates the kill inside its own process. Here a real process gets SIGKILL while it works over SSH. */
final class RealKillTest {
  private static final int KILLED = 128 + 9;

  @TempDir
  private Path folder;

  /** Entries of an undisturbed run, which has more than 80. */
  static List<Integer> entries() {
    return Sample.of(1, IntStream.iterate(4, entry -> entry < 80, entry -> entry + 11).boxed().toList());
  }

  @Gate
  @Sampled
  @ParameterizedTest
  @MethodSource("entries")
  void aKilledRunResumes(int entry) throws Exception {
    for (var node : killThen("resume", entry)) {
      assertEquals(List.of(), node.problems());
    }
  }

  @Thorough
  @ParameterizedTest
  @MethodSource("entries")
  void aKilledRunAborts(int entry) throws Exception {
    for (var node : killThen("abort", entry)) {
      assertTrue(node.isPutBack(), node.log()::toString);
    }
    var entries = JournalFile.read(RunFolder.all(folder).getFirst().journal()).entries();
    assertEquals(List.of(), entries.reversed().stream().takeWhile(one -> !(one instanceof Entry.Began))
        .filter(one -> one instanceof Entry.Intent intent && !intent.key().isIn(Step.Part.LEAVE)).toList(),
        "an abort only restores");
  }

  private List<NodeFolder> killThen(String command, int entry) throws Exception {
    var nodes = new ArrayList<NodeFolder>();
    try (var hosts = new SshHosts(Files.createDirectory(folder.resolve("cluster")), NodeFolder.NAMES,
        CommandWatcher.NONE)) {
      var inventory = new StringBuilder("[web]\n");
      for (var host : hosts.hosts()) {
        nodes.add(NodeFolder.create(host.name(), host.folder()));
        inventory.append(
            "%s ansible_host=127.0.0.1 ansible_port=%d home=%s\n".formatted(host.name(), host.port(), host.folder()));
      }
      Files.writeString(folder.resolve("hosts.ini"), inventory);
      var moment = List.of("-Dupg.death.when=before", "-Dupg.death.when=after", "-Dupg.death.delay=5").get(entry % 3);
      try (var upg = UpgProcess.startMortal(folder, System.getProperty("java.class.path"),
          List.of("-Dupg.death=" + entry, moment, "run",
              NodeFolder.PLAYBOOK.toString(), "-i", "hosts.ini", "--ssh-config", hosts.config().toString()))) {
        assertEquals(KILLED, upg.end(), upg::seen);
      }
      var result = new Session(folder).run(command);
      assertEquals(0, result.code(), result::seen);
    }
    for (var node : nodes) {
      assertEquals(List.of(), NodeFolder.jobs(node.home()));
    }
    return nodes;
  }
}

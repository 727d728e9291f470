package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which snapshots {@code etcd.snapshot} deletes, in a real shell. */
class EtcdSnapshotTest {
  private static final OnThisMachine MACHINE = new OnThisMachine("""
      playbook "etcd"
      use etcd
      inventory {
        group host {
          nodes 1; home: path; port: int = 0; endpoint: string?; etcdctl_options: string = ""
          unit: string?; start_command: string?; stop_command: string?; log: path?
        }
      }
      %s
      """);
  private static final String ETCDCTL = """
      for last; do :; done
      case "$*" in
        *"snapshot save"*) echo data > "$last" ;;
        *) echo '[{"Status":{"header":{"cluster_id":7,"member_id":1},"version":"3.5.16","dbSize":4096,"leader":1}}]' ;;
      esac
      """;

  @TempDir
  private Path home;

  /** Snapshot 1 is a backup job's, and 2 is upg's for another cluster. */
  @ParameterizedTest(name = "keep {0}")
  @CsvSource({"1, 1 2 new", "2, 1 2 4 new", "3, 1 2 3 4 new", "0, 1 2 3 4 new"})
  void onlyItsOwnOldestSnapshotsAreDeleted(int keep, String left) throws Exception {
    installEtcdctl(ETCDCTL);
    var directory = Files.createDirectory(home.resolve("my snapshots"));
    for (var number : List.of(1, 2, 3, 4)) {
      Files.writeString(directory.resolve("snapshot-" + number + ".db"), "data");
    }
    Files.writeString(directory.resolve(".upg-snapshots-8"), "snapshot-2.db\n");
    Files.writeString(directory.resolve(".upg-snapshots-7"), "snapshot-3.db\nsnapshot-4.db\n");
    var said = MACHINE.said(home, "etcd.Cluster(members: host).snapshot(\"my snapshots\", " + keep + ")");
    assertEquals(List.of(left.split(" ")), snapshots(directory), said::toString);
  }

  @Test
  void nothingIsDeletedIfTheClusterIsUnknown() throws Exception {
    installEtcdctl("[ ! -e saved ] || exit 1\n" + ETCDCTL.replace("echo data", "touch saved; echo data"));
    Files.writeString(home.resolve("snapshot-1.db"), "data");
    Files.writeString(home.resolve(".upg-snapshots-unknown"), "snapshot-1.db\n");
    var said = MACHINE.said(home, "etcd.Cluster(members: host).snapshot(\".\", 1)");
    assertEquals(List.of("1", "new"), snapshots(home), said::toString);
  }

  @Test
  void aLinkIsDeletedWithoutItsTargetAndNoEntryLeadsOutOfTheDirectory() throws Exception {
    installEtcdctl(ETCDCTL);
    var directory = Files.createDirectory(home.resolve("snapshots"));
    Files.createSymbolicLink(directory.resolve("snapshot-1.db"),
        Files.writeString(home.resolve("snapshot-2.db"), "data"));
    Files.writeString(directory.resolve(".upg-snapshots-7"), "snapshot-1.db\n../snapshot-2.db\n\n*\nsnapshot-3.db\n");
    var said = MACHINE.said(home, "etcd.Cluster(members: host).snapshot(\"snapshots\", 1)");
    assertEquals(List.of("new"), snapshots(directory), said::toString);
    assertEquals(List.of("2"), snapshots(home));
  }

  private void installEtcdctl(String script) throws Exception {
    assertEquals(0, new ProcessBuilder("sh", "-c", "printf '%s\\n' '#!/bin/sh' \"$1\" > \"$0\"; chmod +x \"$0\"",
        home.resolve("etcdctl").toString(), script).start().waitFor());
  }

  private static List<String> snapshots(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith("snapshot-"))
          .map(name -> name.replaceAll("snapshot-|\\.db", "").replaceAll("\\d+-\\d+", "new")).sorted().toList();
    }
  }
}

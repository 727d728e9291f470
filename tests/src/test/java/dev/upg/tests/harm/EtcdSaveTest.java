package dev.upg.tests.harm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What saving an etcd snapshot overwrites. The container is the directory {@code root}, behind a stand-in for podman. */
class EtcdSaveTest {
  private static final LibraryScript SAVE = new LibraryScript("etcd/snapshot.upg",
      "action save(node: Member) { say _save(Cluster([node]), node, \"snapshots\").file_name() }\n", "#");
  private static final String PLAYBOOK = """
      playbook "Snapshot"
      use etcd
      inventory { group host: etcd.Member { nodes 1; port: int = 0; etcdctl_options: string = "" } }
      etcd.save(host[0])
      """;

  @TempDir
  private Path home;
  private Path snapshots;
  private Path temporary;

  @BeforeEach
  void install() throws IOException {
    snapshots = Files.createDirectory(home.resolve("snapshots"));
    temporary = Files.createDirectories(home.resolve("root/tmp"));
    // Like the real one, it writes FILE.part and renames that.
    LibraryScript.program(home.resolve("bin/etcdctl"), """
        for last; do :; done
        echo new > "$ROOT$last.part" && mv "$ROOT$last.part" "$ROOT$last\"""");
    LibraryScript.program(home.resolve("bin/podman"), """
        case $1:$2 in
          container:*) printf 'Id=1\\nState=running\\nMain=%s\\n' $$ ;;
          exec:*) ROOT=root exec etcdctl "$@" ;;
          cp:etcd:*) [ ! -e full ] || { echo torn > "$3"; echo no space left >&2; exit 1; }; cp "root${2#etcd:}" "$3" ;;
          cp:*) cp "$2" "root${3#etcd:}" ;;
        esac""");
    LibraryScript.program(home.resolve("bin/docker"), "exit 1");
    // Each call is a second later.
    LibraryScript.program(home.resolve("bin/date"), "echo >> seconds; wc -l < seconds");
    LibraryScript.program(home.resolve("bin/sleep"), "true");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"container=etcd", "unit=etcd"})
  void noFileIsOverwrittenAndNoLinkIsFollowed(String variable) throws IOException {
    var backup = Files.writeString(snapshots.resolve("snapshot-1.db"), "a backup job's");
    Files.createSymbolicLink(snapshots.resolve("snapshot-2.db.part"), backup);
    assertEquals("snapshot-3.db", save(variable, ""));
    assertEquals("a backup job's", Files.readString(backup));
    assertEquals("new\n", Files.readString(snapshots.resolve("snapshot-3.db")));
    assertEquals(3, LibraryScript.names(snapshots).size());
  }

  @Test
  void twoSnapshotsOfOneSecondShareNoFileInTheContainer() throws IOException {
    for (int i = 0; i < 2; i++) {
      assertEquals("snapshot-1.db", save("container=etcd", ""));
      Files.delete(snapshots.resolve("snapshot-1.db"));
      Files.delete(home.resolve("seconds"));
    }
    assertEquals(List.of(0L, 0L), sizesInContainer());
  }

  @Test
  void aFailedCopyLeavesNoSnapshotBehind() throws IOException {
    Files.createFile(home.resolve("full"));
    assertTrue(save("container=etcd", "").contains("no space left"));
    assertEquals(List.of(), LibraryScript.names(snapshots));
    assertEquals(List.of(0L), sizesInContainer());
  }

  @Test
  void aFailedMktempEndsTheScript() throws IOException {
    assertTrue(save("container=etcd", "mktemp() { echo read-only >&2; return 1; }").contains("read-only"));
    assertEquals(List.of(), sizesInContainer());
  }

  private List<Long> sizesInContainer() throws IOException {
    return LibraryScript.names(temporary).stream().map(name -> temporary.resolve(name).toFile().length()).toList();
  }

  private String save(String variable, String prelude) throws IOException {
    Files.writeString(home.resolve("hosts.ini"),
        "[host]\nhost-1 ansible_connection=local home='%s' %s\n".formatted(home, variable));
    return SAVE.run(home, PLAYBOOK, "PATH='%s/bin':$PATH\n%s".formatted(home, prelude));
  }
}

package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a restart reads and writes on its node: disk space, files and logs. */
final class NodeChecksTest {
  private static final String PLAYBOOK = """
      playbook "Node"
      use report
      use service
      inventory { group host { nodes 1..; home: path } }
      let home = host[0].home
      let server = service.Service(node: host[0], name: "kv", home: home, programs: ["kv"], unit: "kv")
      %s
      """;

  @TempDir
  private Path home;
  private StandInPrograms node;

  @BeforeEach
  void standIns() throws IOException {
    node = new StandInPrograms(home, PLAYBOOK);
    node.program("id", "echo 0");
    node.program("journalctl", "echo 'kv.service: Main process exited, code=exited, status=1/FAILURE'");
    node.program("systemctl", """
        [ $1 != cat ] || exec echo "ExecStart=/bin/sleep --config=$PWD/kv.conf"
        [ $1 = show ] && echo LoadState=loaded && echo MainPID=$(cat pid)""");
    node.file("pid", "0");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      service.restart([server], [])
      service.release([server], "2", command: "true")
      service.rollback([server], "1")
      """)
  void everyKindOfChangeNeedsRoom(String release) throws IOException {
    assertEquals("[no-room]",
        node.run("say \"${service.check_release([server], " + release + ", 900000GiB).map(one -> one.code)}\""));
  }

  @Test
  void theDataNeedsRoomButTheLogsDoNot() throws Exception {
    Files.createDirectories(home.resolve("my data"));
    Files.createDirectories(home.resolve("logs"));
    // `home` has room, and each other file is on a full file system of its own.
    node.program("df", "printf 'Filesystem\\nx 0 0 9000000\\n'");
    node.program("stat", "for link; do :; done; echo \"$(echo $link | tr / -) 1 4096\"");
    var server = new ProcessBuilder("sh", "-c", "exec 3> 'my data/wal' 4> logs/kv.log; cd /; echo; exec sleep 600")
        .directory(home.toFile()).start();
    try {
      assertEquals('\n', server.getInputStream().read());
      node.file("pid", "" + server.pid());
      assertEquals("[has less than 1GiB free in " + home.toRealPath() + "/my data]",
          node.run("say \"${server.check_room(1GiB).map(one -> one.text)}\""));
    } finally {
      server.destroyForcibly();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      new | echo rewritten > kv.conf
      new | rm kv.conf
      old | echo rewritten > kv.conf
      old | rm -r .upg/files
      """)
  void aFileIsInstalledWhateverHappensAfterItsUpload(String before, String meanwhile) throws IOException {
    node.file("kv.conf", before);
    node.file("kv.new", "new");
    var told = node.run("""
        let release = service.restart([server], [], files: ["${home}/kv.new=kv.conf"])
        server.stage(release)
        remote host[0] in home "MEANWHILE"
        server.install(release)
        remote host[0] in home "echo rewritten > kv.conf"
        server.install(release)
        say "installed"
        """.replace("MEANWHILE", meanwhile));
    assertTrue(told.endsWith("installed"), told);
    assertEquals("new\n", Files.readString(home.resolve("kv.conf")));
  }

  @ParameterizedTest
  @CsvSource({"logs/server.log", "elsewhere/named.log"})
  void aFailedStartShowsTheServersOwnLogFirst(String log) throws IOException {
    Files.createDirectories(home.resolve("logs"));
    Files.createDirectories(home.resolve("elsewhere"));
    node.file("kv.conf", "logfile " + home + "/elsewhere/named.log");
    node.file(log, "ERROR of the previous process");
    node.file("systemctl", Files.readString(home.resolve("systemctl"))
        + "[ $1 != start ] || { echo \"FATAL can't read the snapshot\" >> " + log + "; exit 1; }");
    node.file("logs/kv-gc.log", "Pause Young");
    var failure = node.run("server.start()");
    assertTrue(failure.contains("ends with:\n(from " + home.resolve(log) + ")\nFATAL can't read the snapshot"),
        failure);
  }
}

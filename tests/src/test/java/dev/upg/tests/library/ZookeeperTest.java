package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Module {@code zookeeper} in a real shell. The server's process is a shell, and the test responds to {@code srvr}. */
@Thorough
class ZookeeperTest {
  private static final String PLAYBOOK = """
      playbook "ZooKeeper"
      use service
      use zookeeper
      inventory {
        group host {
          nodes 1; home: path; port: int = PORT; address: string = "127.0.0.1"; config: path = "zoo.cfg"
          unit: string?; start_command: string = "sh start"; stop_command: string?; log: path?
        }
      }
      %s
      """;

  @TempDir
  private Path home;

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      started before the install | sh start; echo $VERSION > installed | 3.8.4 3.8.4 3.9.3 | upgraded
      nothing was installed      | true                                | 3.8.4 3.8.4       | but not version 3.9.3
      """)
  void aServerIsRestartedOnlyIfStartedBeforeTheInstallation(String name, String install, String starts, String outcome)
      throws IOException {
    StandInServer.install(home, "3.8.4", "zookeeper.QuorumPeerMain");
    Files.writeString(home.resolve("zoo.cfg"), "server.1=a:2888:3888\n");
    try (var port = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      Thread.ofPlatform().daemon().start(() -> respond(port));
      var said = new OnThisMachine(PLAYBOOK.replace("PORT", String.valueOf(port.getLocalPort()))).said(home, """
          zookeeper.server(host[0]).start()
          zookeeper.upgrade(host, host[0], service.Release(version: version("3.9.3"), command: "%s"), limit: 1m)
          say "upgraded"
          """.formatted(install));
      assertTrue(said.getLast().contains(outcome), said::toString);
    }
    assertEquals(starts, StandInServer.starts(home));
  }

  private void respond(ServerSocket port) {
    while (true) {
      try (var client = port.accept()) {
        client.getInputStream().readNBytes("srvr".length());
        var version = Files.readAllLines(home.resolve("starts")).getLast();
        client.getOutputStream()
            .write(("Zookeeper version: " + version + "\nMode: leader\n").getBytes(StandardCharsets.UTF_8));
      } catch (IOException closed) {
        return;
      }
    }
  }
}

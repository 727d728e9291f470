package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** etcdctl gets short timeouts for a port that refuses connections, and its usual ones for a member that may be slow. */
class EtcdRefusedPortTest {
  @TempDir
  private Path home;

  @ParameterizedTest
  @CsvSource({"http, true", "http, false", "https, true", "https, false"})
  void onlyARefusalShortensTheTimeouts(String scheme, boolean refuses) throws Exception {
    // A file that this JVM has written may still be open in a child, and can't be executed then.
    assertEquals(0, new ProcessBuilder("sh", "-c", "echo \"$0\" > etcdctl; chmod +x etcdctl",
        "#!/bin/sh\necho \"$*\" > arguments; exit 1").directory(home.toFile()).start().waitFor());
    var loopback = InetAddress.getLoopbackAddress();
    try (var listening = new ServerSocket(0, 5, loopback); var refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(loopback, 0));
      var endpoint = scheme + "://127.0.0.1:" + (refuses ? refusing.getLocalPort() : listening.getLocalPort());
      new OnThisMachine(
          """
              playbook "etcd"
              use etcd
              inventory { group host: etcd.Member { nodes 1; port: int = 0; etcdctl_options: string = ""; endpoint: string? = "URL" } }
              %s
              """
              .replace("URL", endpoint))
          .said(home, "require etcd.cluster(host).status(host[0]) == none");
      assertEquals("--endpoints " + endpoint + " endpoint status -w json"
          + (refuses ? " --dial-timeout=100ms --command-timeout=100ms" : ""),
          Files.readString(home.resolve("arguments")).strip());
    }
  }
}

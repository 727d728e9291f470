package dev.upg.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The metrics are shortened from those of etcd 3.4.16, after one complete snapshot and one whose client was killed. */
class EtcdBackupsTest {
  private static final String METRICS = """
      grpc_server_handled_total{grpc_code="OK",grpc_method="Snapshot",grpc_type="server_stream"} 1
      grpc_server_handled_total{grpc_code="Unknown",grpc_method="Snapshot",grpc_type="server_stream"} 1
      grpc_server_started_total{grpc_method="Snapshot",grpc_type="server_stream"} STARTED
      grpc_server_started_total{grpc_method="Watch",grpc_type="bidi_stream"} 7
      """;
  private static final String PLAYBOOK = """
      playbook "etcd"
      use etcd
      inventory { group host: etcd.Member { nodes 1; port: int = 0; etcdctl_options: string = ""; endpoint: string? = "URL" } }
      %s
      """;

  @ParameterizedTest
  @CsvSource({"200, 2, []", "200, 3, [a client is saving a snapshot]", "404, 2, can't see whether"})
  void onlyAnOpenStreamIsABackup(int status, String started, String expected, @TempDir Path home) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/metrics", exchange -> {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(METRICS.replace("STARTED", started).getBytes(UTF_8));
      exchange.close();
    });
    server.start();
    try {
      var machine = new OnThisMachine(PLAYBOOK.replace("URL", "http://127.0.0.1:" + server.getAddress().getPort()));
      var said = machine.said(home, "say \"${etcd.cluster(host).running_backups(host[0]) ?? [\"none\"]}\"");
      assertTrue(said.getFirst().startsWith(expected), said::toString);
    } finally {
      server.stop(0);
    }
  }
}

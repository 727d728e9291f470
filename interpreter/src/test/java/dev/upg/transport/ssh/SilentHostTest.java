package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host that accepts connections and never responds, until it is repaired. */
final class SilentHostTest {
  private static final int PROBES = 20;
  private static final Command ECHO = Command.of("echo hi", Duration.ofMinutes(1));

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> attempts = new CopyOnWriteArrayList<>();
  private volatile boolean isRepaired;
  private MinaServer server;
  private ServerSocket port;
  private SshConnector connector;
  private Host host;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    var files = SshFiles.in(folder);
    files.key("id_ecdsa", "-t", "ecdsa");
    files.write("config", "ConnectTimeout 2\n");
    server = new MinaServer();
    server.authorize(files.publicKey("id_ecdsa"));
    port = new ServerSocket(0, PROBES, InetAddress.getLoopbackAddress());
    files.know(port.getLocalPort(), server.publicHostKey());
    threads.execute(this::serve);
    connector = new SshConnector(files.options());
    host = connector.host(SshFiles.address(port.getLocalPort()));
  }

  @AfterEach
  void stop() throws IOException {
    connector.close();
    port.close();
    for (var attempt : attempts) {
      attempt.close();
    }
    server.close();
    threads.shutdown();
  }

  @Test
  void probesShareTheAttemptsToConnect() throws Exception {
    Callable<HostFailure> probe = this::failure;
    for (var parallel : threads.invokeAll(Collections.nCopies(PROBES, probe))) {
      assertTrue(parallel.get().getMessage().contains("timed out"), parallel.get().getMessage());
    }
    for (int i = 0; i < PROBES; i++) {
      failure();
    }
    assertTrue(attempts.size() < PROBES, attempts.size() + " attempts");
  }

  @Test
  void anyOtherRequestMakesItsOwnAttempt() {
    failure();
    failure();
    int before = attempts.size();
    var message = assertThrows(HostFailure.Unreachable.class, () -> host.execute(ECHO, OutputListener.NONE))
        .getMessage();
    assertFalse(message.contains("next attempt"), message);
    assertTrue(attempts.size() > before);
  }

  @Test
  void aPollNoticesTheRepair() throws Exception {
    failure();
    failure();
    isRepaired = true;
    while (true) {
      try {
        host.failIfSilent();
        assertEquals("hi\n", host.execute(ECHO, OutputListener.NONE).stdout());
        return;
      } catch (HostFailure.Unreachable notYet) {
        Thread.sleep(50);
      }
    }
  }

  private HostFailure failure() {
    return assertThrows(HostFailure.Unreachable.class, host::failIfSilent);
  }

  private void serve() {
    try {
      while (true) {
        var client = port.accept();
        attempts.add(client);
        if (isRepaired) {
          var real = new Socket(InetAddress.getLoopbackAddress(), server.port());
          threads.execute(() -> copy(client, real));
          threads.execute(() -> copy(real, client));
        }
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from; to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The other direction has ended.
    }
  }
}

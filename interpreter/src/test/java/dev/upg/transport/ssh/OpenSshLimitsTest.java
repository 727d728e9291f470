package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Sshd;
import dev.upg.Thorough;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.openssh.OpenSshConnector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many nodes at once behind one OpenSSH server, with the limits that it has by default and with lower ones: none is turned away. */
@Thorough
final class OpenSshLimitsTest {
  private static final int NODES = 30;

  @TempDir
  Path folder;

  private SshFiles files;
  private OpenSshServer server;

  @BeforeEach
  void start() throws Exception {
    Sshd.assumeInstalled();
    files = SshFiles.in(folder);
    files.key("key", "-t", "ed25519");
    files.configure();
  }

  private void serve(int sessions) throws Exception {
    server = new OpenSshServer(folder.resolve("server"), List.of(files.publicKey("key")), "MaxStartups 10:30:100",
        "MaxSessions " + sessions);
    files.know(server.port(), server.publicHostKey("ed25519"));
  }

  @AfterEach
  void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void eachWithAConnectionOfItsOwn() throws Exception {
    serve(10);
    files.configure("Host node-*", "  HostName 127.0.0.1", "  HostKeyAlias [127.0.0.1]:" + server.port());
    try (var connector = new SshConnector(files.options())) {
      var addresses = IntStream.range(0, NODES).mapToObj(i -> new HostAddress("node-" + i, Optional.of(server.port()),
          Optional.empty(), Optional.empty(), false)).toList();
      addresses.forEach(address -> connector.host(address).approach());
      assertEquals(Collections.nCopies(NODES, "0\n1\n"), answers(connector, addresses, "echo 0; echo 1"));
    }
  }

  @Test
  void allOverOneConnection() throws Exception {
    serve(10);
    try (var connector = new SshConnector(files.options())) {
      var addresses = Collections.nCopies(NODES, SshFiles.address(server.port()));
      assertEquals(Collections.nCopies(NODES, "0\n"), answers(connector, addresses, "echo 0"));
      assertEquals(Collections.nCopies(NODES, "1\n"), answers(connector, addresses, "echo 1"));
    }
  }

  @ParameterizedTest
  @CsvSource({"sshj,1", "openssh,4"})
  void sideBySideWhereOneConnectionHasNoRoomForAll(Transport transport, int sessions) throws Exception {
    serve(sessions);
    try (var connector = transport == Transport.sshj
        ? new SshConnector(files.options())
        : new OpenSshConnector(files.program())) {
      var addresses = Collections.nCopies(6, SshFiles.address(server.port()));
      var met = folder.resolve("met");
      assertEquals(Collections.nCopies(6, "met\n"), answers(connector, addresses,
          "echo >>" + met + "; while [ $(wc -l <" + met + ") -lt 6 ]; do sleep 0.1; done; echo met"));
      assertTrue(server.connections() > 1);
      var late = assertThrows(HostFailure.TimedOut.class, () -> connector.host(addresses.getFirst())
          .execute(Command.of("sleep 20", Duration.ofMillis(50)), OutputListener.NONE));
      assertTrue(late.isOver(), "the command could not be ended");
    }
  }

  @Test
  void saysThatAServerAllowsNoCommands() throws Exception {
    serve(0);
    try (var connector = new SshConnector(files.options())) {
      var failure = assertThrows(HostFailure.CannotRun.class,
          () -> answer(connector, SshFiles.address(server.port()), "echo"));
      assertTrue(failure.remedy().contains("MaxSessions"), failure.remedy());
    }
  }

  private static List<String> answers(Connector connector, List<HostAddress> addresses, String text)
      throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var answers = new ArrayList<String>();
      var asked = addresses.stream().<Callable<String>>map(address -> () -> answer(connector, address, text)).toList();
      for (Future<String> answer : threads.invokeAll(asked)) {
        answers.add(answer.get());
      }
      return answers;
    }
  }

  private static String answer(Connector connector, HostAddress address, String text) throws Exception {
    return connector.host(address).execute(Command.of(text, Duration.ofMinutes(5)), OutputListener.NONE).stdout();
  }

  private enum Transport { sshj, openssh }
}

package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Sshd;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SshArguments;
import dev.upg.transport.openssh.OpenSshConnector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Arguments for {@code ssh} that an inventory has lead over a bastion, with both transports. */
final class SshArgumentsTest {
  @TempDir
  Path folder;

  private SshFiles files;
  private OpenSshServer gate;
  private OpenSshServer target;

  @BeforeEach
  void start() throws Exception {
    Sshd.assumeInstalled();
    files = SshFiles.in(folder);
    files.key("key", "-t", "ed25519");
    gate = new OpenSshServer(folder.resolve("gate"), List.of(files.publicKey("key")));
    target = new OpenSshServer(folder.resolve("target"), List.of(files.publicKey("key")));
    files.write("known_hosts", known(gate) + known(target));
  }

  private static String known(OpenSshServer server) throws Exception {
    return "[127.0.0.1]:" + server.port() + " " + server.publicHostKey("ed25519") + "\n";
  }

  @AfterEach
  void stop() {
    if (target != null) {
      gate.close();
      target.close();
    }
  }

  private void passesTheGate(List<String> words) throws Exception {
    var address = new HostAddress("127.0.0.1", Optional.of(target.port()), Optional.empty(), Optional.empty(),
        SshArguments.read(words).arguments(), false);
    for (Connector connector : List.of(new SshConnector(files.options()), new OpenSshConnector(files.program()))) {
      try (connector) {
        var command = Command.of("set -- $SSH_CONNECTION; echo $4", Duration.ofMinutes(5));
        assertEquals(target.port() + "\n", connector.host(address).execute(command, OutputListener.NONE).stdout());
        assertEquals(1, gate.connections(), connector.toString());
      }
      while (gate.connections() > 0) {
        Thread.sleep(5);
      }
    }
  }

  @Test
  void byProxyJump() throws Exception {
    files.configure("User " + System.getProperty("user.name"));
    passesTheGate(List.of("-F", files.ssh("config").toString(), "-J", "127.0.0.1:" + gate.port()));
  }

  @Test
  void byProxyCommandWithoutAnyConfiguration() throws Exception {
    var own = "-F none -i " + files.ssh("key") + " -o IdentityAgent=none -o UserKnownHostsFile="
        + files.ssh("known_hosts");
    var words = new java.util.ArrayList<>(List.of(own.split(" ")));
    words.addAll(List.of("-o", "ProxyCommand=ssh " + own + " -p " + gate.port() + " -W %h:%p 127.0.0.1"));
    passesTheGate(words);
  }
}

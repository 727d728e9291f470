package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Mutations;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** A damaged ssh_config gives settings, or a message that says where the fault is. */
final class ConfigurationFuzzTest {
  private static final String VALID = """
      Host db-* !db-9 "a b"
        HostName %h.example.org
        ProxyJump ssh://me@gate:2200,second
        IdentityFile ~/.ssh/id_%r ${HOME}/k # old
      Match final host *.org,10.?.* !user root
        Port=2222
        ConnectTimeout 1m30s
        Ciphers ^aes256-ctr,aes*-gcm@openssh.com
        UserKnownHostsFile /x "/y z"
      Host *
        Include conf.d/*.c[o]nf
        ProxyCommand ssh -W %h:%p gate
        StrictHostKeyChecking accept-new
      """;

  @Property(tries = 1000)
  void isReadOrRefused(@ForAll long seed) throws IOException {
    var file = Files.createTempFile("upg-fuzz", ".conf");
    try {
      Files.write(file, Mutations.of(VALID, seed).getBytes(StandardCharsets.UTF_8));
      var address = new HostAddress("db-1", Optional.empty(), Optional.empty(), Optional.empty(), false);
      assertTrue(SettingsReader.of(address, SshOptions.ofUser().withConfigFiles(List.of(file))).port() > 0);
    } catch (HostFailure.CannotRun e) {
      assertTrue(e.getMessage().contains(file.toString()), e::getMessage);
    } finally {
      Files.delete(file);
    }
  }
}

package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.Sshd;
import dev.upg.practice.FreePorts;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SshArguments;
import dev.upg.transport.openssh.OpenSshConnector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An SSH setting is honored by the built-in client, is harmless, or hands the host to the system's {@code ssh}. */
final class ClientChoiceTest {
  private static final HostAddress DB = new HostAddress("db", Optional.empty(), Optional.empty(), Optional.empty(),
      false);

  @TempDir
  Path folder;

  private SshFiles files;

  @BeforeEach
  void start() throws Exception {
    Sshd.assumeInstalled();
    files = SshFiles.in(folder);
  }

  private String unsupported() {
    var options = files.options().withConfigFiles(List.of(files.ssh("config"), files.ssh("system")));
    try {
      Route.to(DB, options);
      return "-";
    } catch (HostFailure.CannotRun e) {
      return SshConnector.unsupported(DB, options).orElseThrow(() -> new AssertionError(e)).setting();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Compression yes; ControlMaster auto; ControlPersist 60s | -
      ProxyJumb gate                                          | `ProxyJumb`
      Host other; RevokedHostKeys /r                          | -
      Match final host db; Include more                       | `BindAddress`
      Match tagged work; RevokedHostKeys /r                   | the `Match` condition above `RevokedHostKeys`
      Match originalhost db exec renew-key; Host other        | `Match exec`
      Match host other exec renew-key; Port 5                 | -
      ServerAliveCountMax 9999                                | `ServerAliveCountMax 9999`
      ServerAliveCountMax 0                                   | `ServerAliveCountMax 0`
      ConnectTimeout 2d                                       | `ConnectTimeout 2d`
      Port ssh                                                | `Port ssh`
      Host db; ProxyJump a,b; Host b; CertificateFile /c      | `CertificateFile`
      Host db; ProxyCommand ssh -4 -W %h:%p gate              | `AddressFamily`
      ProxyCommand /opt/audit/ssh -W %h:%p gate               | this `ProxyCommand`
      CheckHostIP no; CheckHostIP yes                         | -
      CheckHostIP yes; CheckHostIP no                         | `CheckHostIP`
      SendEnv LANG; SendEnv TOKEN                             | `SendEnv`
      GSSAPIAuthentication yes                                | `GSSAPIAuthentication`
      CanonicalizeHostname yes; CanonicalDomains example.org  | `CanonicalDomains`
      PubkeyAcceptedKeyTypes +ssh-rsa                         | `PubkeyAcceptedKeyTypes +ssh-rsa`
      Ciphers aes128-cbc                                      | `Ciphers aes128-cbc`
      IdentityFile /keys/%C                                   | a `%` token in `IdentityFile`
      HostName db.signed                                      | `@cert-authority`
      HostName known.signed                                   | -
      """)
  void namesWhatNeedsOpenSsh(String config, String expected) throws Exception {
    files.write("config", config.replace(';', '\n'));
    files.write("more", "BindAddress 127.0.0.2\n");
    files.write("known_hosts", "@cert-authority *.signed ssh-ed25519 AAAA\nknown.signed ssh-ed25519 AAAA\n");
    assertEquals(expected, unsupported());
  }

  /** A keyword that a newer OpenSSH adds fails here, until {@link Keywords} has it. */
  @Test
  void everyDefaultOfSshKeepsTheBuiltInClient() throws Exception {
    files.write("config", SshFiles.run("ssh", "-GT", "-F", "none", "db"));
    assertEquals("-", unsupported());
  }

  @Test
  void theKeywordsOfDebianAndRhelKeepTheBuiltInClient() throws Exception {
    files.write("system", """
        Host *
          SendEnv LANG LC_* COLORTERM NO_COLOR
          HashKnownHosts yes
        Match final all
          GSSAPIAuthentication yes
          ForwardX11Trusted yes
          SendEnv LC_ALL LANGUAGE XMODIFIERS
          Ciphers aes256-gcm@openssh.com,aes256-cbc
          MACs hmac-sha2-256-etm@openssh.com,umac-128-etm@openssh.com
          GSSAPIKexAlgorithms gss-curve25519-sha256-
          KexAlgorithms curve25519-sha256,diffie-hellman-group14-sha1
          PubkeyAcceptedAlgorithms ssh-ed25519,sk-ssh-ed25519@openssh.com
          HostbasedAcceptedAlgorithms ssh-ed25519
          CASignatureAlgorithms ssh-ed25519
          RequiredRSASize 2048
        """);
    assertEquals("-", unsupported());
  }

  @Test
  void allowsTheAlgorithmsThatSshDoes() throws Exception {
    var all = SettingsReader.of(DB, files.options()).crypto().ciphers();
    for (var list : List.of("-aes1*,chacha*", "aes256-ctr,aes128-cbc,aes128-ctr", "^aes192-ctr", "+aes128-ctr")) {
      files.write("config", "Ciphers " + list);
      var line = SshFiles.run("ssh", "-GT", "-F", files.ssh("config").toString(), "db").lines()
          .filter(text -> text.startsWith("ciphers ")).findFirst().orElseThrow();
      assertEquals(all.stream().filter(line::contains).sorted().toList(),
          SettingsReader.of(DB, files.options()).crypto().ciphers().stream().sorted().toList(), list);
    }
  }

  private OpenSshServer server(String... settings) throws Exception {
    files.key("key", "-t", "rsa", "-b", "1024");
    var server = new OpenSshServer(folder.resolve("server"), List.of(files.publicKey("key")), settings);
    files.know(server.port(), server.publicHostKey("ed25519"));
    return server;
  }

  private String echo(HostAddress address, String... config) throws Exception {
    files.configure(config);
    try (var connector = new SshConnector(files.options(), Optional.of(new OpenSshConnector(files.program())))) {
      return connector.host(address).execute(Command.of("echo in $STAGE", Duration.ofMinutes(5)), OutputListener.NONE)
          .stdout().strip();
    }
  }

  private void assertRefused(String reason, HostAddress address, String... config) {
    var message = assertThrows(HostFailure.class, () -> echo(address, config)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void openSshHonorsWhatTheBuiltInClientLacks() throws Exception {
    var authority = files.key("ca", "-t", "ed25519");
    try (var server = server("AcceptEnv STAGE", "TrustedUserCAKeys " + authority + ".pub")) {
      var address = SshFiles.address(server.port());
      files.write("revoked", server.publicHostKey("ed25519") + "\n");
      assertRefused("is revoked by " + files.ssh("revoked"), address, "RevokedHostKeys " + files.ssh("revoked"));
      assertEquals("in", echo(address, "UserKnownHostsFile /dev/null",
          "KnownHostsCommand /bin/cat " + files.ssh("known_hosts")));
      assertEquals("in a b=c", echo(address, "SetEnv STAGE=\"a b=c\""));

      var wrapper = Files.writeString(folder.resolve("wrapper"), "#!/bin/sh\nexec ssh -o HostName=127.0.0.1 -p "
          + server.port() + " \"$@\"\n");
      Executable.make(wrapper);
      var wrapped = new HostAddress(DB.host(), DB.port(), DB.user(), DB.identityFile(),
          new SshArguments(Optional.of(wrapper.toString()), Optional.empty(), List.of()), false);
      assertEquals("in", echo(wrapped, "HostName 127.0.0.1", "Port " + FreePorts.next()));

      Files.writeString(folder.resolve("server/authorized_keys"), "");
      SshFiles.run("ssh-keygen", "-q", "-s", authority.toString(), "-I", "user", "-n", System.getProperty("user.name"),
          files.ssh("key.pub").toString());
      assertEquals("in", echo(address));
      assertEquals("in", echo(address, "CertificateFile " + Files.move(files.ssh("key-cert.pub"), files.ssh("cert"))));
    }
  }

  @Test
  void theBuiltInClientKeepsToTheAllowedAlgorithms() throws Exception {
    try (var server = server("Ciphers aes128-ctr", "MACs hmac-sha1", "KexAlgorithms curve25519-sha256",
        "HostKeyAlgorithms ssh-ed25519,rsa-sha2-512", "HostKey " + files.ssh("key"))) {
      var address = SshFiles.address(server.port());
      assertEquals("in", echo(address, "Ciphers aes128-ctr"));
      for (var line : List.of("Ciphers -aes128*", "MACs -*sha1*", "KexAlgorithms -curve*",
          "HostKeyAlgorithms ecdsa*")) {
        assertRefused("no common algorithm", address, line);
      }
      assertRefused("not allowed by `PubkeyAcceptedAlgorithms`", address, "PubkeyAcceptedKeyTypes -rsa*");
      assertRefused("not allowed by `RequiredRSASize`", address, "RequiredRSASize 2048");
      files.know(server.port(), files.publicKey("key"));
      assertRefused("has 1024 bits", address, "RequiredRSASize 2048");
    }
  }

  @ParameterizedTest
  @CsvSource({"AddressFamily any", "AddressFamily inet"})
  void neitherClientSkipsAJumpHost(String choice) throws Exception {
    try (var server = server()) {
      var address = SshFiles.address(server.port());
      int closed = FreePorts.next();
      assertRefused("valid", address, choice, "ProxyJump ,");
      assertRefused("port " + closed, address, choice, "Port " + closed, "ProxyJump %h");
      assertFalse(Files.readString(folder.resolve("server/log")).contains("Accepted"));
      assertEquals("in", echo(DB, choice, "HostName 127.0.0.1", "Port " + server.port(), "ProxyJump db"));
    }
  }
}

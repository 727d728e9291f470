package dev.upg.transport.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JumpHosts;
import dev.upg.transport.host.SshArguments;
import dev.upg.transport.ssh.HostSettings.StrictHostKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SettingsReaderTest {
  @TempDir
  Path folder;

  private SshFiles files;

  @BeforeEach
  void start() throws Exception {
    files = SshFiles.in(folder);
  }

  private static HostAddress named(String host) {
    return named(host, SshArguments.NONE);
  }

  private static HostAddress named(String host, SshArguments arguments) {
    return new HostAddress(host, Optional.empty(), Optional.empty(), Optional.empty(), arguments, false);
  }

  private HostSettings settings(String host) throws Exception {
    return SettingsReader.of(named(host), files.options(Map.of("SSH_AUTH_SOCK", "/run/agent", "KEYS", "/keys")));
  }

  private String refusal(String config) throws Exception {
    files.write("config", config);
    return assertThrows(HostFailure.CannotRun.class, () -> settings("h")).getMessage();
  }

  @Test
  void hasTheDefaultsOfOpenSsh() throws Exception {
    var settings = settings("db1");
    assertEquals("db1", settings.hostName());
    assertEquals(22, settings.port());
    assertEquals(System.getProperty("user.name"), settings.user());
    assertEquals(List.of(files.ssh("id_ed25519"), files.ssh("id_ecdsa"), files.ssh("id_rsa")), settings.identities());
    assertEquals(Optional.of(Path.of("/run/agent")), settings.agent());
    assertEquals(StrictHostKeys.REFUSE, settings.strictHostKeys());
    assertEquals(List.of(), settings.jumps());
    assertEquals(files.ssh("known_hosts"), settings.knownHostsFiles().getFirst());
  }

  @Test
  void takesTheFirstValueAndAddsUpIdentities() throws Exception {
    files.write("config", """
        # a comment
        User=early
        Host db* !db3
          HostName = %h.example.com
          Port 2201
          User late
          IdentityFile "~/.ssh/with space"
          IdentityFile %d/keys/%u-%r-%h-%p
        Host db?
        \tPort 2202
          identityfile ${KEYS}/%%
          IdentitiesOnly yes
          ConnectTimeout 7
          ServerAliveInterval 0
          UserKnownHostsFile ~/one "/two three"
          GlobalKnownHostsFile none
          StrictHostKeyChecking accept-new
          HostKeyAlias alias
          LogVerbose x y z
        """);
    var settings = settings("db1");
    assertEquals("db1.example.com", settings.hostName());
    assertEquals("alias", settings.keyName());
    assertEquals(2201, settings.port());
    assertEquals("early", settings.user());
    assertEquals(List.of(files.ssh("with space"),
        files.home().resolve("keys/" + System.getProperty("user.name") + "-early-db1.example.com-2201"),
        Path.of("/keys/%")), settings.identities());
    assertTrue(settings.identitiesOnly());
    assertEquals(Duration.ofSeconds(7), settings.connectTimeout());
    assertEquals(Duration.ZERO, settings.aliveInterval());
    assertEquals(List.of(files.home().resolve("one"), Path.of("/two three")), settings.knownHostsFiles());
    assertEquals(StrictHostKeys.ADD, settings.strictHostKeys());
    assertEquals("db3", settings("db3").hostName());
    assertEquals(2202, settings("db3").port());
    assertFalse(settings("web").identitiesOnly());
  }

  @Test
  void putsTheInventoryFirst() throws Exception {
    files.write("config", "Host *\n Port 1\n User u\n IdentityFile /k\n");
    var address = new HostAddress("h", Optional.of(2), Optional.of("me"), Optional.of(Path.of("/mine")), false);
    var settings = SettingsReader.of(address, files.options());
    assertEquals(2, settings.port());
    assertEquals("me", settings.user());
    assertEquals(List.of(Path.of("/mine"), Path.of("/k")), settings.identities());
  }

  @Test
  void readsChainsOfJumps() throws Exception {
    files.write("config",
        "Host a\n ProxyJump me@b:2222,ssh://[::1]:23,c\nHost b\n ProxyJump none\nHost *\n ProxyJump gate\n");
    assertEquals(List.of(jump("me@b:2222"), jump("[::1]:23"), jump("c")), settings("a").jumps());
    assertEquals(List.of(), settings("b").jumps());
    var options = files.options();
    assertEquals(List.of("gate"), names(Route.to(named("gate"), options)));
    assertEquals(List.of("gate", "x"), names(Route.to(named("x"), options)));
    assertEquals(List.of("b", "::1", "c", "a"), names(Route.to(named("a"), options)));
  }

  private static List<String> names(Route route) {
    return route.hops().stream().map(HostSettings::name).toList();
  }

  @Test
  void followsIncludes() throws Exception {
    Files.createDirectories(files.ssh("conf.d"));
    files.write("conf.d/10.conf", "Host one\n Port 11\nHost *\n User included\n");
    files.write("conf.d/20.conf", "Port 20\n");
    files.write("never", "Port 99\n");
    var elsewhere = Files.writeString(folder.resolve("elsewhere"), "Include conf.d/10.conf\n");
    assertEquals(11, SettingsReader.of(named("one"), files.options().withConfigFiles(List.of(elsewhere))).port());
    files.write("config", "Include conf.d/*.conf\nHost two\n Include never\nHost one\n Port 12\n");
    assertEquals(11, settings("one").port());
    assertEquals("included", settings("one").user());
    assertEquals(20, settings("three").port());
    files.write("config", "Host two\n Include never\n Include no-such-file\n");
    assertEquals(22, settings("one").port());
    assertEquals(99, settings("two").port());
    assertTrue(refusal("Include config\n").contains("include itself"));
  }

  @Test
  void judgesMatchBlocksOrSaysThatItCannot() throws Exception {
    files.write("config", """
        Match host db1 tagged work
          ForwardAgent yes
        Match originalhost db1 user %s
          Port 5
        Match host other exec "test -e /x"
          Port 6
        Match all
          Port 7
        """.formatted(System.getProperty("user.name")));
    assertEquals(5, settings("db1").port());
    assertEquals(7, settings("db2").port());
    assertTrue(refusal("Match tagged work\n User x\n")
        .contains(files.ssh("config") + ":2: the `Match` condition above `User`"));
  }

  @Test
  void saysWhatItCannotFollow() throws Exception {
    assertTrue(refusal("ProxyCommand nc %h %p\n")
        .endsWith("config:1: this `ProxyCommand` isn't supported by the built-in client"));
    assertTrue(refusal("Port abc\n").contains("config:1: `Port abc` isn't supported"));
    assertTrue(refusal("StrictHostKeyChecking maybe\n").contains("`StrictHostKeyChecking maybe`"));
    assertTrue(refusal("User \"x\n").contains("has an unclosed quote"));
    assertTrue(refusal("IdentityFile /%x\n").contains("`%` token"));
    assertTrue(refusal("ProxyJump [::1\n").contains("`[::1` isn't a valid jump host"));
    assertTrue(refusal("ProxyJump a:b\n").contains("`b` isn't a valid port"));
    files.write("config", "ProxyJump gate\nProxyCommand nc\n");
    assertEquals(1, settings("h").jumps().size());
  }

  private static HostAddress jump(String text) {
    return JumpHosts.of(text, SshArguments.NONE);
  }

  private List<HostAddress> jumps(String config) throws Exception {
    files.write("config", config);
    return settings("h").jumps();
  }

  /** What {@code ssh -G} says of the same lines. */
  @Test
  void aProxyCommandIsAJumpWhenItIsOne() throws Exception {
    assertEquals(List.of(jump("ops@gate")),
        jumps("HostName db\nProxyCommand /usr/bin/ssh -q -W %h:%p ops@gate 2>/dev/null\n"));
    var gate = jumps("Port 23\nProxyCommand ssh -i '~/a key' -p 2222 -oUser=%r -W [%h]:%p gate\nUser me\n").getFirst();
    assertEquals(List.of("IdentityFile=\"~/a key\"", "Port=2222", "User=me"), gate.arguments().settings());
    var way = SettingsReader.of(gate, files.options());
    assertEquals(List.of("gate", 2222, "me"), List.of(way.hostName(), way.port(), way.user()));
    assertEquals(List.of(files.home().resolve("a key")), way.identities());
    assertTrue(refusal("ProxyCommand ssh gate nc %h %p\n").contains("isn't supported"));
    assertTrue(refusal("ProxyCommand ssh -W %h:22 gate | tee log\n").contains("isn't supported"));
    assertTrue(refusal("ProxyJump none\nProxyCommand nc %h %p\n").contains("isn't supported"));
    assertEquals(List.of(), jumps("ProxyCommand none\nProxyJump gate\n"));
    assertEquals(List.of(), jumps("ProxyJump none\nProxyJump gate\n"));
  }

  @Test
  void takesArgumentsBeforeTheConfiguration() throws Exception {
    files.write("config", "Port 1\nUser u\nIdentityFile /k\nProxyJump other\n");
    files.write("special", "Port 3\nHostName special\n");
    var arguments = SshArguments.read(List.of("-p2", "-qo", "ProxyJump=gate", "-i", "/mine", "-A")).arguments();
    var settings = SettingsReader.of(named("h", arguments), files.options());
    assertEquals(List.of(2, "u", List.of(Path.of("/mine"), Path.of("/k")), List.of(jump("gate"))),
        List.of(settings.port(), settings.user(), settings.identities(), settings.jumps()));
    assertEquals("ssh -o 'Port=2' -o 'ProxyJump=gate' -o 'IdentityFile=/mine' h", settings.ssh());
    var special = SshArguments.read(List.of("-F", files.ssh("special").toString(), "-J", "gate")).arguments();
    var there = SettingsReader.of(named("h", special), files.options());
    assertEquals("special", there.hostName());
    assertEquals(3, SettingsReader.of(there.jumps().getFirst(), files.options()).port());
    var none = SshArguments.read(List.of("-F", "none", "-oPort=x")).arguments();
    assertTrue(
        assertThrows(HostFailure.CannotRun.class, () -> SettingsReader.of(named("h", none), files.options()))
            .getMessage().startsWith("SSH arguments in the inventory: `Port x`"));
  }

  @Test
  void looksAnAliasUpWithoutThePort() throws Exception {
    files.write("config", "HostKeyAlias DB\nPort 2222\n");
    assertEquals(List.of("db", 22), List.of(settings("h").keyName(), settings("h").keyPort()));
    files.write("config", "Port 2222\n");
    assertEquals(List.of("h", 2222), List.of(settings("h").keyName(), settings("h").keyPort()));
  }

  @Test
  void knowsThisMachineAndItsUser() throws Exception {
    files.write("config", "IdentityFile /%l/%L/%i\n");
    var name = SshFiles.run("uname", "-n").strip();
    assertEquals(List.of(Path.of("/", name, name.split("\\.")[0], SshFiles.run("id", "-u").strip())),
        settings("h").identities());
  }
}

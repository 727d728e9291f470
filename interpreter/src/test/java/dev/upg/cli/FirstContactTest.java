package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Sshd;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections that don't come about, on a real OpenSSH server: the cause comes first, with its own remedy. */
final class FirstContactTest {
  private static final Path EXPECTED = Path.of("src/test/resources/cli/first-contact.txt");

  @TempDir
  private Path folder;

  private Sshd server;
  private final StringBuilder shown = new StringBuilder();

  @BeforeEach
  void start() throws Exception {
    Sshd.assumeInstalled();
    for (var key : new String[]{"host", "user", "other"}) {
      assertEquals(0, new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f",
          folder.resolve(key).toString()).start().waitFor());
    }
    server = new Sshd(folder, """
        HostKey %1$s/host
        AuthorizedKeysFile %1$s/user.pub
        SetEnv UPG_LOCK_DIR=%1$s
        """.formatted(folder));
    know("host");
    configure("user", "");
    write("look.upg", """
        playbook "Look"

        inventory { group kv { nodes 1.. } }

        say (probe kv[0] timeout 20s "echo up").stdout.trim()
        remote kv[0] timeout 20s "true"
        """);
    write("hosts.ini", "[kv]\nkv-1 ansible_host=127.0.0.1\n");
  }

  @AfterEach
  void end() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void theCauseComesFirstWithItsRemedy() throws Exception {
    write("known_hosts", "");
    show("an unknown host key", "hosts.ini");
    know("other");
    show("a host key that has changed", "hosts.ini");
    know("host");
    configure("other", "");
    show("a refused login", "hosts.ini");
    configure("user", "");
    write("port.ini", "[kv]\nkv-1 ansible_host=127.0.0.1 ansible_port=1\n");
    show("a wrong port", "port.ini");
    write("name.ini", "[kv]\nkv-1 ansible_host=no-such-host.invalid\n");
    show("an unknown name", "name.ini");
    configure("user", "  ProxyCommand nc %h %p\n");
    show("a ProxyCommand", "hosts.ini", "--transport", "sshj");
    configure("user", "  RevokedHostKeys " + folder + "/host.pub\n");
    show("a revoked host key", "hosts.ini");
    configure("user", "");
    write("known_hosts", "");
    write("three.ini", "[kv]\nkv-1 ansible_host=127.0.0.1\nkv-2 ansible_port=1 ansible_host=127.0.0.1\n"
        + "kv-3 ansible_port=2 ansible_host=127.0.0.1\n");
    show("several causes", "three.ini");
    know("host");
    show("too few nodes for the lock", "three.ini");
    Golden.compare(EXPECTED, shown.toString());
  }

  @Test
  void aReadOnlyPlaybookStartsOnlyIfANodeCanBeReached() throws IOException {
    write("look.upg", Files.readString(folder.resolve("look.upg")).replaceAll("remote .*", ""));
    write("port.ini", "[kv]\nkv-1 ansible_host=127.0.0.1 ansible_port=1\n");
    var refused = upg("run", "port.ini");
    assertEquals(Exit.REFUSED, refused.code(), refused.toString());
    assertTrue(refused.err().contains("`kv-1` can't be reached"), refused.toString());
    write("three.ini", "[kv]\nkv-1 ansible_host=127.0.0.1\nkv-2 ansible_port=1 ansible_host=127.0.0.1\n"
        + "kv-3 ansible_port=2 ansible_host=127.0.0.1\n");
    var result = upg("run", "three.ini");
    assertEquals(Exit.FINE, result.code(), result.toString());
  }

  @Test
  void theChoiceOfOpenSshStaysOutOfAJsonPlan() throws IOException {
    configure("user", "  AddressFamily inet\n");
    var plan = upg("plan", "hosts.ini", "--format", "json");
    assertEquals(Exit.FINE, plan.code(), plan.toString());
    assertTrue(plan.err().contains("Using OpenSSH for kv-1") && !plan.out().contains("OpenSSH"), plan.toString());
  }

  @Test
  void oneNodeThatIsDownStopsNoRun() throws IOException {
    write("three.ini", "[kv]\nkv-1 ansible_host=127.0.0.1\nkv-2 ansible_host=127.0.0.1 ansible_port=1\n"
        + "kv-3 ansible_host=localhost\n");
    write("known_hosts", Files.readString(folder.resolve("known_hosts")).replace("[127.0.0.1]", "[localhost]:" + server
        .port() + ",[127.0.0.1]"));
    var result = upg("run", "three.ini");
    assertEquals(Exit.FINE, result.code(), result.toString());
  }

  /** A plan says the same of the same cause. */
  private void show(String cause, String inventory, String... options) {
    var run = upg("run", inventory, options);
    assertEquals(Exit.REFUSED, run.code(), run.toString());
    assertEquals("", run.out(), "no run was begun");
    shown.append("== ").append(cause).append('\n').append(scrubbed(run.err()));
    if (!cause.startsWith("too few")) {
      var plan = upg("plan", inventory, options);
      var title = run.err().lines().filter(line -> line.startsWith("error")).findFirst().orElseThrow()
          .replaceFirst("^error", "failed");
      assertTrue(plan.out().lines().anyMatch(title::equals), plan.out());
    }
  }

  private Session.Result upg(String command, String inventory, String... options) {
    return new Session(folder).run(
        Stream.concat(Stream.of(command, "look.upg", "-i", inventory, "--ssh-config", "config"), Stream.of(options))
            .toArray(String[]::new));
  }

  private String scrubbed(String text) {
    return text.replace(folder.toString(), "FOLDER").replaceAll("SHA256:[A-Za-z0-9+/]+", "SHA256:…")
        .replace(Integer.toString(server.port()), "PORT").replace(System.getProperty("user.name"), "USER");
  }

  private void know(String key) throws IOException {
    write("known_hosts", "[127.0.0.1]:" + server.port() + " " + Files.readString(folder.resolve(key + ".pub")));
  }

  private void configure(String key, String more) throws IOException {
    write("config", """
        Host *
          Port %d
          IdentityFile %2$s/%3$s
          IdentitiesOnly yes
          UserKnownHostsFile %2$s/known_hosts
          GlobalKnownHostsFile none
        """.formatted(server.port(), folder, key) + more);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }
}

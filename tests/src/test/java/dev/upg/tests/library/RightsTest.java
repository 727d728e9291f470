package dev.upg.tests.library;

import static dev.upg.tests.library.KafkaStandIns.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.SudoServer;
import dev.upg.Thorough;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of rights, as an unprivileged user with real sshd and sudo. */
@Thorough
class RightsTest {
  private static final String PLAYBOOK = """
      playbook "Rights"
      use service
      inventory { group host { nodes 1..; home: path } }
      let node = host[0]
      %s
      """;

  @TempDir
  private Path folder;
  private SudoServer server;

  @BeforeEach
  void start() throws Exception {
    server = new SudoServer(folder, "open sesame", "dash");
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void sudoIsCheckedForTheVeryCommand() throws IOException {
    server.setRules("""
        oper ALL=(ALL) ALL
        Cmnd_Alias KV = /usr/bin/touch start, /usr/bin/touch a\\,b, /usr/bin/ls kv-*
        oper ALL=(root) NOPASSWD: KV, /usr/bin/date, PASSWD: /usr/bin/date -u
        oper ALL=(daemon) NOPASSWD: /usr/bin/id""");
    var allowed = List.of("sudo touch start", "sudo -n touch 'a,b' > log 2>&1 &", "cd / && sudo A=1 ls kv-$VERSION",
        "sudo -u daemon id -u", "sudo /usr/bin/date -R", "echo 'a; sudo touch stop'");
    var refused = List.of("sudo touch stop", "sudo touch start; sudo ls other", "sudo id",
        "sudo -nu daemon touch start",
        "sudo date -u", "true | sudo tee $FILE", "sudo -i touch start");
    var commands = String.join("\", \"", allowed) + "\", \"" + String.join("\", \"", refused);
    assertEquals(String.join("\n", refused), run("""
        say ["%s"].where(command -> not service.sudo_findings(node, command, "start_command").is_empty()).join("\\n")
        """.formatted(commands.replace("$", "\\$")), ""));
    assertEquals(List.of(), server.attempts());
  }

  @Test
  void systemctlGetsThePasswordOfSudo() throws Exception {
    asRoot(
        """
            printf '#!/bin/sh\\nif [ $1 = show ]; then echo LoadState=loaded; echo MainPID=1; else echo $(id -u) $* >> %s/calls; fi\\n' > systemctl
            chmod +x systemctl"""
            .formatted(server.home()));
    var kv = "let kv = service.Service(node: node, name: \"kv\", home: node.home, programs: [], unit: \"kv\")\n";
    var findings = kv + "say kv.control_findings().join(\"; \")\n";
    assertContains("Add a NOPASSWD rule, or give the password", run(findings, ""));
    assertContains("sudo rejected the password", run(findings, "ansible_become_password=wrong"));
    assertEquals("", run(findings + "kv.start()", "ansible_become_password='open sesame'"));
    assertEquals(List.of("0 start -- kv"), Files.readAllLines(server.home().resolve("calls")));
  }

  @Test
  void filesAndProcessesOfAnotherUserAreNamed() throws Exception {
    asRoot("""
        mkdir -p kv/bin kv/conf kv/lib new/bin new/conf closed
        touch new/bin/kv new/conf/kv.conf kv/conf/kv.conf key closed/key
        tar -C new -czf kv.tgz bin conf
        chmod 600 key kv/conf/kv.conf; chmod 700 closed; chown 5091 kv kv/conf""");
    assertEquals("""
        host-1: the user oper can't write to HOME/closed for the snapshot
        host-1: gone doesn't exist
        host-1: the user oper can't read key, closed/key for `options`
        host-1: the user oper can't write to HOME/kv/bin to install the archive
        host-1: the user oper can't read HOME/kv/conf/kv.conf for `carry`
        host-1: the user oper may not stop kv""".replace("HOME", server.home().toString()),
        run("""
            let files = service.option_values("--key=key --cert closed/key --tls --ca gone --keys x", ["--key", "--cert", "--ca"])
            let problems = service.write_findings(node, node.home, ["new one/a", "closed/a/b"], "for the snapshot")
              + service.read_findings(node, node.home, files, "options")
              + service.replace_findings(node, "${node.home}/kv", "%s/kv.tgz", ["conf"])
              + service.signal_findings(node, "kv", ["%d"])
            foreach problem in problems { say problem.before(". ") }
            """
            .formatted(server.home(), ProcessHandle.current().pid()), ""));
  }

  private void asRoot(String script) throws IOException, InterruptedException {
    assertEquals(0,
        new ProcessBuilder("sh", "-ec", "umask 022\n" + script).directory(server.home().toFile()).start().waitFor());
  }

  private String run(String statements, String variables) throws IOException {
    var inventory = Files.writeString(folder.resolve("hosts.ini"),
        "[host]\nhost-1 home=" + server.home() + " " + variables + "\n");
    var program = new LibraryCase(inventory, PLAYBOOK).program(statements, statements);
    var machines = new MachineConnector(SshOptions.ofUser().withConfigFiles(List.of(server.sshConfig())));
    try (var connector = new PreludeConnector(machines, "PATH=" + server.home() + ":$PATH\n", "")) {
      var outcome = LibraryCase.run(LibraryCase.bind(program, inventory, Map.of()), Natives.all(), connector,
          Clock.system());
      return String.join("\n", outcome.failed().isEmpty() ? outcome.said() : outcome.failed());
    }
  }
}

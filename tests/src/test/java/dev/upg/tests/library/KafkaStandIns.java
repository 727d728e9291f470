package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.Golden;
import dev.upg.run.builtin.Natives;
import dev.upg.tests.check.Programs;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The controllers n1 to n3 and the brokers n4 to n6 on this machine, in a real shell. They share a home, whose admin tools replay what a healthy
 * cluster of that shape printed. Waits take no time.
 */
final class KafkaStandIns {
  private static final String PLAYBOOK = """
      playbook "Kafka"
      use kafka
      use report
      use service
      inventory {
        group all {
          nodes 6; home: path; port: int; address: string?; config: path = "config/server.properties"; client_config: path?
          unit: string?; start_command: string?; stop_command: string?; log: path?; broker_login: string?; jaas_config: path?
        }
      }
      fun repair(down: list<node>) -> service.Rollout { return service.Rollout(service.Release(version("4.1.0")), down, 1s) }
      let members = all.map(node -> kafka.Member(
        node: node, id: node.name.after("n"), roles: [if node.name matches "[123]" then "controller" else "broker"]))
      let strict = kafka.Cluster(members: members)
      let cluster = kafka.Cluster(members: members, exempt_topics: ["scratch"])
      let n1 = all[0]; let n2 = all[1]; let n4 = all[3]; let n5 = all[4]; let n6 = all[5]
      %s
      """;

  private final Path home;
  private String variables = "port=0";
  private String shell = "";

  KafkaStandIns(Path home) throws IOException {
    this.home = home;
    file("config/server.properties", "node.id=4\nprocess.roles=broker\nauthorizer.class.name=StandardAuthorizer\n");
    prints("topics", recorded("topics-3.9.1"));
    prints("log-dirs", recorded("log-dirs-3.9.1"));
    prints("metadata-quorum", recorded("quorum-dedicated-3.9.1"));
    prints("storage", "");
    prints("configs", recorded("configs-excerpt-3.9.1"));
  }

  static String recorded(String name) {
    return Golden.read(Programs.RESOURCES.resolve("stdlib/kafka/" + name + ".txt"));
  }

  static void assertContains(String expected, String actual) {
    assertTrue(actual.contains(expected), actual);
  }

  Path file(String name, String text) throws IOException {
    var file = home.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  void script(String name, String text) throws IOException {
    Executable.make(file(name, "#!/bin/sh\n" + text + "\n"));
  }

  void tool(String name, String text) throws IOException {
    script("bin/kafka-" + name + ".sh", text);
  }

  void prints(String tool, String output) throws IOException {
    tool(tool, "cat '" + file(tool + ".out", output) + "'");
  }

  /** Sets the inventory variables of all nodes. */
  void inventory(String lines) {
    variables = lines;
  }

  /** Sets code that runs before the library's scripts, like a login shell's profile. */
  void profile(String code) {
    shell = code + "\n";
  }

  /** Returns what the statements say, or how they fail. */
  String run(String statements) throws IOException {
    var inventory = file("hosts.ini",
        "[all]\nn[1:6]\n[all:vars]\nansible_connection=local\naddress=127.0.0.1\nhome=" + home + "\n" + variables
            + "\n");
    var program = new LibraryCase(inventory, PLAYBOOK).program(statements, statements);
    try (var connector = new PreludeConnector(new MachineConnector(SshOptions.ofUser()), shell)) {
      var told = LibraryCase.run(LibraryCase.bind(program, inventory, Map.of()), Natives.all(), connector,
          new LeapingClock());
      return String.join("\n", told.failed().isEmpty() ? told.said() : told.failed());
    }
  }

  String findings(String expression) throws IOException {
    return run("say " + expression + ".join(\"; \")");
  }
}

package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Sshd;
import dev.upg.Thorough;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Two operators, each with a folder and an inventory of his own, and one cluster behind a real OpenSSH server. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class TwoOperatorsTest {
  @TempDir
  private Path folder;

  private Path ann;
  private Path bo;
  private LoopbackSshd server;

  @BeforeEach
  void start() throws Exception {
    Sshd.assumeInstalled();
    server = new LoopbackSshd(folder.resolve("sshd"), Files.createDirectories(folder.resolve("tools")));
    ann = operator("ann", "web-1 ansible_host=node");
    bo = operator("bo", "first ansible_host=node.example.org");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void theClusterItselfKeepsThemApart() throws Exception {
    String run;
    try (var first = run(ann)) {
      first.readUntil("begun");
      run = name(ann);
      try (var second = run(bo)) {
        assertEquals(4, second.end(), second.seen());
        assertTrue(second.seen().contains("error[UPG6012]: Another run is working on these nodes"), second.seen());
        assertTrue(second.seen().contains("= run:   " + run + ", Wait") && second.seen().contains("on `first`"), second
            .seen());
      }
      assertFalse(Files.exists(bo.resolve(".upg/runs")) && Files.list(bo.resolve(".upg/runs")).findAny().isPresent());
      first.signal("KILL").end();
    }
    Files.createFile(folder.resolve("go"));
    try (var second = run(bo)) {
      assertEquals(4, second.end(), second.seen());
      assertTrue(second.seen().contains("A run that died holds the cluster lock"), second.seen());
    }
    try (var second = run(bo, "--take-over", run)) {
      assertEquals(0, second.end(), second.seen());
    }
    assertEquals(List.of("machine.last"), locks(folder.resolve("sshd")), "the lock is given back");
  }

  /** Each has three nodes of his own, which keep the lock of his cluster. */
  @Test
  void aNodeThatTwoClustersShareIsChangedByOneOfThem() throws Exception {
    try (var anns = server("anns", "ann-*"); var bos = server("bos", "bo-*"); var shared = server("shared", "h4")) {
      Files.writeString(folder.resolve("three"), "Include " + anns.config() + "\nInclude " + bos.config()
          + "\nInclude " + shared.config() + "\n");
      for (var operator : List.of(ann, bo)) {
        var own = operator.getFileName();
        // The clocks of nodes tell whole seconds: whoever ends two of them after the other began is known to be later.
        Files.writeString(operator.resolve("hosts.ini"), "[web]\n%1$s-1\n%1$s-2\n%1$s-3\nh4\n".formatted(own));
        Files.writeString(operator.resolve("a.upg"), Files.readString(operator.resolve("a.upg")).replace("echo begun;",
            "echo begun ${node.name}; test ${node.name} != h4 ||").replaceAll("while.*done",
                "until test -e " + folder + "/go; do sleep 0.1; done; sleep 2"));
      }
      try (var first = run(ann, "--ssh-config", folder.resolve("three").toString())) {
        first.readUntil("begun h4");
        try (var second = run(bo, "--ssh-config", folder.resolve("three").toString())) {
          assertEquals(4, second.end(), second.seen());
        }
        // Now the lock on h4 can't be read until the second run has started.
        var locks = folder.resolve("shared/upg-lock");
        Files.createSymbolicLink(locks, Files.move(locks, folder.resolve("hidden")));
        Files.writeString(bo.resolve("a.upg"), Files.readString(bo.resolve("a.upg")).replace("foreach",
            "remote web[0] \"rm %1$s; mv %2$s/hidden %1$s\"\nforeach".formatted(locks, folder)));
        try (var second = run(bo, "--ssh-config", folder.resolve("three").toString())) {
          assertEquals(3, second.end(), second.seen());
          assertTrue(second.seen().contains("failed[UPG6012]: Another run is working on `h4`"), second.seen());
          assertTrue(second.seen().contains("= run:") && second.seen().contains(name(ann) + ", Wait"), second.seen());
          assertTrue(second.seen().contains("bo-3") && !second.seen().contains("begun h4"), second.seen());
        }
        Files.createFile(folder.resolve("go"));
        assertEquals(0, first.end(), first.seen());
      }
      try (var second = UpgProcess.start(bo, "resume")) {
        assertEquals(2, second.end(), second.seen());
        assertTrue(second.seen().contains("run " + name(ann) + " by ") && second.seen().contains(" changed h4, "),
            second.seen());
      }
      try (var second = UpgProcess.start(bo, "resume", "--accept-changes")) {
        assertEquals(0, second.end(), second.seen());
      }
      for (var server : List.of("anns", "bos", "shared")) {
        assertEquals(List.of("machine.last"), locks(folder.resolve(server)), "every lock is given back");
      }
    }
  }

  @Test
  void inventoriesWithOtherOrdersAndAddressesShareTheLock() throws Exception {
    try (var east = server("east", "a? z?"); var west = server("west", "b? y?")) {
      var config = Files
          .writeString(folder.resolve("two"), "Include " + east.config() + "\nInclude " + west.config() + "\n")
          .toString();
      Files.writeString(ann.resolve("hosts.ini"), "[web]\na1\na2\na3\nb1\nb2\nb3\n");
      Files.writeString(bo.resolve("hosts.ini"), "[web]\ny1\ny2\ny3\nz1\nz2\nz3\n");
      try (var first = run(ann, "--ssh-config", config, "--limit", "a1")) {
        first.readUntil("begun");
        try (var second = run(bo, "--ssh-config", config, "--limit", "y1")) {
          assertEquals(4, second.end(), second.seen());
        }
        Files.createFile(folder.resolve("go"));
        assertEquals(0, first.end(), first.seen());
      }
      assertEquals(List.of("machine.last"), locks(folder.resolve("east")));
      assertEquals(List.of(), locks(folder.resolve("west")));
    }
  }

  private LoopbackSshd server(String name, String hosts) throws Exception {
    var own = new LoopbackSshd(folder.resolve(name), folder.resolve("tools"));
    Files.writeString(own.config(), Files.readString(own.config()).replace("Host *", "Host " + hosts));
    return own;
  }

  private static List<String> locks(Path server) throws IOException {
    try (var files = Files.list(server.resolve("upg-lock"))) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  @Test
  void whatARunLeftIsKnownByItsAddressInItsOwnFolder() throws Exception {
    String run;
    try (var first = run(ann)) {
      first.readUntil("begun");
      run = name(ann);
      first.signal("KILL").end();
    }
    Files.createFile(folder.resolve("go"));
    delete(folder.resolve("sshd/upg-lock"));
    Files.writeString(ann.resolve("hosts.ini"), "[web]\nfirst ansible_host=node\n");
    try (var second = run(ann)) {
      assertEquals(4, second.end(), second.seen());
      assertTrue(
          second.seen().contains("= run:   " + run + ", Wait") && second.seen().contains("this directory's runs"),
          second.seen());
    }
    Files.writeString(ann.resolve("hosts.ini"), "[web]\nweb-2 ansible_host=other\n");
    try (var second = run(ann)) {
      assertEquals(0, second.end(), second.seen());
    }
    Files.writeString(ann.resolve("hosts.ini"), "[web]\nweb-1 ansible_host=other\n");
    try (var second = run(ann)) {
      assertEquals(4, second.end(), "the same node of the same inventory, at another address: " + second.seen());
    }
  }

  private static void delete(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      for (var file : files.toList()) {
        Files.delete(file);
      }
    }
  }

  private Path operator(String name, String node) throws IOException {
    var own = Files.createDirectories(folder.resolve(name));
    Files.writeString(own.resolve("hosts.ini"), "[web]\n" + node + "\n");
    Files.writeString(own.resolve("a.upg"), """
        playbook "Wait"

        inventory { group web { nodes 1.. } }

        foreach node in web { remote node "echo begun; while test -d %1$s -a ! -e %1$s/go; do sleep 0.1; done" }
        """.formatted(folder));
    return own;
  }

  private UpgProcess run(Path operator, String... more) throws IOException {
    var arguments = new ArrayList<>(List.of("run", "a.upg", "-i", "hosts.ini", "-vv"));
    if (!List.of(more).contains("--ssh-config")) {
      arguments.addAll(List.of("--ssh-config", server.config().toString()));
    }
    arguments.addAll(List.of(more));
    return UpgProcess.start(operator, arguments.toArray(String[]::new));
  }

  private static String name(Path operator) throws IOException {
    try (var runs = Files.list(operator.resolve(".upg/runs"))) {
      return runs.findFirst().orElseThrow().getFileName().toString();
    }
  }
}

package dev.upg.tests.fleet;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Executable;
import dev.upg.Sshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The clusters and control machines of one test. Closing it ends their processes. */
final class Site implements AutoCloseable {
  private final Path folder;
  private final List<Cluster> clusters = new ArrayList<>();
  private final List<ControlMachine> machines = new ArrayList<>();

  Site(Path folder) throws Exception {
    Sshd.assumeInstalled();
    assumeTrue(succeeds("sh", "-c", ControlMachine.UNSHARE + " hostname test"),
        "this user can't create a namespace with another host name");
    this.folder = folder;
    for (var key : List.of("host", "user")) {
      assertTrue(succeeds("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder.resolve(key).toString()));
    }
    // GitLab and Kubernetes provide keys in files that others can read.
    assertTrue(succeeds("chmod", "644", folder.resolve("user").toString()));
  }

  Cluster cluster(String name) throws Exception {
    clusters.add(new Cluster(folder, name));
    return clusters.getLast();
  }

  /** A machine with its own copy of the example, and inventories for the clusters so far. */
  ControlMachine machine(String name, String store) throws Exception {
    var home = folder.resolve(name);
    assertTrue(succeeds("cp", "-R", System.getProperty("upg.root") + "/playbooks/fleet", home.toString()));
    var knownHosts = new StringBuilder();
    for (var cluster : clusters) {
      Files.writeString(home.resolve("clusters/" + cluster.name + ".ini"), cluster.inventory());
      knownHosts.append("[127.0.0.1]:" + cluster.port() + " " + Files.readString(folder.resolve("host.pub")));
    }
    Files.writeString(home.resolve("known_hosts"), knownHosts);
    machines.add(new ControlMachine(home).with("UPG_STORE", store).with("SSH_KEY", folder.resolve("user").toString()));
    return machines.getLast();
  }

  static boolean succeeds(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).start().waitFor() == 0;
  }

  static void writeScript(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Executable.make(Files.writeString(file, "#!/bin/sh\n" + text));
  }

  @Override
  public void close() {
    machines.forEach(ControlMachine::close);
    clusters.forEach(Cluster::close);
  }
}

package dev.upg.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Three local servers, each a directory with the files {@code installed} and {@code running}, and playbooks to upgrade them and roll them back. A
 * server doesn't start on a version for which it has a file {@code broken-VERSION}. Every change is appended to {@code log}.
 */
record UpgradedStore(Path root) {
  static final String UPGRADE = "run upgrade.upg -i hosts.ini --set version=2.0";
  private static final List<String> NODES = List.of("kv-1", "kv-2", "kv-3");
  private static final String MODULE = """
      module kv
      use report
      type Server = node { home: path }
      probe running(node: Server) -> version? {
        return (probe node in node.home accept [0, 1] "cat running").lines.first()?.version()
      }
      ## @gate node
      probe up(node: Server) -> bool { return running(node) != none }
      ## @status
      probe status(servers: list<Server>) -> report.Status {
        let down = servers.where(node -> not up(node)).map(node -> "${node.name} is down")
        return report.Status(servers.map(node -> report.Running(node.name, running(node))), down)
      }
      ## @disrupts
      action replace(node: Server, wanted: version, note: string) {
        remote node in node.home on resume rerun "rm -f running; echo ${node.name}=${wanted}${note} >> ../log; echo ${wanted} > installed"
        remote node in node.home on resume rerun "while test -e hold; do echo holding; sleep 0.05; done; test -e broken-${wanted} || cp installed running"
      }
      scope quiet(node: Server) {
        let before = (probe node in node.home "cat ../balancer").stdout.trim()
        enter as "the balancer off" { remote node in node.home "echo off > ../balancer" }
        leave { remote node in node.home "echo ${before} > ../balancer" }
      }
      scope away(node: Server) {
        enter as "leaders off ${node.name}" { remote node in node.home "touch away" }
        leave on failure skip { remote node in node.home "test -e running -a ! -e stuck && rm -f away" }
      }
      action roll(servers: list<Server>, wanted: version, note: string) {
        require (probe servers[0] in servers[0].home "cat ../balancer").lines == ["on"] else "the balancer is off"
        with quiet(servers[0]) {
          foreach node in servers.sort_by(node -> up(node)) where running(node) != wanted {
            report.version(node, from: running(node))
            if up(node) {
              with away(node) { replace(node, wanted, note); require up(node) else "${node.name} didn't start" }
            } else {
              replace(node, wanted, note)
              require up(node) else "${node.name} didn't start"
            }
            report.version(node, to: running(node))
          }
        }
      }
      """;
  private static final String HEAD = """
      use "./kv.upg" as kv
      param version: version
      param archive: string = ""
      param note: string = ""
      param token: secret? = none
      inventory { group servers: kv.Server { nodes 3 } }
      kv.roll(servers, version, note + archive)
      """;

  /** Starts the servers on these versions. */
  UpgradedStore start(String... versions) throws IOException {
    for (int i = 0; i < NODES.size(); i++) {
      Files.createDirectories(root.resolve(NODES.get(i)));
      Files.writeString(root.resolve(NODES.get(i)).resolve("running"), versions[i] + "\n");
    }
    Files.writeString(root.resolve("balancer"), "on\n");
    Files.writeString(root.resolve("log"), "");
    return this;
  }

  /** @param more is appended to the upgrade */
  Session checkout(Path directory, String more) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("kv.upg"), MODULE);
    Files.writeString(directory.resolve("upgrade.upg"),
        "## @rollback rollback.upg\nplaybook \"Upgrade\"\nuse report\n" + HEAD + more);
    Files.writeString(directory.resolve("rollback.upg"), "playbook \"Rollback\"\n" + HEAD);
    Files.writeString(directory.resolve("hosts.ini"), NODES.stream()
        .map(node -> node + " ansible_connection=local home=" + root.resolve(node) + "\n")
        .collect(Collectors.joining("", "[servers]\n", "")));
    return new Session(directory).with("UPG_LOCK_DIR", root.toString());
  }

  void touch(String file) throws IOException {
    Files.writeString(root.resolve(file), "");
  }

  void remove(String file) throws IOException {
    Files.delete(root.resolve(file));
  }

  String changes() throws IOException {
    return String.join(" ", Files.readAllLines(root.resolve("log")));
  }

  /** Each server's version, then the balancer's setting. */
  String state() throws IOException {
    var words = new ArrayList<String>();
    for (var node : NODES) {
      var running = root.resolve(node).resolve("running");
      words.add((Files.exists(running) ? Files.readString(running).strip() : "down")
          + (Files.exists(root.resolve(node).resolve("away")) ? "(away)" : ""));
    }
    return String.join(" ", words) + " " + Files.readString(root.resolve("balancer")).strip();
  }

  /** The runs that the lock files name. */
  Set<String> lockHolders() throws IOException {
    var runs = new HashSet<String>();
    try (var files = Files.list(root.resolve("upg-lock"))) {
      for (var file : files.filter(one -> !one.getFileName().toString().contains(".")).toList()) {
        Files.readAllLines(file).stream().filter(line -> line.startsWith("run="))
            .forEach(line -> runs.add(line.replaceAll("run=|@.*", "")));
      }
    }
    return runs;
  }
}

package dev.upg.cli;

import dev.upg.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers {@code a} and {@code b} on this machine. One runs while its file {@code up} exists, and a start does nothing while {@code broken} does.
 * upg knows the commands {@code stop}, {@code start} and {@code restart}, but not their equals {@code off}, {@code on} and {@code cycle}.
 */
record ToyStore(Path root) {
  private static final List<String> NODES = List.of("a", "b");
  private static final String HEAD = """
      ## @rollback back.upg
      playbook "toy"
      use report
      type Server = node { home: path }
      inventory { group kv: Server { nodes 2 } }
      probe state(n: Server) -> int { return (probe n in n.home timeout 1m "./kv count").stdout.trim().int() }
      probe healthy(n: Server) -> bool { return state(n) > 0 }
      probe fine(n: Server) -> bool { return state(n) > 0 }
      probe quiet(n: Server) -> bool { return state(n) < 1 }
      """;

  static ToyStore in(Path root) throws IOException {
    var hosts = new StringBuilder("[kv]\n");
    for (var node : NODES) {
      var home = Files.createDirectories(root.resolve(node));
      Files.createFile(home.resolve("up"));
      Executable.make(Files.writeString(home.resolve("kv"), """
          #!/bin/sh
          case $1 in stop | off | restart | cycle) rm -f up ;; esac
          case $1 in start | on | restart | cycle) [ -e broken ] || touch up ;; esac
          case $1 in count) if [ -e up ]; then echo 1; else echo 0; fi ;; esac
          """));
      hosts.append(node).append(" ansible_connection=local home=").append(home).append('\n');
    }
    Files.writeString(root.resolve("hosts.ini"), hosts);
    var store = new ToyStore(root);
    store.write("back.upg", "");
    return store;
  }

  /** In the statements, {@code <stop>} is that command on the node {@code n}, and {@code [healthy(n)]} a short wait. */
  void write(String file, String statements) throws IOException {
    Files.writeString(root.resolve(file), HEAD + statements.replace("; ", "\n")
        .replaceAll("<(\\w+)>", "remote n in n.home timeout 1m \"./kv $1\"")
        .replaceAll("\\[([a-z][^]]*\\(n\\)[^]]*)]", "wait until $1 every 10ms timeout 20ms") + "\n");
  }

  Session.Result play(String statements) throws IOException {
    write("a.upg", statements);
    var result = upg("run", "a.upg", "-i", "hosts.ini");
    CommandsInFolder.assertEnds(result, 3);
    return result;
  }

  Session.Result upg(String... arguments) {
    return new Session(root).with("UPG_LOCK_DIR", root.toString()).run(arguments);
  }

  void breakStartOf(String node) throws IOException {
    Files.createFile(root.resolve(node).resolve("broken"));
  }

  Set<String> down() {
    return NODES.stream().filter(node -> !Files.exists(root.resolve(node).resolve("up"))).collect(Collectors.toSet());
  }

  /** The nodes that a summary lists as possibly down. */
  static Set<String> reported(Session.Result result) {
    return result.out().lines().filter(line -> line.matches("(nodes)? +[ab, ]+: .*may be down"))
        .flatMap(line -> Stream.of(line.substring("nodes".length(), line.indexOf(':')).strip().split(", ", -1)))
        .collect(Collectors.toSet());
  }
}

package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Executable;
import dev.upg.cli.terminal.Exit;
import dev.upg.run.journal.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** Tests on two servers {@code a} and {@code b}. Each is a folder: its version, its weight in the load balancer, whether it is up, and a log of what was done to it. */
abstract class ServersInFolders extends CommandsInFolder {
  static final String HEAD = """
      playbook "Upgrade"
      inventory { group db { nodes 1..; home: path } }
      probe has(node: node { home: path }, file: string) -> bool {
        return (probe node in node.home accept [0, 1] timeout 5s "test -e ${file}").code == 0
      }
      probe version_of(node: node { home: path }) -> string { return (probe node in node.home timeout 5s "cat version").stdout.trim() }
      scope drained(node: node { home: path }) {
        let weight = (probe node in node.home timeout 5s "cat weight").stdout.trim()
        enter { remote node in node.home timeout 5s "echo 0 > weight" }
        leave on failure skip { remote node in node.home timeout 5s "echo ${weight} > weight" }
      }
      scope quiet(node: node { home: path }) {
        enter { remote node in node.home timeout 5s "./db quiet" }
        leave { remote node in node.home timeout 5s "./db loud" }
      }
      """;
  private static final String DB = """
      #!/bin/sh
      echo "$*" >> log
      case $1 in
        stop) rm -f up ;;
        install) test ! -e full && echo $2 > version ;;
        start) if [ -e broken-$(cat version) ]; then rm -f up; else touch up; fi ;;
      esac
      """;

  @BeforeEach
  void aServerThatDoesNotRunTheNewVersion() throws IOException {
    var hosts = new StringBuilder("[db]\n");
    for (var name : List.of("a", "b")) {
      var home = Files.createDirectory(folder.resolve(name));
      hosts.append(name).append(" ansible_connection=local home=").append(home).append('\n');
      Files.writeString(home.resolve("db"), DB);
      Executable.make(home.resolve("db"));
      Files.writeString(home.resolve("version"), "1\n");
      Files.writeString(home.resolve("weight"), "100\n");
      Files.createFile(home.resolve("up"));
    }
    write("hosts.ini", hosts.toString());
    write("a/broken-2", "");
  }

  final Path journal() throws IOException {
    return RunFolder.all(folder).getFirst().journal();
  }

  final Session.Result failing(String playbook) throws IOException {
    write("a.upg", (HEAD + playbook).replace("INSTALL",
        "remote node in node.home timeout 5s \"./db install 2\"\n remote node in node.home timeout 5s \"./db start\"")
        .replace("BACK", "remote node in node.home timeout 5s \"./db install 1; ./db start\""));
    var failed = run("run", "a.upg", "-i", "hosts.ini");
    assertEquals(Exit.STOPPED, failed.code(), failed.toString());
    return failed;
  }

  final String read(String file) throws IOException {
    return Files.readString(folder.resolve(file)).strip();
  }

  final String log(String node) throws IOException {
    return String.join(" ", Files.readAllLines(folder.resolve(node).resolve("log")));
  }
}

package dev.upg.tests.endtoend;

import dev.upg.Executable;
import dev.upg.practice.PracticeCluster;
import dev.upg.tests.library.PreludeConnector;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Simple units for the servers of a practice cluster. The states are those that systemd 252 reports. */
final class StandInSystemd {
  private final PracticeCluster cluster;
  private final Path folder;

  StandInSystemd(PracticeCluster cluster) throws IOException {
    this.cluster = cluster;
    folder = Files.createDirectories(folder(cluster));
    program("id", "echo 0");
    program("journalctl", "cat \"$(dirname \"$0\")/journal\"");
    program("systemctl",
        """
            cd "$(dirname "$0")" || exit 1
            for unit; do :; done
            [ -e "$unit.exec" ] || { echo LoadState=not-found; exit 0; }
            pid=$(cat "$unit.pid")
            is_up() { grep -qs '^State:.[^Z]' "/proc/$pid/status"; }
            case $1 in
              show)
                case $3 in *Path*|EnvironmentFiles|ExecStart|NeedDaemonReload) grep "^$3=" "$unit.properties"; exit 0 ;; esac
                cat "$unit.properties"
                printf '%s\\n' LoadState=loaded Type=simple Result=success NRestarts=0
                if is_up; then printf '%s\\n' "MainPID=$pid" ActiveState=active SubState=running; else printf '%s\\n' MainPID=0 ActiveState=inactive SubState=dead; fi ;;
              stop) echo "stop $unit" >> calls; ! is_up || kill "$pid" ;;
              start) echo "start $unit" >> calls; is_up || { setsid sh "$unit.exec" > journal 2>&1 < /dev/null & echo $! > "$unit.pid"; } ;;
            esac""");
  }

  /** Puts the stand-ins on the PATH of each command, if the cluster has them. */
  static Connector around(Connector connector, PracticeCluster cluster) {
    return Files.isDirectory(folder(cluster))
        ? new PreludeConnector(connector, "PATH=" + ShellQuote.word(folder(cluster).toString()) + ":$PATH\n", "")
        : connector;
  }

  private static Path folder(PracticeCluster cluster) {
    return cluster.sshConfig().resolveSibling("systemd");
  }

  /** Adds a unit whose main process is already running. */
  void unit(String name, long pid, Path directory, String command, String... properties) throws IOException {
    Files.writeString(folder.resolve(name + ".exec"),
        "cd " + ShellQuote.word(directory.toString()) + " && exec " + command + "\n");
    Files.writeString(folder.resolve(name + ".pid"), pid + "\n");
    Files.write(folder.resolve(name + ".properties"), List.of(properties));
  }

  /** Lets the unit report that systemd has restarted it. */
  void countRestart(String name) {
    try {
      Files.writeString(folder.resolve(name + ".properties"), "NRestarts=1\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces the variables that this class has given a node in the inventory. */
  void set(String node, String variables) throws IOException {
    Files.writeString(cluster.inventory(), Files.readString(cluster.inventory())
        .replaceFirst("(?m)^" + node + " .*?ansible_host=", node + " " + variables + " ansible_host="));
  }

  List<String> calls() throws IOException {
    return Files.exists(folder.resolve("calls")) ? Files.readAllLines(folder.resolve("calls")) : List.of();
  }

  /** Adds a stand-in for another program. */
  void program(String name, String script) throws IOException {
    Executable.make(Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n"));
  }
}

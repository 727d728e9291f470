package dev.upg.tests.endtoend;

import dev.upg.Executable;
import dev.upg.practice.PracticeCluster;
import dev.upg.tests.library.LocalRepository;
import dev.upg.tests.library.PreludeConnector;
import dev.upg.tests.library.VisibleProcesses;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Gives the host of a practice node real apt with a repository of its own, a boot ID, and stand-ins for a reboot and for Docker. */
final class StandInMachine {
  private final Path root;
  private final Path home;
  private final LocalRepository repository;

  StandInMachine(PracticeCluster cluster, String node) throws IOException, InterruptedException {
    var line = Pattern.compile("(?m)^" + node + " .*ansible_port=(\\d+) home=\"([^\"]+)\"")
        .matcher(Files.readString(cluster.inventory())).results().findFirst().orElseThrow();
    root = Files.createDirectories(root(cluster, line.group(1)));
    home = Path.of(line.group(2));
    repository = LocalRepository.create("apt", root);
    Files.writeString(root.resolve("boot_id"), line.group(1) + "\n");
    Files.writeString(root.resolve("prelude.sh"), repository.prelude()
        + """
            PATH=$root/bin:$PATH
            cat() {
              if [ "$1" = /proc/sys/kernel/random/boot_id ]; then shift; command cat "$root/boot_id" "$@"; else command cat "$@"; fi
            }
            dnf() { [ ! -e "$root/reboot-required" ] || echo 'Reboot is required'; }
            """);
    program("systemd-run", "echo reboot >> calls; rm -f reboot-required; echo \"$(cat boot_id)+\" > boot_id");
    program("systemctl", "case $1 in is-system-running) echo running ;; is-active) exit 3 ;; esac");
    program("podman", "echo 'no such container' >&2; exit 125");
  }

  /** Puts a host's stand-ins before each of its commands. Those of {@link StandInSystemd} must come first on the PATH. */
  static Connector around(Connector connector, PracticeCluster cluster) {
    return new Connector() {
      @Override
      public Host host(HostAddress address) {
        var prelude = root(cluster, address.port().map(String::valueOf).orElse("")).resolve("prelude.sh");
        var host = Files.exists(prelude) ? new PreludeConnector(connector, ". '" + prelude + "'\n", "") : connector;
        // The practice nodes' processes are all on this machine.
        return VisibleProcesses.below(prelude.getParent(), host).host(address);
      }

      @Override
      public void close() {
        connector.close();
      }
    };
  }

  private static Path root(PracticeCluster cluster, String port) {
    return cluster.sshConfig().resolveSibling("machine-" + port);
  }

  Path home() {
    return home;
  }

  /** Installs the package {@code db}, and publishes its next version with what {@code unpack} writes to the working directory, for {@code home}. */
  void offer(String installed, String next, String unpack) throws IOException, InterruptedException {
    run("publish db %s; add db; mkdir -p 'payload%s'; (cd 'payload%2$s'; %s); publish db %s; rm -r payload"
        .formatted(installed, home, unpack, next));
  }

  /** Publishes an update of another package, which requires a reboot. */
  void offerUpdate() throws IOException, InterruptedException {
    run("publish ssl 3-1; add ssl; publish ssl 3-2; touch reboot-required");
  }

  /** Lets apt download, but not install. */
  void breakInstallation(boolean isBroken) throws IOException {
    Files.writeString(root.resolve("etc/apt.conf.d/broken"),
        isBroken ? "DPkg::Pre-Install-Pkgs { \"false\"; };\n" : "");
  }

  /**
   * Puts a running server into a unit and a container with its name and the image {@code db:1}. A pull runs {@code unpack} in the directory from
   * which {@code command} then starts the server.
   */
  void contain(StandInSystemd systemd, String node, long pid, Path directory, String command, String unpack)
      throws IOException {
    var image = home.resolveSibling("image");
    var units = root.resolveSibling("systemd");
    systemd.unit(node, pid, directory, "env IMAGE=db:1 " + image + "/" + command,
        "FragmentPath=" + units.resolve(node + ".exec"));
    systemd.set(node, "unit=" + node + " container=" + node);
    program("docker", """
        for name; do :; done
        id() { echo "$1" | sha256sum | cut -c 1-64; }
        case $1 in
          container)
            pid=$(cat "%s/$name.pid")
            grep -qs '^State:.[^Z]' "/proc/$pid/status" || { echo 'No such container'; exit 1; }
            image=$(tr '\\0' '\\n' < "/proc/$pid/environ" | sed -n 's/^IMAGE=//p' | grep . || echo db:1)
            printf '%%s\\n' State=running "Main=$pid" "Image=$image" "ImageId=$(id "$image")" ;;
          image) [ -d '%2$s' ] && id db:2 ;;
          pull) echo "$*" >> calls; mkdir '%2$s' && cd '%2$s' && %3$s ;;
          exec) shift 4; exec "$@" ;;
        esac""".formatted(units, image, unpack));
  }

  String installed() throws IOException, InterruptedException {
    return run("installed");
  }

  /** The reboots and pulls. */
  List<String> calls() throws IOException {
    return Files.exists(root.resolve("calls")) ? Files.readAllLines(root.resolve("calls")) : List.of();
  }

  String run(String commands) throws IOException, InterruptedException {
    return repository.run(commands);
  }

  private void program(String name, String script) throws IOException {
    Executable.make(
        Files.writeString(root.resolve("bin").resolve(name), "#!/bin/sh\ncd '" + root + "' || exit\n" + script + "\n"));
  }
}

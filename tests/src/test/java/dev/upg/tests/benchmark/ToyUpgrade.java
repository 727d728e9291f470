package dev.upg.tests.benchmark;

import dev.upg.Sshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A toy rolling upgrade over real OpenSSH servers, done by upg, by ssh and by Ansible: eight commands and one second of waiting per host. Prints the
 * table of tests/benchmarks.md. Only ratios within one run mean anything, since a busy machine slows all of them down.
 */
final class ToyUpgrade {
  private static final String SESSION = "one `ssh` session per host";
  private static final String MASTER = "`ssh` with ControlMaster";

  private final Path launcher;
  private final int runs;
  private final Duration roundTrip;

  private ToyUpgrade(Path launcher, int runs, Duration roundTrip) {
    this.launcher = launcher;
    this.runs = runs;
    this.roundTrip = roundTrip;
  }

  /** @param arguments the project directory, hosts one at a time, hosts in parallel, runs of each, added round-trip time in ms */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (!Sshd.isInstalled()) {
      System.out.println("OpenSSH's server isn't installed: nothing is measured");
      return;
    }
    int runs = Integer.parseInt(arguments[3]);
    System.out.printf("%d cores, Java %s; medians of %d%n", Runtime.getRuntime().availableProcessors(), Runtime
        .version(), runs);
    if (!isInstalled("ansible-playbook")) {
      System.out.println("ansible-playbook isn't installed, so its row is missing");
    }
    var launcher = Path.of(arguments[0], "upg");
    // Built and made ready for fast starts outside of what is measured.
    int ready = new ProcessBuilder(launcher.toString(), "version").redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start().waitFor();
    if (ready != 0) {
      throw new IllegalStateException("upg version ended with " + ready);
    }
    int serial = Integer.parseInt(arguments[1]);
    int parallel = Integer.parseInt(arguments[2]);
    var roundTrip = Duration.ofMillis(Long.parseLong(arguments[4]));
    var benchmark = new ToyUpgrade(launcher, runs, roundTrip);
    var oneByOne = benchmark.measure(serial, 1);
    var atOnce = benchmark.measure(parallel, parallel);
    System.out.printf(
        "%n| | %d hosts, one at a time | %d hosts in parallel | CPU on those hosts | CPU on the controller |%n", serial,
        parallel);
    System.out.println("|---|---|---|---|---|");
    for (var way : oneByOne.keySet()) {
      System.out.printf("| %s | %s | %s | %s | %s |%n", way, cell(oneByOne, way, SESSION, Watched::seconds),
          cell(atOnce, way, SESSION, Watched::seconds), cell(atOnce, way, MASTER, Watched::hostCpu),
          cell(atOnce, way, MASTER, Watched::cpu));
    }
  }

  private static String cell(Map<String, List<Watched>> measured, String way, String baseline,
      ToDoubleFunction<Watched> figure) {
    double seconds = Watched.median(measured.get(way), figure);
    return "%.2f (%.1f s)".formatted(seconds / Watched.median(measured.get(baseline), figure), seconds);
  }

  private Map<String, List<Watched>> measure(int hosts, int atOnce) throws IOException, InterruptedException {
    var folder = Files.createTempDirectory("toy");
    try (var rack = new ToyRack(folder, hosts, roundTrip)) {
      return measured(rack, atOnce);
    } finally {
      delete(folder);
    }
  }

  /** In turn, so that what disturbs the machine disturbs all of them. */
  private Map<String, List<Watched>> measured(ToyRack rack, int atOnce) throws IOException, InterruptedException {
    var measured = new LinkedHashMap<String, List<Watched>>();
    for (int run = 0; run < runs; run++) {
      for (var way : ways(rack, atOnce).entrySet()) {
        rack.reset();
        double before = rack.cpuSeconds();
        var watched = Watched.run(rack.folder(), way.getValue());
        rack.disconnect();
        rack.check(rack.names().size());
        measured.computeIfAbsent(way.getKey(), name -> new ArrayList<>()).add(watched.and(rack.cpuSeconds() - before));
      }
    }
    return measured;
  }

  private Map<String, List<String>> ways(ToyRack rack, int atOnce) {
    var folder = rack.folder();
    var ways = new LinkedHashMap<String, List<String>>();
    for (var way : new String[]{"session", "master"}) {
      var line = new ArrayList<>(List.of(folder.resolve("upgrade-by-ssh").toString(), folder.toString(), way, Integer
          .toString(atOnce)));
      line.addAll(rack.names());
      ways.put(way.equals("session") ? SESSION : MASTER, line);
    }
    ways.put("upg", List.of(launcher.toString(), "run", "upgrade.upg", "-i", "hosts.ini", "--ssh-config", "config",
        "--set", "at_once=" + atOnce));
    if (isInstalled("ansible-playbook")) {
      ways.put("Ansible with pipelining", List.of("env", "ANSIBLE_FORKS=50", "ANSIBLE_PIPELINING=1",
          "ANSIBLE_SSH_CONTROL_PATH_DIR=" + rack.controlSockets(), "ansible-playbook", "-i", "hosts.ini",
          "upgrade.yml", "-e", "at_once=" + atOnce));
    }
    return ways;
  }

  private static boolean isInstalled(String program) {
    return Stream.of(System.getenv("PATH").split(":")).anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }

  private static void delete(Path folder) throws IOException, InterruptedException {
    new ProcessBuilder("rm", "-rf", folder.toString()).inheritIO().start().waitFor();
  }
}

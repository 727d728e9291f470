package dev.upg.tests.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How long short commands take: those of upg, and beside them Ansible's, where it is installed. Whole
 * processes; what is wanted is the ratio, since a busy machine slows all of them down.
 */
final class StartUp {
  private static final int RUNS = 11;

  private StartUp() {}

  /** @param arguments the project's folder */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var root = Path.of(arguments[0]);
    var upg = root.resolve("upg").toString();
    var playbook = root.resolve("playbooks/pegasus/high-availability.upg").toString();
    var folder = Files.createTempDirectory("start");
    try {
      var tasks = Files.writeString(folder.resolve("tasks.yml"), tasks());
      System.out.printf("%d cores, Java %s; medians of %d, in seconds%n", Runtime.getRuntime().availableProcessors(),
          Runtime
              .version(),
          RUNS);
      // The first one builds what isn't built.
      Watched.run(folder, List.of(upg, "version"));
      var commands = new LinkedHashMap<String, List<String>>();
      commands.put("upg version", List.of(upg, "version"));
      commands.put("upg lint, 1 playbook", List.of(upg, "lint", playbook));
      commands.put("upg lint, all ready-made playbooks", List.of(upg, "lint", root.resolve("playbooks").toString()));
      if (isInstalled("ansible-playbook")) {
        commands.put("ansible-playbook --version", List.of("ansible-playbook", "--version"));
        commands.put("ansible-playbook --syntax-check, 100 tasks", List.of("ansible-playbook", "--syntax-check", "-i",
            "localhost,", tasks.toString()));
      } else {
        System.out.println("ansible-playbook isn't installed: nothing to compare with");
      }
      compare(folder, commands);
    } finally {
      Files.deleteIfExists(folder.resolve("tasks.yml"));
      Files.delete(folder);
    }
  }

  /** The commands take turns, so that a change of the machine's load affects all of them. The first is the base of the ratios. */
  private static void compare(Path folder, Map<String, List<String>> commands)
      throws IOException, InterruptedException {
    var runs = new LinkedHashMap<String, List<Watched>>();
    for (int i = 0; i < RUNS; i++) {
      for (var command : commands.entrySet()) {
        runs.computeIfAbsent(command.getKey(), any -> new ArrayList<>()).add(Watched.run(folder, command.getValue()));
      }
    }
    double seconds = Watched.median(runs.firstEntry().getValue(), Watched::seconds);
    double cpu = Watched.median(runs.firstEntry().getValue(), Watched::cpu);
    System.out.printf("%-44s elapsed  ratio    CPU  ratio%n", "");
    runs.forEach((name, all) -> System.out.printf("%-44s %7.2f %6.1f %6.2f %6.1f%n", name,
        Watched.median(all, Watched::seconds), Watched.median(all, Watched::seconds) / seconds,
        Watched.median(all, Watched::cpu), Watched.median(all, Watched::cpu) / cpu));
  }

  private static String tasks() {
    var text = new StringBuilder("- hosts: all\n  gather_facts: false\n  tasks:\n");
    for (int i = 1; i <= 100; i++) {
      text.append("    - name: task %d\n      command: echo %d\n".formatted(i, i));
    }
    return text.toString();
  }

  private static boolean isInstalled(String program) {
    return Stream.of(System.getenv("PATH").split(":")).anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }
}

package dev.upg.tests.benchmark;

import dev.upg.lsp.Client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Replays keystrokes in the middle of a 500-line playbook against {@code upg lsp}. CPU time and memory are read from Linux's /proc. */
final class EditingSession {
  private static final int STARTS = 5;
  /** The editor closes brackets and quotes, and typing the closer steps over it. ⌫ is backspace. */
  private static final String KEYS = """
      let slow = store.whree⌫⌫⌫ere(n -> not calm_1(health_1(n), limit: 5s))
      foreach node in slow order by node.name batch 1 {
        step "compact ${node.nmae⌫⌫⌫ame}" {
          remote node in node.home timeout 10m "./store compact --port ${node.port}"
        }
        # Compaction delays replication.
        wait until health_1(node).ready every 5s timeout 20⌫⌫12m
      }
      """;

  private EditingSession() {}

  /** @param arguments the launcher */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var folder = Files.createTempDirectory("editing");
    var file = folder.resolve("long.upg");
    var text = LongPlaybook.ofLines(500);
    // This builds upg if necessary.
    new ProcessBuilder(arguments[0], "version").inheritIO().start().waitFor();
    System.out.printf("%d lines, %d keystrokes, %d cores%n", text.lines().count(), KEYS.length(),
        Runtime.getRuntime().availableProcessors());
    var starts = new Samples();
    for (int i = 1; i <= STARTS; i++) {
      long started = System.nanoTime();
      try (var client = new Client(new ProcessBuilder(arguments[0], "lsp"))) {
        client.initialize(folder);
        client.edit(file, text);
        starts.add(System.nanoTime() - started, cpu(client));
        if (i == STARTS) {
          starts.print("start to first diagnostics");
          type(client, file, text, "cold");
          type(client, file, text, "warm");
          Files.readAllLines(proc(client).resolve("status")).stream().filter(line -> line.startsWith("VmHWM"))
              .forEach(line -> System.out.println(
                  "peak resident memory: " + Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1_000_000 + " MB"));
        }
      }
    }
    Files.delete(folder);
  }

  private static void type(Client client, Path file, String original, String name) throws IOException {
    var diagnostics = new Samples();
    var completion = new Samples();
    int offset = original.indexOf("\nlet first_6");
    var text = new StringBuilder(original);
    for (char key : KEYS.toCharArray()) {
      offset = press(key, text, offset);
      long cpu = cpu(client);
      long started = System.nanoTime();
      client.edit(file, text.toString());
      diagnostics.add(System.nanoTime() - started, cpu(client) - cpu);
      client.at("completion", file, offset, Map.of());
      completion.add(System.nanoTime() - started, cpu(client) - cpu);
    }
    diagnostics.print(name + " keystroke to diagnostics");
    completion.print(name + " keystroke to completion too");
  }

  private static int press(char key, StringBuilder text, int offset) {
    if (key == '⌫') {
      text.deleteCharAt(offset - 1);
      return offset - 1;
    }
    if (")}\"".indexOf(key) < 0 || text.charAt(offset) != key) {
      text.insert(offset, key + Map.of('(', ")", '{', "}", '"', "\"").getOrDefault(key, ""));
    }
    return offset + 1;
  }

  /** Nanoseconds on all of the server's threads, without shellcheck. */
  private static long cpu(Client client) throws IOException {
    long sum = 0;
    try (var threads = Files.newDirectoryStream(proc(client).resolve("task"))) {
      for (var thread : threads) {
        try {
          sum += Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
        } catch (IOException e) {
          // The thread has just exited.
        }
      }
    }
    return sum;
  }

  private static Path proc(Client client) {
    return Path.of("/proc/" + client.process().pid());
  }

  private static final class Samples {
    private final List<Long> wall = new ArrayList<>();
    private final List<Long> cpu = new ArrayList<>();

    void add(long wallNanos, long cpuNanos) {
      wall.add(wallNanos);
      cpu.add(cpuNanos);
    }

    void print(String name) {
      System.out.printf("%-34s median %4.0f ms, p95 %4.0f ms; CPU median %4.0f ms, p95 %4.0f ms%n", name,
          percentile(wall, 50),
          percentile(wall, 95), percentile(cpu, 50), percentile(cpu, 95));
    }

    private static double percentile(List<Long> nanos, int percent) {
      return nanos.stream().sorted().toList().get(nanos.size() * percent / 100) / 1e6;
    }
  }
}

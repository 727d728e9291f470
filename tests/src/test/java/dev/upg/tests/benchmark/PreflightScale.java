package dev.upg.tests.benchmark;

import dev.upg.clusters.host.WorkFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import tools.jackson.databind.ObjectMapper;

/** The time from the start of a Pegasus upgrade to its first change, on models with 3 and with 30 replica servers. */
final class PreflightScale {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** @param rounds how often a request was sent while no other was under way; unlike the time, that doesn't depend on this machine's cores */
  private record Cost(double seconds, int requests, int rounds) {}

  private PreflightScale() {}

  /** The argument is the project's folder. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var upg = Path.of(arguments[0], "upg").toString();
    var small = preflight(upg, 3);
    var large = preflight(upg, 30);
    System.out.printf(
        "preflight of 3 nodes: %.1f s, %d requests in %d rounds; of 30: %.1f s (%.1f times), %d requests in %d rounds (%.1f times)%n",
        small.seconds, small.requests, small.rounds, large.seconds, large.seconds / small.seconds, large.requests,
        large.rounds, (double) large.rounds / small.rounds);
  }

  private static Cost preflight(String upg, int nodes) throws IOException, InterruptedException {
    try (var work = new WorkFolder()) {
      var process = new ProcessBuilder(upg, "run", "pegasus/upgrade", "--practice", "--practice-nodes",
          Integer.toString(nodes),
          "--set", "allow_freeze=true", "--format", "json").directory(work.path().toFile())
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
      try (var events = process.inputReader(StandardCharsets.UTF_8)) {
        var cost = untilFirstChange(events);
        process.toHandle().destroy();
        events.transferTo(Writer.nullWriter());
        return cost;
      } finally {
        process.destroy();
        process.waitFor();
      }
    }
  }

  private static Cost untilFirstChange(BufferedReader events) throws IOException {
    long start = 0;
    int requests = 0;
    int rounds = 0;
    int open = 0;
    for (var line = events.readLine(); line != null; line = events.readLine()) {
      var event = JSON.readTree(line);
      switch (event.path("event").asString()) {
        case "run-started" -> start = System.nanoTime();
        case "command-ended" -> open--;
        case "command-started" -> {
          if (event.path("changes").asBoolean()) {
            return new Cost((System.nanoTime() - start) / 1e9, requests, rounds);
          }
          requests++;
          rounds += open++ == 0 ? 1 : 0;
        }
        default -> {
          // It sends nothing.
        }
      }
    }
    throw new IllegalStateException("the run ended before its first change");
  }
}

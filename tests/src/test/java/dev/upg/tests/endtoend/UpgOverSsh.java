package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticePlan;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/** Real upg processes that work on a practice cluster over SSH. The cluster belongs to the test, so it outlives them. */
final class UpgOverSsh {
  /** Matches the title of the step that stops a server, in every ready-made playbook. */
  static final String STOP = "stop|shut down|restart";
  private static final Duration LIMIT = Duration.ofMinutes(20);
  private static final Duration LOG_INTERVAL = Duration.ofMillis(100);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path folder;

  /** @param folder where the runs are stored */
  UpgOverSsh(Path folder) {
    this.folder = folder;
  }

  /** A download may fail, or another process may take a port. A run is never retried: that could hide a lost write. */
  static PracticeCluster start(PracticePlan plan) throws IOException {
    try {
      return plan.start();
    } catch (IOException e) {
      System.out.println("Setting up the cluster again after:\n" + e.getMessage());
      return plan.start();
    }
  }

  /** The cluster's values for the parameters that the playbook has. */
  static Map<String, String> parameters(Path playbook, PracticeCluster cluster) {
    var parameters = new TreeMap<>(cluster.parameters());
    parameters.keySet().retainAll(Programs.compile(playbook).program().orElseThrow().declaredParameters().keySet());
    return parameters;
  }

  /** The arguments that start a run. */
  static List<String> run(Path playbook, PracticeCluster cluster, Map<String, String> parameters) {
    var run = new ArrayList<>(List.of("run", playbook.toString(), "--yes", "-i", cluster.inventory().toString(),
        "--ssh-config", cluster.sshConfig().toString()));
    parameters.forEach((name, value) -> run.addAll(List.of("--set", name + "=" + value)));
    return run;
  }

  /** The arguments that resume that run. Its password isn't stored. */
  static List<String> resume(Map<String, String> parameters) {
    return parameters.containsKey("password")
        ? List.of("resume", "--yes", "--set", "password=" + parameters.get("password"))
        : List.of("resume", "--yes");
  }

  /** The nodes that a run's output lists as failed. */
  static List<String> failedNodes(String output) {
    return Pattern.compile("✗ (\\S+) +failed").matcher(output).results().map(match -> match.group(1)).toList();
  }

  record Ended(int status, String output) {}

  /** Runs upg to its end, and asserts {@link LastCheckRule}. */
  Ended attempt(List<String> arguments) throws Exception {
    try (var upg = launch(arguments)) {
      var ended = new Ended(upg.end(), upg.seen());
      LastCheckRule.assertOnRuns(folder);
      return ended;
    }
  }

  /** Also asserts the exit status. Returns the output. */
  String expect(int status, List<String> arguments) throws Exception {
    var ended = attempt(arguments);
    assertEquals(status, ended.status(), ended.output());
    return ended.output();
  }

  /** Sends SIGKILL after the next change, once this many nodes have started a step whose title matches. */
  String kill(List<String> arguments, String step, int nodeCount) throws Exception {
    var title = Pattern.compile(step);
    var nodes = new HashSet<String>();
    var changes = new HashSet<String>();
    try (var upg = launch(Stream.concat(arguments.stream(), Stream.of("--format", "json")).toList())) {
      for (var line = upg.readLine(); line.isPresent(); line = upg.readLine()) {
        var event = JSON.readTree(line.filter(text -> text.startsWith("{")).orElse("{}"));
        var kind = event.path("event").asString();
        if (kind.equals("step-started") && title.matcher(event.path("title").asString()).find()) {
          nodes.add(event.path("node").asString());
        } else if (event.path("changes").asBoolean() && nodes.size() >= nodeCount) {
          changes.add(event.path("id").asString());
        } else if (kind.equals("command-ended") && changes.contains(event.path("id").asString())) {
          assertEquals(128 + 9, upg.signal("KILL").end());
          return "killed after " + event + "\n";
        }
      }
      throw new AssertionError("upg exited before it could be killed in a step `" + title + "`:\n" + upg.seen());
    }
  }

  /** Something that happens to a cluster, or to the upg that works on it. */
  @FunctionalInterface
  interface Disturbance { void strike(UpgProcess upg) throws Exception; }

  /** Runs upg to its end, and disturbs it as soon as its log has a match. It must be the first run in this folder. */
  Ended disturb(List<String> arguments, Pattern logged, Disturbance disturbance) throws Exception {
    try (var upg = launch(arguments); var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var status = threads.submit(upg::end);
      while (!logged.matcher(log()).find()) {
        assertFalse(status.isDone(), () -> "upg exited before its log had `" + logged + "`:\n" + upg.seen());
        Thread.sleep(LOG_INTERVAL);
      }
      disturbance.strike(upg);
      return new Ended(status.get(), upg.seen());
    }
  }

  private String log() throws IOException {
    var runs = folder.resolve(".upg/runs").toFile().listFiles();
    var log = Stream.ofNullable(runs).flatMap(Stream::of).map(run -> run.toPath().resolve("run.log"))
        .filter(Files::exists).findFirst();
    // The last character may be incomplete.
    return log.isEmpty() ? "" : Files.readString(log.get(), StandardCharsets.ISO_8859_1);
  }

  /** JUnit's timeout can't interrupt a read from a pipe. */
  private UpgProcess launch(List<String> arguments) throws IOException {
    var upg = UpgProcess.start(folder, arguments.toArray(String[]::new));
    CompletableFuture.delayedExecutor(LIMIT.toSeconds(), TimeUnit.SECONDS).execute(upg::close);
    return upg;
  }
}

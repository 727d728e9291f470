package dev.upg.tests.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.tests.endtoend.UpgProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Runs shell commands with its own host name, process IDs, home directory and environment, as a container does. */
final class ControlMachine implements AutoCloseable {
  static final String UNSHARE = "unshare --uts --pid --fork --kill-child --mount-proc"
      + (System.getProperty("user.name").equals("root") ? "" : " --map-root-user");

  final Path home;
  private final Map<String, String> environment = new HashMap<>();
  private final List<Job> jobs = new ArrayList<>();

  ControlMachine(Path home) throws IOException {
    this.home = home;
    // The hosts file keeps Java from asking DNS about the made-up host name.
    Files.writeString(home.resolve("hosts"), "127.0.0.1 " + home.getFileName() + "\n");
    Site.writeScript(home.resolve("bin/upg"), "exec \"$JAVA_HOME/bin/java\" " + String.join(" ", UpgProcess.OPTIONS)
        + " -Duser.home=\"$HOME\" -Djdk.net.hosts.file=\"$HOME/hosts\" dev.upg.cli.Main \"$@\"\n");
    environment.putAll(Map.of("HOME", home.toString(), "PATH", home + "/bin:/usr/bin:/bin", "LC_ALL", "C.UTF-8",
        "JAVA_HOME", System.getProperty("java.home"), "CLASSPATH", System.getProperty("java.class.path")));
  }

  ControlMachine with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  Job start(String command) throws IOException {
    var output = home.resolve("output-" + jobs.size());
    var words = new ArrayList<>(List.of(UNSHARE.split(" ")));
    words.addAll(List.of("sh", "-c", "hostname " + home.getFileName() + " && " + command + "; exit"));
    var builder = new ProcessBuilder(words).directory(home.toFile()).redirectErrorStream(true)
        .redirectOutput(output.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    jobs.add(new Job(builder.start(), output));
    return jobs.getLast();
  }

  /** Returns the output. */
  String run(int status, String command) throws Exception {
    return start(command).expect(status);
  }

  @Override
  public void close() {
    jobs.forEach(job -> job.process.destroyForcibly().onExit().join());
  }

  record Job(Process process, Path file) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    String output() throws IOException {
      return new String(Files.readAllBytes(file), UTF_8);
    }

    /** Waits for the exit, and returns the output. */
    String expect(int status) throws Exception {
      await(() -> !process.isAlive());
      assertEquals(status, process.exitValue(), output());
      return output();
    }

    /** Fails if the job exits first. */
    Job await(Callable<Boolean> condition) throws Exception {
      var deadline = Instant.now().plus(TIMEOUT);
      for (boolean alive = true; !condition.call(); alive = !process.waitFor(50, TimeUnit.MILLISECONDS)) {
        assertTrue(alive && Instant.now().isBefore(deadline), "exited or timed out:\n" + output());
      }
      return this;
    }

    Job awaitOutput(String text) throws Exception {
      return await(() -> output().contains(text));
    }

    /** Signals the upg process that works on a cluster. */
    Job signal(String signal, Cluster cluster) throws Exception {
      var upg = process.descendants().filter(child -> List.of(child.info().arguments().orElse(new String[0]))
          .containsAll(List.of("dev.upg.cli.Main", cluster.name))).findFirst().orElseThrow();
      assertTrue(Site.succeeds("kill", "-" + signal, String.valueOf(upg.pid())));
      return this;
    }
  }
}

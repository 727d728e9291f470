package dev.upg.clusters.folder;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.practice.PracticeException;
import dev.upg.run.clock.TimeText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the directory's scripts as one host: in its home directory, with its variables. */
record ScriptHost(String name, Path home, Map<String, String> variables, Workspace workspace, Duration timeout) {
  private static final Duration POLL = Duration.ofMillis(500);
  private static final int LOGS = 2;

  Workspace.Result run(String script, Duration limit, String... arguments) throws IOException {
    return workspace.run(Stream.concat(Stream.of(workspace.script(script).toString()), Stream.of(arguments)).toList(),
        home, variables, limit);
  }

  Workspace.Result shell(String command) throws IOException {
    return workspace.run(List.of("sh", "-c", command), home, variables, timeout);
  }

  ProcessBuilder command(String script) {
    return workspace.command(List.of(workspace.script(script).toString()), home, variables);
  }

  void require(String script, String... arguments) throws IOException {
    var result = run(script, timeout, arguments);
    if (!result.succeeded()) {
      throw withLogs(result.diagnostic("`" + script + "` on " + name));
    }
  }

  /** Waits until {@code check} succeeds, and returns its last line. */
  String awaitHealthy() throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      var result = run("check", timeout);
      if (result.succeeded()) {
        return result.lastLine();
      }
      if (System.nanoTime() > deadline) {
        throw withLogs(result.diagnostic(name + " is not healthy after " + TimeText.whole(timeout) + ": `check`"));
      }
      pause();
    }
  }

  static void pause() throws InterruptedIOException {
    try {
      Thread.sleep(POLL);
    } catch (InterruptedException e) {
      throw Workspace.interrupted();
    }
  }

  /** The logs are about to be removed with the cluster. */
  private PracticeException withLogs(Diagnostic failure) {
    var diagnostic = failure;
    try (var logs = Files.find(home, 3, (file, about) -> about.isRegularFile() && about.size() > 0
        && file.getFileName().toString().matches("\\D*\\.(log|out)"))) {
      for (var log : logs.sorted().limit(LOGS).toList()) {
        diagnostic = diagnostic.with(new Note(log.getFileName().toString(), Workspace.tail(Workspace.text(log))));
      }
    } catch (IOException | UncheckedIOException e) {
      diagnostic = diagnostic.note("Can't read the server's logs: " + e.getMessage());
    }
    return new PracticeException(
        diagnostic.help("Fix the cause and run the command again. There is nothing to clean up."));
  }
}

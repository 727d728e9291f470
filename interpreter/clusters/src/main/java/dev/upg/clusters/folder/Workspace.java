package dev.upg.clusters.folder;

import dev.upg.clusters.host.WorkFolder;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.practice.HostProcesses;
import dev.upg.practice.PracticeException;
import dev.upg.run.clock.TimeText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The temporary directory of a cluster, and the processes started for it. A watchdog process kills them and removes the directory when this is
 * closed or upg dies.
 */
final class Workspace implements AutoCloseable {
  /** The user {@code nobody}. */
  static final int NOBODY = 65_534;
  private static final int TAIL = 15;

  private final Path path;
  private final Map<String, String> variables = new HashMap<>();
  private final Process watchdog;
  private final boolean dropsRoot;

  /** @param failure how it failed, to follow the command's name in a sentence */
  record Result(Optional<String> failure, String out, String err) {
    boolean succeeded() {
      return failure.isEmpty();
    }

    String lastLine() {
      return out.strip().lines().reduce("", (earlier, later) -> later);
    }

    Diagnostic diagnostic(String what) {
      var diagnostic = Diagnostic.error(Code.PRACTICE, what + " " + failure.orElseThrow());
      return (out + err).isBlank() ? diagnostic : diagnostic.with(new Note("output", tail(out + err)));
    }

    void require(String what, String help) throws PracticeException {
      if (!succeeded()) {
        throw new PracticeException(diagnostic(what).help(help));
      }
    }
  }

  Workspace(WorkFolder folder, boolean unprivileged, String searchPath) throws IOException {
    path = folder.path();
    dropsRoot = unprivileged && Files.getAttribute(path, "unix:uid").equals(0);
    variables.put("UPG_PRACTICE", path.toString());
    variables.put("PATH", searchPath);
    variables.put("AS_USER", dropsRoot ? "setpriv --reuid=" + NOBODY + " --regid=" + NOBODY + " --clear-groups" : "");
    variables.put("PRACTICE", script("").toString());
    variables.put("SHARED", directory("shared").toString());
    watchdog = HostProcesses.inOwnSession(resource("watchdog", List.of(path.toString(), variables.get("AS_USER"))))
        .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
  }

  Path path() {
    return path;
  }

  Path directory(String name) throws IOException {
    return Files.createDirectories(path.resolve(name));
  }

  Path script(String name) {
    return path.resolve("practice").resolve(name);
  }

  Map<String, String> variables() {
    return Map.copyOf(variables);
  }

  boolean dropsRoot() {
    return dropsRoot;
  }

  /** Packages and checkouts on Windows lose the executable bit or add carriage returns, so the scripts run from a copy. */
  void copyScripts(Path folder) throws IOException {
    try (var files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var copy = path.resolve("staged").resolve(folder.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        try (var in = new BufferedInputStream(Files.newInputStream(file)); var out = Files.newOutputStream(copy)) {
          in.mark(256);
          var head = new String(in.readNBytes(256), StandardCharsets.UTF_8);
          in.reset();
          if (head.matches("(?s)(\uFEFF#|#[^\n]*\r\n).*")) {
            out.write(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).replaceFirst("^[^#]*", "")
                .replace("\r\n", "\n").getBytes(StandardCharsets.ISO_8859_1));
          } else {
            in.transferTo(out);
          }
        }
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwxr-xr-x"));
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    // If another thread forks while Java writes a file, executing it can fail with "Text file busy".
    ScriptFiles.run("cp", "-R", path.resolve("staged").toString(), script("").toString());
  }

  /** The command line of one of upg's own scripts. */
  static List<String> resource(String name, List<String> arguments) {
    return Stream.concat(Stream.of("sh", "-c", ScriptFiles.resource("folder/" + name + ".sh"), "practice-" + name),
        arguments.stream()).toList();
  }

  ProcessBuilder command(List<String> words, Path directory, Map<String, String> more) {
    // Ctrl-C must not reach it: the run still needs its servers to restore settings.
    var builder = HostProcesses.inOwnSession(words).directory(directory.toFile())
        .redirectInput(Path.of("/dev/null").toFile());
    builder.environment().putAll(variables);
    builder.environment().putAll(more);
    return builder;
  }

  /** Output goes to files, because a server in the background would keep a pipe open. */
  Result run(List<String> words, Path directory, Map<String, String> more, Duration timeout) throws IOException {
    var out = Files.createTempFile(path, "out", "");
    var err = Files.createTempFile(path, "err", "");
    var process = command(words, directory, more).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      var failure = process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)
          ? Optional.of(process.exitValue()).filter(status -> status != 0)
              .map(status -> "failed with exit status " + status)
          : Optional.of("timed out after " + TimeText.whole(timeout));
      return new Result(failure, text(out), text(err));
    } catch (InterruptedException e) {
      throw interrupted();
    } finally {
      kill(process);
      Files.deleteIfExists(out);
      Files.deleteIfExists(err);
    }
  }

  static void kill(Process process) {
    if (process.isAlive()) {
      Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList()
          .forEach(ProcessHandle::destroyForcibly);
    }
  }

  static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }

  static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  static String tail(String text) {
    var lines = text.strip().lines().toList();
    return lines.stream().skip(Math.max(0, lines.size() - TAIL)).map(line -> Cells.cut(line, 400, "..."))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public void close() throws IOException {
    watchdog.getOutputStream().close();
    watchdog.onExit().completeOnTimeout(watchdog, 2, TimeUnit.MINUTES).join();
  }
}

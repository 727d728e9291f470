package dev.upg.cli.files;

import dev.upg.cli.terminal.Refusal;
import dev.upg.language.source.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The system's git, with the user's configuration and credentials.
 *
 * @param feature what needs it, and {@code advice} what to do, if it is missing
 */
public record Git(Path directory, String feature, String advice) {
  // It is never compared.
  @SuppressWarnings("ArrayRecordComponent")
  public record Answer(int code, byte[] out, String err) {
    String text() {
      return new String(out, StandardCharsets.UTF_8);
    }
  }

  public Answer run(String... arguments) throws IOException, Refusal {
    return run(command(arguments));
  }

  /** In a bare repository, even if a hook's environment points to another one. A new one gets this hash algorithm. */
  Answer runIn(Path repository, String hash, String... arguments) throws IOException, Refusal {
    var builder = command(arguments);
    builder.environment().keySet()
        .removeIf(name -> name.matches("GIT_(WORK_TREE|COMMON_DIR|INDEX_FILE|.*OBJECT_DIRECTOR.*)"));
    builder.environment().put("GIT_DIR", repository.toString());
    builder.environment().put("GIT_DEFAULT_HASH", hash);
    return run(builder);
  }

  private ProcessBuilder command(String... arguments) {
    var builder = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList());
    builder.environment().put("GIT_OPTIONAL_LOCKS", "0");
    return builder.directory(directory.toAbsolutePath().toFile());
  }

  private Answer run(ProcessBuilder builder) throws IOException, Refusal {
    var err = Files.createTempFile("upg-git", ".err");
    try {
      var process = start(builder.redirectError(err.toFile()));
      process.getOutputStream().close();
      var out = process.getInputStream().readAllBytes();
      // git's configuration may have added a login to a URL.
      return new Answer(process.waitFor(), out,
          new String(Files.readAllBytes(err), StandardCharsets.UTF_8).replaceAll("://[^/\\s]*@", "://"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Refusal("git was interrupted");
    } finally {
      Files.delete(err);
    }
  }

  private Process start(ProcessBuilder builder) throws Refusal {
    try {
      return builder.start();
    } catch (IOException e) {
      throw new Refusal(feature + " requires git, which failed to start: " + FileErrors.reason(e) + "\n" + advice);
    }
  }
}

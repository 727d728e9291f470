package dev.upg.clusters.script;

import dev.upg.language.source.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;

/** The files of practice hosts: written from resources, run as commands of this machine. */
public final class ScriptFiles {
  private ScriptFiles() {}

  /** Ends the servers and removes the folder when the stream it gives back is closed, by whatever end of this process. */
  public static AutoCloseable reaper(Path work) throws IOException {
    var reaper = new ProcessBuilder("sh", "-c", resource("script/reaper.sh"), "practice-reaper", work.toString())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    return reaper.getOutputStream();
  }

  /** Runs a command to its end. */
  public static void run(String... words) throws IOException {
    var process = new ProcessBuilder(words).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      var code = process.waitFor();
      if (code != 0) {
        throw new IOException(String.join(" ", words) + " failed with exit status " + code + ": " + output.strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while " + words[0] + " ran", e);
    }
  }

  /** @param name below {@code practice/} of the class path */
  public static String resource(String name) {
    return Resources.text("/practice/" + name);
  }

  /** Packs a directory, with its name at the top of the archive. */
  public static Path tar(Path directory, String suffix) throws IOException {
    var archive = Path.of(directory + suffix);
    run("tar", "-czf", archive.toString(), "-C", directory.getParent().toString(), directory.getFileName().toString());
    return archive;
  }

  /** Leaves only the first half of a file, as a download that broke off does. */
  public static void halve(Path file) throws IOException {
    var bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
  }

  public static void executable(Path file, String text) throws IOException {
    executable(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a program, and its directories. An existing file is replaced, because a running shell keeps reading its script. */
  public static void executable(Path file, byte[] content) throws IOException {
    Files.createDirectories(file.getParent());
    var staged = Files.write(Path.of(file + ".staged"), content);
    Files.setPosixFilePermissions(staged, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.deleteIfExists(file);
    // If another thread forks while Java writes a file, executing it can fail with "Text file busy".
    run("cp", "-p", staged.toString(), file.toString());
    Files.delete(staged);
  }

  /** Writes a file of one line, and its directories. */
  public static void line(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text + "\n");
  }
}

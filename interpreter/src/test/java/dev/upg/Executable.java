package dev.upg;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes a program of a file that a test has written.
 *
 * <p>Tests share a JVM. A process that another test starts inherits the files that are open at that moment, and Linux refuses to execute a
 * file that any process has open for writing: "Text file busy". So the program is a copy that this JVM has never opened.
 */
public final class Executable {
  private Executable() {}

  /** Replaces the file by a copy with the mode 755, and returns it. */
  public static Path make(Path file) throws IOException {
    var written = Files.move(file, Path.of(file + ".written"));
    var install = new ProcessBuilder("install", "-m", "755", written.toString(), file.toString())
        .redirectErrorStream(true).start();
    try (var output = install.inputReader()) {
      var errors = output.lines().toList();
      if (install.onExit().join().exitValue() != 0) {
        throw new IOException("can't make " + file + " executable: " + errors);
      }
    }
    Files.delete(written);
    return file;
  }
}

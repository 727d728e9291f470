package dev.upg.practice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads practice clusters that a directory describes. The implementation is found by {@link ServiceLoader}. */
public interface PracticeFolders {
  String FILE = "cluster.yml";

  /** For a database that has a model: the real servers, in the {@code practice} directory of its ready-made playbooks. */
  String REAL = "real.yml";

  /** Whether the path is a file that stands in for {@link #FILE}: another cluster that uses the scripts next to it. */
  static boolean isShape(Path path) {
    return Files.isRegularFile(path) && path.toString().matches(".*\\.ya?ml");
  }

  /**
   * @param directory what relative paths are relative to
   * @param variable the user's environment
   * @param progress receives a line before each slow step
   */
  record Context(Path directory, Function<String, Optional<String>> variable, Consumer<String> progress) {}

  /** Nothing is run yet. */
  PracticeDatabase read(Path folder, Context context) throws IOException;
}

package dev.upg.practice;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads practice clusters that a directory describes. The implementation is found by {@link ServiceLoader}. */
public interface PracticeFolders {
  String FILE = "cluster.yml";

  /**
   * @param directory what relative paths are relative to
   * @param variable the user's environment
   * @param progress receives a line before each slow step
   */
  record Context(Path directory, Function<String, Optional<String>> variable, Consumer<String> progress) {}

  /** Nothing is run yet. */
  PracticeDatabase read(Path folder, Context context) throws IOException;
}

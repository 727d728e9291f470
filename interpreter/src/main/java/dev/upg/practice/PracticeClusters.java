package dev.upg.practice;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The databases there is a practice cluster for. */
public final class PracticeClusters {
  private PracticeClusters() {}

  public static List<String> databases() {
    return all().map(PracticeDatabase::name).sorted().toList();
  }

  /** @throws IllegalArgumentException when there is no such database; its message is for the user */
  public static PracticeDatabase of(String name) {
    return all().filter(database -> database.name().equals(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(
            "There is no practice cluster for `" + name + "`; there is one for: " + String.join(", ", databases())));
  }

  /** The cluster that a directory describes. */
  public static PracticeDatabase in(Path folder, PracticeFolders.Context context) throws IOException {
    return ServiceLoader.load(PracticeFolders.class).findFirst().orElseThrow().read(folder, context);
  }

  private static Stream<PracticeDatabase> all() {
    return ServiceLoader.load(PracticeDatabase.class).stream().map(ServiceLoader.Provider::get);
  }
}

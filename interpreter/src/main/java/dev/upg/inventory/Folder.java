package dev.upg.inventory;

import dev.upg.language.diagnostic.Diagnostics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Lists folders in name order. */
final class Folder {
  private Folder() {}

  static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException missing) {
      return false;
    }
  }

  static List<Path> entries(Path folder, Diagnostics diagnostics) {
    try (var entries = Files.list(folder)) {
      return entries.sorted(Comparator.comparing(path -> path.getFileName().toString())).toList();
    } catch (IOException e) {
      diagnostics.add(TextFile.unreadable("Can't read the directory `" + folder + "`")
          .help("Check its permissions: `chmod u+rx " + folder + "`."));
      return List.of();
    }
  }
}

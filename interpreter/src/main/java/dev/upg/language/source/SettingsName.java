package dev.upg.language.source;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** The name of a YAML settings file, which may end with {@code .yml} or {@code .yaml}. */
public record SettingsName(String stem) {
  public List<Path> spellings(Path folder) {
    return List.of(folder.resolve(stem + ".yml"), folder.resolve(stem + ".yaml"));
  }

  /** Those of the nearest folder, this one or one above it, that has any. Two are an error. */
  public List<Path> nearest(Path directory) {
    for (var folder = directory; folder != null; folder = folder.getParent()) {
      var found = spellings(folder).stream().filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS)).toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  /** The message for two files. */
  public static String conflict(List<Path> files) {
    return "Both `" + files.getFirst() + "` and `" + files.getLast() + "` exist";
  }

  @Override
  public String toString() {
    return stem + ".yml";
  }
}

package dev.upg.language.library;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Modules of several files, for the library only: what one declares all see, and each {@code use} counts for all. {@code x.f()} finds {@code f} in the module that
 * declares the type of {@code x}, so everything that can be asked of a cluster is in one module, and that is too long for one file.
 */
final class Parts {
  /** The file that lists them: a line for each module, the file with its name first. */
  static final String LIST = "modules.txt";

  private Parts() {}

  /** The files of each module, relative to the folder of the list. */
  static Map<String, List<String>> listed(String list) {
    var paths = new LinkedHashMap<String, List<String>>();
    for (var line : list.split("\\R")) {
      if (!line.isBlank()) {
        var files = List.of(line.split(" "));
        var file = files.getFirst().substring(files.getFirst().lastIndexOf('/') + 1);
        paths.put(file.substring(0, file.length() - ".upg".length()), files);
      }
    }
    return paths;
  }
}
